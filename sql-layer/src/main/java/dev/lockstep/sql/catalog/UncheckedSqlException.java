package dev.lockstep.sql.catalog;

import java.sql.SQLException;

/** Carries a failed read of the catalog through code that declares no such failure. */
public final class UncheckedSqlException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public UncheckedSqlException(SQLException cause) {
    super(cause);
  }

  public SQLException failure() {
    return (SQLException) getCause();
  }
}
