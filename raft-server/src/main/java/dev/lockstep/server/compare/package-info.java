/** The content of a database at one entry of the log, for comparison with the other nodes. */
package dev.lockstep.server.compare;
