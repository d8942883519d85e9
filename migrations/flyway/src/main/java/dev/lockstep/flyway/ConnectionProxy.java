package dev.lockstep.flyway;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Routes a connection's statements and commits through a {@link MigrationSession}. Flyway has no
 * hook that sees the statements of a Java migration.
 */
final class ConnectionProxy implements InvocationHandler {
  private final Connection connection;
  private final MigrationSession session;

  private ConnectionProxy(Connection connection, MigrationSession session) {
    this.connection = connection;
    this.session = session;
  }

  static Connection of(Connection connection, MigrationSession session) {
    return proxy(Connection.class, new ConnectionProxy(connection, session));
  }

  /** Returns the connection's session, or null if the connection is not such a proxy. */
  static MigrationSession sessionOf(Connection connection) {
    return connection instanceof Proxy
            && Proxy.getInvocationHandler(connection) instanceof ConnectionProxy handler
        ? handler.session
        : null;
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public Object invoke(Object proxy, Method method, Object[] arguments) throws SQLException {
    switch (method.getName() + "/" + method.getParameterCount()) {
      case "commit/0" -> session.commit();
      case "rollback/0" -> session.rollback();
      case "setAutoCommit/1" -> session.setAutoCommit((Boolean) arguments[0]);
      case "close/0" -> session.close();
      case "equals/1" -> {
        return proxy == arguments[0];
      }
      default -> {
        Object result = forward(connection, method, arguments);
        return result instanceof Statement statement
            ? proxy(method.getReturnType(), new StatementProxy(proxy, statement, sqlOf(arguments)))
            : result;
      }
    }
    return null;
  }

  private final class StatementProxy implements InvocationHandler {
    private final Object owner;
    private final Statement statement;

    /** The prepared SQL, or an empty text for a plain statement. */
    private final String prepared;

    StatementProxy(Object owner, Statement statement, String prepared) {
      this.owner = owner;
      this.statement = statement;
      this.prepared = prepared;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public Object invoke(Object proxy, Method method, Object[] arguments) throws SQLException {
      if (method.getName().startsWith("execute")) {
        return execute(method, arguments);
      }
      return switch (method.getName()) {
        case "getConnection" -> owner;
        case "equals" -> proxy == arguments[0];
        default -> forward(statement, method, arguments);
      };
    }

    private Object execute(Method method, Object[] arguments) throws SQLException {
      if (sqlOf(arguments).isEmpty()) {
        return session.executeUnchanged(prepared, () -> forward(statement, method, arguments));
      }
      return session.executeText(
          sqlOf(arguments),
          sql -> {
            arguments[0] = sql;
            return forward(statement, method, arguments);
          });
    }
  }

  private static String sqlOf(Object[] arguments) {
    return arguments != null && arguments[0] instanceof String sql ? sql : "";
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    ClassLoader loader = ConnectionProxy.class.getClassLoader();
    return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, handler));
  }

  private static Object forward(Object target, Method method, Object[] arguments)
      throws SQLException {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw (SQLException) e.getCause();
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("JDBC's methods are public", e);
    }
  }
}
