/** Queries with a WAIT clause: parks them, and runs them again when their tables are written. */
package dev.lockstep.server.waiting;
