package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.result.LockstepResultSet;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLClientInfoException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;

/**
 * The application's proxy for a pooled connection. Delegates to the physical connection until
 * closed, and wraps statements and metadata so that their {@code getConnection()} returns the
 * proxy. Has the same threading rules as a connection.
 */
final class PooledHandle implements InvocationHandler {
  private static final String GIVEN_BACK = "the connection was given back to its pool";

  private final LockstepPooledConnection pooled;
  private final LockstepConnection connection;
  private final Connection proxy;
  private final Set<Statement> statements =
      Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));
  private final AtomicBoolean closed = new AtomicBoolean();

  PooledHandle(LockstepPooledConnection pooled, LockstepConnection connection) {
    this.pooled = pooled;
    this.connection = connection;
    this.proxy = proxy(Connection.class, this);
  }

  Connection proxy() {
    return proxy;
  }

  /**
   * Closes this handle and its statements.
   *
   * @return false if the handle was already closed
   */
  boolean invalidate() {
    if (!closed.compareAndSet(false, true)) {
      return false;
    }
    for (Statement statement : statements.toArray(new Statement[0])) {
      try {
        statement.close();
      } catch (SQLException e) {
        DriverLog.LOGGER.log(Level.FINE, "a statement of a pooled connection was not closed", e);
      }
    }
    statements.clear();
    return true;
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public Object invoke(Object self, Method method, Object[] arguments) throws Throwable {
    switch (method.getName()) {
      case "close":
        if (invalidate()) {
          pooled.released();
        }
        return null;
      case "isClosed":
        return closed.get() || connection.isClosed();
      case "isValid":
        if (closed.get()) {
          return false;
        }
        break;
      case "equals":
        return self == arguments[0];
      case "hashCode":
        return System.identityHashCode(self);
      case "toString":
        return "pooled " + connection;
      case "abort":
        abort(method, arguments);
        return null;
      case "setClientInfo":
        if (closed.get()) {
          throw new SQLClientInfoException(GIVEN_BACK, DriverSqlState.CLOSED.code(), Map.of());
        }
        break;
      default:
        break;
    }
    checkOpen();
    Object result = call(connection, method, arguments);
    if (result instanceof LockstepStatement statement) {
      statements.add(statement);
      return lent(statement);
    }
    return result instanceof DatabaseMetaData metaData ? lent(metaData) : result;
  }

  /**
   * Aborts the physical connection. Does nothing if this handle is closed, since the pool may have
   * lent the connection to someone else.
   */
  private void abort(Method method, Object[] arguments) throws Throwable {
    if (closed.get()) {
      return;
    }
    call(connection, method, arguments);
    closed.set(true);
    pooled.failed(DriverSqlState.CLOSED.exception("the connection was aborted"));
  }

  private void checkOpen() throws SQLException {
    if (closed.get()) {
      throw DriverSqlState.CLOSED.exception(GIVEN_BACK);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private DatabaseMetaData lent(DatabaseMetaData metaData) {
    return proxy(
        DatabaseMetaData.class,
        (self, method, arguments) -> {
          switch (method.getName()) {
            case "equals":
              return self == arguments[0];
            case "hashCode":
              return System.identityHashCode(self);
            case "getConnection":
              checkOpen();
              return proxy;
            default:
              break;
          }
          checkOpen();
          Object result = call(metaData, method, arguments);
          if (result instanceof LockstepResultSet rows) {
            // Make the result set's getStatement() return a proxy too. This handle need not track
            // that statement in order to close it, because a metadata result holds no server
            // resources.
            lent((LockstepStatement) rows.ownStatement());
          }
          return result;
        });
  }

  private Statement lent(LockstepStatement statement) {
    Class<? extends Statement> type =
        statement instanceof CallableStatement
            ? CallableStatement.class
            : statement instanceof PreparedStatement ? PreparedStatement.class : Statement.class;
    Statement lent = proxy(type, handler(statement));
    statement.setProxy(lent);
    return lent;
  }

  @SuppressWarnings("ReferenceEquality")
  private InvocationHandler handler(LockstepStatement statement) {
    return (self, method, arguments) -> {
      switch (method.getName()) {
        case "getConnection":
          if (!statement.isClosed()) {
            return proxy;
          }
          break;
        case "close":
          statements.remove(statement);
          break;
        case "equals":
          return self == arguments[0];
        case "hashCode":
          return System.identityHashCode(self);
        default:
          break;
      }
      return call(statement, method, arguments);
    };
  }

  private Object call(Object target, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof SQLException error) {
        pooled.failed(error);
      }
      throw e.getCause();
    }
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(
            PooledHandle.class.getClassLoader(), List.of(type).toArray(new Class<?>[0]), handler));
  }
}
