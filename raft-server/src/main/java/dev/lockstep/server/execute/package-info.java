/** Executes the statements of commands and transactions, with identical results on all nodes. */
package dev.lockstep.server.execute;
