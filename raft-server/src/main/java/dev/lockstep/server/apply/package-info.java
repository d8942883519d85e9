/** The loop that applies the entries of the log to the state, and all that it needs. */
package dev.lockstep.server.apply;
