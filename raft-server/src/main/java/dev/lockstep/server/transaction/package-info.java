/** Runs open transactions on the leader, from their first step until their commit is proposed. */
package dev.lockstep.server.transaction;
