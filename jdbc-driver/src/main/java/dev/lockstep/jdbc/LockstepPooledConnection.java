package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import javax.sql.ConnectionEvent;
import javax.sql.ConnectionEventListener;
import javax.sql.PooledConnection;
import javax.sql.StatementEventListener;

/**
 * A physical connection in a connection pool. The application gets a proxy for the connection,
 * called a handle. Creating a new handle invalidates the previous handle. Closing a handle resets
 * the connection. The pool is notified of closed handles and of fatal errors.
 *
 * <p>Not thread-safe, except for {@link #close} and the listener methods.
 */
final class LockstepPooledConnection implements PooledConnection {
  private final LockstepConnection connection;
  private final List<ConnectionEventListener> listeners = new CopyOnWriteArrayList<>();
  private final AtomicBoolean errorReported = new AtomicBoolean();
  private PooledHandle handle;

  LockstepPooledConnection(LockstepConnection connection) {
    this.connection = connection;
  }

  @Override
  public Connection getConnection() throws SQLException {
    if (connection.isClosed()) {
      SQLException closed = DriverSqlState.CLOSED.exception("the connection is closed");
      failed(closed);
      throw closed;
    }
    if (handle != null && handle.invalidate()) {
      connection.reset();
    }
    handle = new PooledHandle(this, connection);
    return handle.proxy();
  }

  /** Resets the connection and notifies the pool after the application has closed its handle. */
  void released() throws SQLException {
    try {
      if (!connection.isClosed()) {
        connection.reset();
      }
    } catch (SQLException e) {
      failed(e);
      throw e;
    }
    notifyListeners(ConnectionEventListener::connectionClosed, null);
  }

  /** Notifies the pool of an error, but only once and only if the error closed the connection. */
  void failed(SQLException error) {
    if (connection.isClosed() && errorReported.compareAndSet(false, true)) {
      notifyListeners(ConnectionEventListener::connectionErrorOccurred, error);
    }
  }

  private void notifyListeners(
      BiConsumer<ConnectionEventListener, ConnectionEvent> method, SQLException error) {
    ConnectionEvent event = new ConnectionEvent(this, error);
    listeners.forEach(listener -> method.accept(listener, event));
  }

  /** Closes the physical connection. */
  @Override
  public void close() {
    connection.close();
  }

  @Override
  public void addConnectionEventListener(ConnectionEventListener listener) {
    listeners.add(listener);
  }

  @Override
  public void removeConnectionEventListener(ConnectionEventListener listener) {
    listeners.remove(listener);
  }

  /**
   * Does nothing. Statements are not pooled, because preparing a statement needs no request to the
   * cluster.
   */
  @Override
  public void addStatementEventListener(StatementEventListener listener) {}

  @Override
  public void removeStatementEventListener(StatementEventListener listener) {}
}
