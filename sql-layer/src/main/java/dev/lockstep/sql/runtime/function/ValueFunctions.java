package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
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

  /**
   * Whether the SQL appears to call one of this class's functions, such as {@code
   * gen_random_uuid()}. The SQL is only tokenized, so a call can go undetected. If the cluster's
   * log format is older than {@link FirstFormat#VALUE_FUNCTIONS}, such a call fails when the
   * statement runs.
   */
  public static boolean areCalledBy(String sql) {
    List<SqlToken> tokens = SqlTokens.of(sql);
    for (int i = 1; i < tokens.size(); i++) {
      SqlToken name = tokens.get(i - 1);
      SqlToken next = tokens.get(i);
      boolean hasOperand =
          next.isSymbol(sql, '(')
              || next.type() == SqlToken.Type.STRING
              || next.type() == SqlToken.Type.VARIABLE;
      boolean isTable =
          i > 1 && BEFORE_TABLE.contains(SqlNames.lower(tokens.get(i - 2).unquoted(sql)));
      if (hasOperand
          && !isTable
          && name.isName()
          && NAMES.contains(SqlNames.lower(name.unquoted(sql)))) {
        return true;
      }
    }
    return false;
  }
}
