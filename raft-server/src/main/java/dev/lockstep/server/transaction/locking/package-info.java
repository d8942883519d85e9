/** The range locks and row locks that one transaction takes. */
package dev.lockstep.server.transaction.locking;
