/**
 * Takes client writes into the log. Covers admission control, proposals, retries, long writes and
 * named locks.
 */
package dev.lockstep.server.write;
