package dev.lockstep.benchmarks;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Simulates network latency by delaying each execution, commit and rollback of a connection. */
final class SimulatedLatency {
  private SimulatedLatency() {}

  static Connection add(Connection connection, long roundTripMicros) {
    return roundTripMicros == 0 ? connection : far(Connection.class, connection, roundTripMicros);
  }

  private static <T> T far(Class<T> type, T near, long micros) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          String name = method.getName();
          if (name.startsWith("execute") || name.equals("commit") || name.equals("rollback")) {
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(micros));
          }
          try {
            Object result = method.invoke(near, arguments);
            return result instanceof PreparedStatement statement
                ? far(PreparedStatement.class, statement, micros)
                : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
