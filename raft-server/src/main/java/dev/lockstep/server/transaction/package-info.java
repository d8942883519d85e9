/** Runs transactions and trials of writes on the leader, before the log decides about them. */
package dev.lockstep.server.transaction;
