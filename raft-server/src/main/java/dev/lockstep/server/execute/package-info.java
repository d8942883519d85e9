/** Running the statements of commands and transactions, alike on all nodes. */
package dev.lockstep.server.execute;
