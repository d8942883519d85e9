/**
 * An example that processes each message of a transactional outbox exactly once and keeps a running
 * total up to date, even while the cluster's leaders are killed.
 */
package dev.lockstep.examples.outbox;
