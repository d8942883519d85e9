/**
 * Keeps the rows that a view hides from the expressions of its reader. It edits SQL in SQLite's
 * dialect, so it serves both modes. The entrance is {@link Barriers}.
 */
package dev.lockstep.sql.lower.barrier;
