/** Runs steps on a snapshot or on the write connection, after the earlier steps that they need. */
package dev.lockstep.server.transaction.workspace;
