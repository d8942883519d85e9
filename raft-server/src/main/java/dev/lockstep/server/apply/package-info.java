/** Applies committed log entries to the replica's SQLite database. */
package dev.lockstep.server.apply;
