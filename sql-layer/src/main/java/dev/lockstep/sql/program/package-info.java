/** Reads SQLite's bytecode to learn what a statement touches and what it may cost. */
package dev.lockstep.sql.program;
