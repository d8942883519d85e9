package dev.lockstep.sql;

import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.ProgressHandler;

/**
 * Keeps an interruption of a reader in force. SQLite forgets one that comes just before a statement
 * begins, but asks here while the statement runs. {@link #setInterrupted} is for any thread.
 */
final class ReaderProgress extends ProgressHandler {
  /** Of SQLite's machine: far less than a millisecond, and more than a query by key takes. */
  private static final int OPERATIONS_BETWEEN_LOOKS = 10_000;

  private volatile boolean interrupted;

  /** {@link #remove} is called before the connection is closed. */
  void install(Connection connection) throws SQLException {
    setHandler(connection, OPERATIONS_BETWEEN_LOOKS, this);
  }

  static void remove(Connection connection) throws SQLException {
    clearHandler(connection);
  }

  void setInterrupted(boolean now) {
    if (interrupted != now) {
      interrupted = now;
    }
  }

  boolean isInterrupted() {
    return interrupted;
  }

  @Override
  protected int progress() {
    return interrupted ? 1 : 0;
  }
}
