/**
 * Determines which rows and columns a statement reads and changes, so that transactions on
 * different rows need not wait for each other. {@link dev.lockstep.sql.facts.rows.StatementRanges}
 * predicts the rows from SQLite's bytecode, and {@link dev.lockstep.sql.facts.rows.ChangeCapture}
 * records them during execution.
 */
package dev.lockstep.sql.facts.rows;
