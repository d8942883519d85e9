package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.DriverSqlState;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.SQLException;

/**
 * Makes a {@code LargeObjectManager} of pgjdbc that refuses every use. Refusing the manager itself
 * would not do: Jdbi asks for one whenever it opens a handle.
 */
final class NoLargeObjects {
  private static final String CONNECTION = "org.postgresql.core.BaseConnection";

  private NoLargeObjects() {}

  static Object manager(Class<?> type) throws SQLException {
    try {
      Class<?> connection = Class.forName(CONNECTION, false, type.getClassLoader());
      return type.getConstructor(connection).newInstance(empty(connection));
    } catch (ReflectiveOperationException otherVersion) {
      throw refusal(otherVersion);
    }
  }

  /** Returns a connection, statement or result in which the manager finds none of its functions. */
  private static Object empty(Class<?> type) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) -> answer(proxy, type, method));
  }

  private static Object answer(Object proxy, Class<?> type, Method method)
      throws ReflectiveOperationException, SQLException {
    Class<?> result = method.getReturnType();
    return switch (method.getName()) {
      // The manager asks this before it opens or creates an object.
      case "getAutoCommit" -> throw refusal(null);
      case "getFastpathAPI" -> result.getConstructor(type).newInstance(proxy);
      case "getLogger" -> DriverLog.LOGGER;
      default -> result.isInterface() ? empty(result) : result == boolean.class ? false : null;
    };
  }

  private static SQLException refusal(Exception cause) {
    return DriverSqlState.NOT_SUPPORTED.exception(
        "large objects are not supported; keep the bytes in a BYTEA", cause);
  }
}
