package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;

/**
 * Implements long polling. A query with a WAIT clause blocks on the node until there is something
 * to return. This class repeats such a query until it has a result or the caller's timeout expires.
 * Not thread-safe, except for {@link #close}.
 */
final class LongPoll {
  /**
   * The longest time that one query waits on the node. After a failover the query is resent, and
   * its wait starts again from zero. This limit therefore also bounds the extra waiting that a
   * failover causes.
   */
  private static final long WAIT_MILLIS_MAX = 30_000;

  private static final long CANCEL_AGAIN_MILLIS = 100;

  private final Connection connection;
  private final PreparedStatement statement;
  private volatile boolean closed;

  /** Whether a thread is in {@link #run}. Guarded by {@code this}. */
  private boolean running;

  /** One execution of the query. */
  interface Attempt<T> {
    /**
     * Runs the query once, letting it block for up to {@code waitMillis}. Returns its result, or
     * null if there is none yet and polling should continue.
     */
    T run(long waitMillis) throws SQLException;
  }

  /**
   * Creates a poll. The query is prepared on the connection as passed in, not on the unwrapped
   * connection, so that a connection pool can track and close the statement.
   */
  LongPoll(Connection connection, String sql) throws SQLException {
    if (connection.unwrap(LockstepConnection.class).transactions().isTransactional()) {
      throw DriverSqlState.WRONG_TRANSACTION_STATE.exception(
          "a transaction cannot wait for changes: use a connection in autocommit mode");
    }
    this.connection = connection;
    this.statement = connection.prepareStatement(sql);
  }

  PreparedStatement statement() {
    return statement;
  }

  /**
   * Calls {@code attempt} until it returns a non-null result, and returns that result. Returns null
   * once {@code wait} has elapsed. Even a zero wait makes one attempt.
   */
  <T> T run(Duration wait, Attempt<T> attempt) throws SQLException {
    if (wait == null || wait.isNegative()) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("cannot wait for " + wait);
    }
    long startNanos = System.nanoTime();
    long totalMillis = TimeUnit.MILLISECONDS.convert(wait);
    begin();
    try {
      long leftMillis = totalMillis;
      while (!closed && !Thread.currentThread().isInterrupted()) {
        T found = attempt.run(Math.min(leftMillis, waitMillisMax()));
        leftMillis = totalMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        if (found != null || leftMillis <= 0) {
          return found;
        }
      }
      throw DriverSqlState.CANCELED.exception("the wait for changes was cancelled");
    } finally {
      end();
    }
  }

  /**
   * Returns how long one query may block on the node. The result is at most half the network
   * timeout and half the query timeout, so that waiting triggers neither. (A connection pool may
   * have set a query timeout.)
   */
  private long waitMillisMax() throws SQLException {
    return Math.min(
        waitMillisBelow(connection.getNetworkTimeout()),
        waitMillisBelow(TimeUnit.SECONDS.toMillis(statement.getQueryTimeout())));
  }

  private static long waitMillisBelow(long timeoutMillis) {
    return timeoutMillis == 0 ? WAIT_MILLIS_MAX : Math.min(WAIT_MILLIS_MAX, timeoutMillis / 2);
  }

  private synchronized void begin() throws SQLException {
    if (closed) {
      throw DriverSqlState.OBJECT_CLOSED.exception("the feed or live query is closed");
    }
    running = true;
  }

  private synchronized void end() {
    running = false;
    notifyAll();
  }

  /**
   * Cancels a running poll and closes the statement. Because this method is synchronized, the
   * polling thread cannot leave {@link #run} while a cancel request is being sent. Otherwise the
   * request could cancel the application's next statement.
   */
  synchronized void close() throws SQLException {
    closed = true;
    boolean interrupted = Thread.interrupted();
    // A cancel has no effect if it reaches the node before the query, so repeat it.
    while (running) {
      cancel();
      try {
        wait(CANCEL_AGAIN_MILLIS);
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    statement.close();
  }

  private void cancel() {
    try {
      statement.cancel();
    } catch (SQLException e) {
      DriverLog.LOGGER.log(Level.FINE, "a waiting query was not cancelled", e);
    }
  }
}
