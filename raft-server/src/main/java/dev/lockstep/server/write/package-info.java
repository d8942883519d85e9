/** The way of a write into the log: admission, proposal, outcome, long writes and named locks. */
package dev.lockstep.server.write;
