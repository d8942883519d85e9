package dev.lockstep.sql.runtime.function;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Registers REGEXP, {@code gen_random_uuid()}, the {@link CorrectedFunctions} and the helper
 * functions of the standard SQL mode on an SQLite connection. These functions are available only
 * from log format 3 on.
 */
public final class ValueFunctions {

  private static final List<String> NAMES =
      List.of("lockstep_as", "lockstep_cast", "gen_random_uuid", "regexp");

  /**
   * Keywords that precede a table name. They help to tell a function call from a table that has the
   * same name as a function.
   */
  private static final List<String> BEFORE_TABLE =
      List.of("into", "table", "view", "exists", "references", "on");

  private ValueFunctions() {}

  public static void register(Connection connection, StatementContext context) throws SQLException {
    CoercionFunction.register(connection);
    CorrectedFunctions.register(connection);
    ScalarFunction.register(connection);
    RegexpFunction.register(connection, context);
    UuidFunction.register(connection, context);
  }
}
