package dev.lockstep.sql.runtime.connection;

import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.ProgressHandler;

/**
 * The callback that SQLite invokes periodically during a query on a read-only connection. It aborts
 * the query if a sort exceeds the memory budget, or if {@link #setInterrupted} has set a flag,
 * which any thread may do. The flag is needed because SQLite's own interrupt is lost if it arrives
 * just before a statement starts.
 */
final class ReaderProgress extends ProgressHandler {
  /**
   * The number of VM operations between progress callbacks. That many operations take far less than
   * a millisecond, but a lookup by key finishes before the first callback.
   */
  private static final int OPERATIONS_PER_CHECK = 10_000;

  private volatile boolean interrupted;

  // Estimates how much memory the running query needs for sorting; null if that is not monitored.
  private SortForecast sort;
  private QueryMemory room;

  /** Installs this handler. Call {@link #remove} before closing the connection. */
  void install(Connection connection) throws SQLException {
    sort = null;
    room = null;
    setHandler(connection, OPERATIONS_PER_CHECK, this);
  }

  /**
   * Starts monitoring the memory that the connection uses for sorting, until the next {@link
   * #install}.
   *
   * @param newSort estimates the memory needed
   * @param newRoom the budget from which that memory is reserved
   */
  void follow(Connection connection, SortForecast newSort, QueryMemory newRoom)
      throws SQLException {
    sort = newSort;
    room = newRoom;
    setHandler(connection, SortForecast.OPERATIONS_PER_CHECK, this);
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
    return interrupted || (sort != null && sort.update() && !room.holdSort(sort.bytes())) ? 1 : 0;
  }
}
