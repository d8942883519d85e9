/** What all transactions of a database share on its leader. */
package dev.lockstep.server.transaction.shared;
