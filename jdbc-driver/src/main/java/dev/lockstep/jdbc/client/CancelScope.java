package dev.lockstep.jdbc.client;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Records for which statement the connection is working, so that a cancel reaches only the requests
 * of that statement. Only the holder of the client's lock calls {@link #run}; any thread may call
 * the other methods.
 */
public final class CancelScope {
  /** Work that sends requests. */
  public interface Work<T> {
    T run() throws SQLException;
  }

  interface Cancel {
    void send() throws SQLException;
  }

  /** Held during a cancel, so that the owner cannot change before the cancel has arrived. */
  private final ReentrantLock cancelling = new ReentrantLock();

  private volatile Statement owner;

  CancelScope() {}

  /** Runs work for a statement. Nested work belongs to the outermost statement. */
  <T> T run(Statement statement, Work<T> work) throws SQLException {
    if (owner != null) {
      return work.run();
    }
    owner = statement;
    try {
      return work.run();
    } finally {
      cancelling.lock();
      owner = null;
      cancelling.unlock();
    }
  }

  Statement owner() {
    return owner;
  }

  boolean belongsTo(Statement statement) {
    return statement.equals(owner);
  }

  /** Sends the cancel if the connection is working for the statement. */
  void cancel(Statement statement, Cancel cancel) throws SQLException {
    cancelling.lock();
    try {
      if (belongsTo(statement)) {
        cancel.send();
      }
    } finally {
      cancelling.unlock();
    }
  }
}
