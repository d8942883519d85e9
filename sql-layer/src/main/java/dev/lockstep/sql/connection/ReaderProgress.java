package dev.lockstep.sql.connection;

import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.ProgressHandler;

/**
 * A reader's progress handler. It makes interrupts persistent, since SQLite loses an interrupt that
 * arrives just before a statement starts, and aborts sorts that exceed the memory budget. {@link
 * #setInterrupted} may be called from any thread.
 */
final class ReaderProgress extends ProgressHandler {
  /**
   * The number of VM operations between progress callbacks. That many operations take far less than
   * a millisecond, but a lookup by key finishes before the first callback.
   */
  private static final int OPERATIONS_BETWEEN_LOOKS = 10_000;

  private volatile boolean interrupted;

  // The forecast for the sort being monitored, or null.
  private SortForecast sort;
  private QueryMemory room;

  /** Installs this handler. Call {@link #remove} before closing the connection. */
  void install(Connection connection) throws SQLException {
    sort = null;
    room = null;
    setHandler(connection, OPERATIONS_BETWEEN_LOOKS, this);
  }

  /**
   * Starts estimating how much memory the connection's sorts need, and reserving it from the budget
   * {@code newRoom}. This lasts until the next {@link #install}.
   */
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
