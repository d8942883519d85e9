package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.ddl.mode.ModeWarnings;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A thread-safe pool of analysis connections. Long SQL texts, which are slow to analyse, may never
 * occupy all connections, so they cannot starve short ones.
 */
final class AnalysisPool {
  /** The pool size. */
  private static final int CONNECTIONS = 3;

  /** The one-time warnings of the database, which all connections share. */
  final ModeWarnings warnings = new ModeWarnings();

  /** Shared, so that each object is decoded once for all connections and schema versions. */
  final SchemaReader schemas = new SchemaReader();

  /** The maximum number of connections that may analyse long SQL strings at the same time. */
  private static final int LONG_MAX = 2;

  /**
   * The maximum length of an SQL string that may use any free connection. Longer strings together
   * may occupy at most {@link #LONG_MAX} connections.
   */
  private static final int SHORT_CHARACTERS_MAX = 16 << 10;

  /** The timeout for acquiring a connection. */
  private static final long WAIT_NANOS = 10_000_000_000L;

  /** How often a waiting thread checks for cancellation. */
  private static final long POLL_MILLIS = 50;

  /** Guards the fields below; never held while analysing. */
  private final Object lock = new Object();

  private final Deque<AnalysisConnection> idle = new ArrayDeque<>(CONNECTIONS);
  private int longTexts;
  private boolean changing;
  private boolean closed;

  /**
   * Opens connections.
   *
   * @return the schema version of the file
   */
  int open(Path file) throws SQLException {
    List<AnalysisConnection> opened = new ArrayList<>();
    int schemaVersion;
    try {
      for (int i = 0; i < CONNECTIONS; i++) {
        opened.add(AnalysisConnection.open(file, warnings, schemas));
      }
      schemaVersion = opened.get(0).schemaVersion();
    } catch (SQLException | RuntimeException | Error failure) {
      closeAll(opened);
      throw failure;
    }
    synchronized (lock) {
      idle.addAll(opened);
      changing = false;
      lock.notifyAll();
    }
    return schemaVersion;
  }

  /**
   * Runs a task as soon as a connection is free.
   *
   * @param characters the length of the SQL to analyse
   * @throws StatementException from the task, with 53000 if no connection becomes free, or with
   *     57014 on cancellation
   */
  <T> T use(int characters, Cancellation cancellation, AnalysisConnection.Task<T> work)
      throws StatementException, SQLException {
    boolean longText = characters > SHORT_CHARACTERS_MAX;
    AnalysisConnection connection = take(longText, cancellation);
    try {
      connection.use(cancellation);
      return work.run(connection);
    } catch (SQLException failure) {
      if (cancellation.isOver()
          && SqlErrors.classify(failure).kind() == SqlFailure.Kind.INTERRUPTED) {
        throw Refusal.cancelled();
      }
      throw failure;
    } finally {
      connection.use(Cancellation.ENDLESS);
      giveBack(connection, longText);
    }
  }

  private AnalysisConnection take(boolean longText, Cancellation cancellation)
      throws StatementException, SQLException {
    long deadline = System.nanoTime() + WAIT_NANOS;
    synchronized (lock) {
      awaitUntil(() ->
          (!changing && !idle.isEmpty() && !(longText && longTexts == LONG_MAX))
              || cancellation.isOver()
              || deadline - System.nanoTime() <= 0);
      if (cancellation.isOver()) {
        throw Refusal.cancelled();
      }
      if (changing || idle.isEmpty() || (longText && longTexts == LONG_MAX)) {
        throw Refusal.of(
            Refusal.BUSY, "too many statements are analysed at the moment; nothing was done");
      }
      longTexts += longText ? 1 : 0;
      return idle.pop();
    }
  }

  private void giveBack(AnalysisConnection connection, boolean longText) {
    synchronized (lock) {
      longTexts -= longText ? 1 : 0;
      idle.push(connection);
      lock.notifyAll();
    }
  }

  /** Closes the connections once running analyses finish. New analyses wait for {@link #open}. */
  void closeConnections() throws SQLException {
    closeAll(takeAll());
  }

  /** Closes the pool once running analyses finish. Idempotent. */
  void close() throws SQLException {
    synchronized (lock) {
      if (closed) {
        return;
      }
    }
    List<AnalysisConnection> all = takeAll();
    end();
    closeAll(all);
  }

  /** Marks the pool as closed and wakes all waiting threads. Does not close any connection. */
  void end() {
    synchronized (lock) {
      closed = true;
      changing = false;
      lock.notifyAll();
    }
  }

  /**
   * Waits until all connections are idle and removes them from the pool. Other threads then wait
   * for a connection until {@link #open} refills the pool.
   */
  private List<AnalysisConnection> takeAll() throws SQLException {
    synchronized (lock) {
      awaitUntil(() -> !changing);
      changing = true;
      try {
        awaitUntil(() -> idle.size() == CONNECTIONS);
      } catch (SQLException interrupted) {
        changing = false;
        lock.notifyAll();
        throw interrupted;
      }
      List<AnalysisConnection> all = new ArrayList<>(idle);
      idle.clear();
      return all;
    }
  }

  /**
   * Waits until the condition holds, and throws if the pool is closed. The caller must hold the
   * lock.
   */
  private void awaitUntil(BooleanSupplier condition) throws SQLException {
    while (!closed && !condition.getAsBoolean()) {
      try {
        lock.wait(POLL_MILLIS);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new SQLException("interrupted while waiting for the analyzer", interrupted);
      }
    }
    if (closed) {
      throw new SQLException("the analyzer is closed");
    }
  }

  private static void closeAll(List<AnalysisConnection> connections) throws SQLException {
    SQLException failure = null;
    for (AnalysisConnection connection : connections) {
      try {
        connection.close();
      } catch (SQLException next) {
        if (failure != null) {
          next.addSuppressed(failure);
        }
        failure = next;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }
}
