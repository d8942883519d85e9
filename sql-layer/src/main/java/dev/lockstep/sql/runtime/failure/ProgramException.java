package dev.lockstep.sql.runtime.failure;

import java.sql.SQLException;

/** The error of a program that only reads. It takes the way of a query's error from SQLite. */
public final class ProgramException extends SQLException {

  private static final long serialVersionUID = 1L;

  public ProgramException(String sqlState, int vendorCode, String message) {
    super(message, sqlState, vendorCode);
  }
}
