/** Implements the replicated log with SOFAJRaft, called the engine. No other code depends on it. */
package dev.lockstep.server.log.jraft;
