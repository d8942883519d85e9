package dev.lockstep.sql.connection;

import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.ProgressHandler;

/**
 * Keeps an interruption of a reader in force. SQLite forgets one that comes just before a statement
 * begins, but asks here while the statement runs. Also ends a sort for which there is no room.
 * {@link #setInterrupted} is for any thread.
 */
final class ReaderProgress extends ProgressHandler {
  /** Of SQLite's machine: far less than a millisecond, and more than a query by key takes. */
  private static final int OPERATIONS_BETWEEN_LOOKS = 10_000;

  private volatile boolean interrupted;

  // Null unless a sort is followed.
  private SortForecast sort;
  private QueryMemory room;

  /** {@link #remove} is called before the connection is closed. */
  void install(Connection connection) throws SQLException {
    sort = null;
    room = null;
    setHandler(connection, OPERATIONS_BETWEEN_LOOKS, this);
  }

  /** Tells the room what the sorts that follow are going to take, until {@link #install}. */
  void follow(Connection connection, SortForecast newSort, QueryMemory newRoom)
      throws SQLException {
    sort = newSort;
    room = newRoom;
    setHandler(connection, SortForecast.OPERATIONS_BETWEEN_LOOKS, this);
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
    return interrupted || (sort != null && sort.look() && !room.holdSort(sort.bytes())) ? 1 : 0;
  }
}
