/**
 * Implements the replicated log with the Raft library SOFAJRaft, which the code calls the "engine".
 * The rest of Lockstep does not depend on that library.
 */
package dev.lockstep.server.log.jraft;
