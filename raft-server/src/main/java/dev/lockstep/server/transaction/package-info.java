/**
 * Runs open transactions, and trial runs of autocommit writes, on the leader before they are
 * proposed to the log.
 */
package dev.lockstep.server.transaction;
