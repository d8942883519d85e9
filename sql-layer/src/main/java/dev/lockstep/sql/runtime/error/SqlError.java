package dev.lockstep.sql.runtime.error;

import java.util.Objects;

/**
 * An SQL error in the form that is sent to clients.
 *
 * @param sqlState the five-character SQLSTATE. Never {@code 0A000}, which makes connection pools
 *     discard the connection, and never of class 08 (connection errors)
 * @param vendorCode SQLite's primary result code, or 0 if the error does not come from SQLite
 * @param message SQLite's message with nothing added, such as {@code UNIQUE constraint failed: t.c}
 */
public record SqlError(String sqlState, int vendorCode, String message) {
  public SqlError {
    if (sqlState.length() != 5) {
      throw new IllegalArgumentException("not a SQLSTATE: " + sqlState);
    }
    Objects.requireNonNull(message, "message");
  }

  public SqlError(SqlState state, int vendorCode, String message) {
    this(state.code(), vendorCode, message);
  }
}
