/** Errors of statements: their SQLSTATEs, and whether the statement or the node is at fault. */
package dev.lockstep.sql.runtime.error;
