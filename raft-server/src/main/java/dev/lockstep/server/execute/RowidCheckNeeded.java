package dev.lockstep.server.execute;

import java.sql.SQLException;

/**
 * Signals that a failed statement may have inserted a row with the maximum possible rowid (see
 * {@code GreatestRowid}). SQLite then picks further rowids at random, so the error could differ
 * between replicas. The statement must be rolled back, and rerun with temporary triggers that
 * detect that rowid.
 */
public final class RowidCheckNeeded extends Exception {
  private static final long serialVersionUID = 1L;

  /** The statement's original error. */
  private final SQLException failure;

  RowidCheckNeeded(SQLException failure) {
    super("the statement may have used the greatest rowid", failure, false, false);
    this.failure = failure;
  }

  SQLException failure() {
    return failure;
  }
}
