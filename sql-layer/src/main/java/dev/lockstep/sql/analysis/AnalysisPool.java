package dev.lockstep.sql.analysis;

import dev.lockstep.sql.connection.Cancellation;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.error.SqlFailure;
import dev.lockstep.sql.error.StatementException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The connections that analyse texts. Long texts, which take long, never have all of them: there is
 * always one for the short texts of others. Safe for use by any number of threads.
 */
final class AnalysisPool {
  /** As many texts are analysed at the same time. */
  private static final int CONNECTIONS = 3;

  /** As many of them may be long ones. */
  private static final int LONG_MAX = 2;

  /** A longer text is a long one. */
  private static final int SHORT_CHARACTERS_MAX = 16 << 10;

  /** How long somebody waits for a connection at most. */
  private static final long WAIT_NANOS = 10_000_000_000L;

  /** Between two looks whether somebody still waits. */
  private static final long LOOK_MILLIS = 50;

  /** Guards the fields below; never held while analysing. */
  private final Object lock = new Object();

  private final Deque<AnalysisConnection> idle = new ArrayDeque<>(CONNECTIONS);
  private int longTexts;
  private boolean changing;
  private boolean closed;

  /** What is done with a connection. */
  interface Work<T> {
    T with(AnalysisConnection connection) throws StatementException, SQLException;
  }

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
        opened.add(AnalysisConnection.open(file));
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
   * Does the work, as soon as a connection is free.
   *
   * @param characters of the text that it is about
   * @throws StatementException also with 53000 if none becomes free, and with 57014 if the patience
   *     is over
   */
  <T> T use(int characters, Cancellation patience, Work<T> work)
      throws StatementException, SQLException {
    boolean longText = characters > SHORT_CHARACTERS_MAX;
    AnalysisConnection connection = take(longText, patience);
    try {
      connection.use(patience);
      return work.with(connection);
    } catch (SQLException failure) {
      if (patience.isOver() && SqlErrors.classify(failure).kind() == SqlFailure.Kind.INTERRUPTED) {
        throw Refusal.cancelled();
      }
      throw failure;
    } finally {
      connection.use(Cancellation.ENDLESS);
      giveBack(connection, longText);
    }
  }

  private AnalysisConnection take(boolean longText, Cancellation patience)
      throws StatementException, SQLException {
    long deadline = System.nanoTime() + WAIT_NANOS;
    synchronized (lock) {
      awaitUntil(
          () ->
              (!changing && !idle.isEmpty() && !(longText && longTexts == LONG_MAX))
                  || patience.isOver()
                  || deadline - System.nanoTime() <= 0);
      if (patience.isOver()) {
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

  /** Waits until analyses in progress have ended; new ones wait for {@link #open}. */
  void closeConnections() throws SQLException {
    closeAll(takeAll());
  }

  /** Lends no more. Idempotent. */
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

  /** After connections were closed, and no others could be opened. */
  void end() {
    synchronized (lock) {
      closed = true;
      changing = false;
      lock.notifyAll();
    }
  }

  /** Takes all connections, and keeps others from taking one until they are opened anew. */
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

  /** To be called with the lock held. */
  private void awaitUntil(BooleanSupplier condition) throws SQLException {
    while (!closed && !condition.getAsBoolean()) {
      try {
        lock.wait(LOOK_MILLIS);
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
