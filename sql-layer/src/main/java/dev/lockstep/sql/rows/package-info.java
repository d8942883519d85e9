/**
 * Which rows and columns a statement reads and changes, so that transactions on other rows need not
 * wait for it. {@link dev.lockstep.sql.rows.StatementRanges} tells that from the compiled program,
 * and {@link dev.lockstep.sql.rows.ChangeCapture} from a run of it.
 */
package dev.lockstep.sql.rows;
