/**
 * The leader's locks. {@link dev.lockstep.server.lock.LockManager} grants revocable locks on key
 * ranges and pinned locks on rows. Each kind has its own table, and both share the queue of waiting
 * requests.
 */
package dev.lockstep.server.lock;
