/** Writes SQLite's SQL for a bound statement, so that SQLite computes PostgreSQL's results. */
package dev.lockstep.sql.lower;
