package dev.lockstep.jdbc;

import dev.lockstep.jdbc.config.ConnectionProperty;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.text.SqlText;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;

/**
 * Implements pgjdbc's {@code PGConnection} by reflection, since only the application has that
 * interface. A method that is not listed here is refused by its name. Only {@code cancelQuery} may
 * be called from another thread.
 */
final class PgConnectionAdapter implements InvocationHandler {
  private static final String INTERFACE = "org.postgresql.PGConnection";

  private final LockstepConnection connection;
  private final ClassLoader pgjdbc;

  /** Has no effect, because the nodes cache all statements. The default is pgjdbc's. */
  private int prepareThreshold = 5;

  private PgConnectionAdapter(LockstepConnection connection, ClassLoader pgjdbc) {
    this.connection = connection;
    this.pgjdbc = pgjdbc;
  }

  static boolean implementsType(Class<?> type) {
    return type != null && type.getName().equals(INTERFACE);
  }

  static <T> T of(LockstepConnection connection, Class<T> type) {
    ClassLoader pgjdbc = type.getClassLoader();
    return type.cast(
        Proxy.newProxyInstance(
            pgjdbc, new Class<?>[] {type}, new PgConnectionAdapter(connection, pgjdbc)));
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws SQLException {
    try {
      return method.getReturnType() == void.class
          ? run(method, arguments)
          : get(proxy, method, arguments);
    } catch (SQLException e) {
      if (!List.of(method.getExceptionTypes()).contains(SQLException.class)) {
        throw new UnsupportedOperationException(e.getMessage(), e);
      }
      throw e;
    }
  }

  private Void run(Method method, Object[] arguments) throws SQLException {
    switch (method.getName()) {
      case "addDataType" ->
          connection.dataTypes().put((String) arguments[0], classOf(arguments[1]));
      case "cancelQuery" -> {
        Statement running = connection.client().runningStatement();
        if (running != null) {
          connection.client().cancel(running);
        }
      }
      case "setDefaultFetchSize" -> connection.setDefaultFetchSize((int) arguments[0]);
      case "setPrepareThreshold" -> prepareThreshold = (int) arguments[0];
      default -> throw refusal(method);
    }
    return null;
  }

  @SuppressWarnings("ReferenceEquality")
  private Object get(Object proxy, Method method, Object[] arguments) throws SQLException {
    return switch (method.getName()) {
      case "createArrayOf" -> connection.createArrayOf((String) arguments[0], boxed(arguments[1]));
      case "escapeIdentifier" -> SqlText.quotedName(withoutNul(arguments[0]));
      case "escapeLiteral" -> withoutNul(arguments[0]).replace("'", "''");
      case "getAutosave" ->
          constant(
              method, connection.settings().get(ConnectionProperty.AUTOSAVE) ? "NEVER" : "ALWAYS");
      case "getDefaultFetchSize" -> connection.defaultFetchSize();
      case "getLargeObjectAPI" -> NoLargeObjects.manager(method.getReturnType());
      case "getPreferQueryMode" -> constant(method, "EXTENDED");
      case "getPrepareThreshold" -> prepareThreshold;
      case "equals" -> proxy == arguments[0];
      case "hashCode" -> System.identityHashCode(proxy);
      case "toString" -> connection.toString();
      default -> throw refusal(method);
    };
  }

  private static SQLException refusal(Method method) {
    String remedy =
        switch (method.getName()) {
          case "getCopyAPI" -> "; use a batch, or 'lockstep import'";
          case "getNotifications", "getReplicationAPI" -> "; use CREATE FEED";
          case "getParameterStatus", "getParameterStatuses" -> "; use SHOW";
          case "alterUserPassword" -> "; use ALTER USER";
          case "setAutosave" -> "; use the property autosave";
          case "setQueryTimeout", "getQueryTimeout" -> "; use SET statement_timeout";
          default -> "";
        };
    return DriverSqlState.NOT_SUPPORTED.exception(
        "PGConnection." + method.getName() + " is not supported" + remedy);
  }

  private Class<?> classOf(Object classOrName) throws SQLException {
    try {
      return classOrName instanceof Class<?> given
          ? given
          : Class.forName(String.valueOf(classOrName), false, pgjdbc);
    } catch (ClassNotFoundException e) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("there is no class " + classOrName, e);
    }
  }

  private static Object constant(Method returningEnum, String name) {
    return Arrays.stream(returningEnum.getReturnType().getEnumConstants())
        .filter(each -> ((Enum<?>) each).name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static Object[] boxed(Object array) throws SQLException {
    if (array == null || array instanceof Object[]) {
      return (Object[]) array;
    } else if (!array.getClass().isArray() || array instanceof byte[]) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "a " + array.getClass().getSimpleName() + " is no array of elements");
    }
    Object[] elements = new Object[Array.getLength(array)];
    Arrays.setAll(elements, index -> Array.get(array, index));
    return elements;
  }

  private static String withoutNul(Object argument) throws SQLException {
    if (!(argument instanceof String text) || text.indexOf('\0') >= 0) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("the text is null, or has the character NUL");
    }
    return text;
  }
}
