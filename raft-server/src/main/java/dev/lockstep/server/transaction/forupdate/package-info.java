/** Finds and locks the rows of FOR UPDATE and FOR SHARE, also in routines. */
package dev.lockstep.server.transaction.forupdate;
