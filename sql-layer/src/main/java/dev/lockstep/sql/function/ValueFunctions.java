package dev.lockstep.sql.function;

import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The functions of the standard mode, REGEXP and {@code gen_random_uuid()}, which nodes of older
 * formats lack.
 */
public final class ValueFunctions {
  /** The first log format with these functions, and with a SQLSTATE in the error of a function. */
  public static final int FORMAT = 3;

  private static final List<String> NAMES =
      List.of("lockstep_as", "lockstep_cast", "gen_random_uuid", "regexp");

  /** The words before the name of a table, which may be called like a function. */
  private static final List<String> BEFORE_TABLE =
      List.of("into", "table", "view", "exists", "references", "on");

  private ValueFunctions() {}

  public static void register(Connection connection, StatementContext context) throws SQLException {
    CoercionFunction.register(connection);
    ScalarFunction.register(connection);
    RegexpFunction.register(connection, context);
    UuidFunction.register(connection, context);
  }

  /**
   * Whether the SQL visibly calls one of these functions. Before {@link #FORMAT}, undetected calls
   * fail at run time.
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
