/** Analyses SQL statements and executes them deterministically on SQLite. */
package dev.lockstep.sql;
