package dev.lockstep.sql.runtime.function;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Registers REGEXP, {@code gen_random_uuid()}, the {@link CorrectedFunctions} and the helper
 * functions of the standard SQL mode on an SQLite connection. These functions are available only
 * from log format 3 on.
 */
public final class ValueFunctions {
  private ValueFunctions() {}

  public static void register(Connection connection, StatementContext context) throws SQLException {
    CoercionFunction.register(connection);
    CorrectedFunctions.register(connection);
    ScalarFunction.register(connection);
    RegexpFunction.register(connection, context);
    UuidFunction.register(connection, context);
  }
}
