package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.compute.StandardFunctions;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;

/**
 * An adapter that lets SQLite call one of the {@link StandardFunctions}, which are written in Java,
 * as a user-defined SQL function.
 */
final class ScalarFunction extends JavaFunction {
  private final StandardFunctions.Body body;

  private ScalarFunction(StandardFunctions.Body body) {
    this.body = body;
  }

  static void register(Connection connection) throws SQLException {
    StandardFunctions.Registry scalars =
        (name, count, body) -> register(connection, name, count, body);
    StandardFunctions.register(connection, scalars);
    CheckedMath.register(scalars);
  }

  static void register(Connection connection, String name, int count, StandardFunctions.Body body)
      throws SQLException {
    Function.create(connection, name, new ScalarFunction(body), count, Function.FLAG_DETERMINISTIC);
  }

  @Override
  void call() throws SQLException {
    Object[] arguments = new Object[args()];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = valueAt(i);
    }
    try {
      returnValue(body.apply(arguments));
    } catch (InvalidValueException e) {
      error(e.encoded());
    }
  }
}
