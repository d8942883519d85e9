package dev.lockstep.sql.file;

import dev.lockstep.sql.function.MathFunction;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.StatementShape;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Rebuilds indexes on math functions, whose last digits differ between Lockstep and plain SQLite. A
 * file that moves between the two needs this, or index lookups would miss rows.
 */
final class FunctionIndexes {
  private static final Set<String> FUNCTIONS =
      Arrays.stream(MathFunction.values())
          .map(MathFunction::sqlName)
          .collect(Collectors.toUnmodifiableSet());

  private FunctionIndexes() {}

  /**
   * Runs REINDEX on each index whose definition calls a math function. The indexed values then
   * match what this connection's implementation of the function returns.
   */
  static void rebuild(Connection connection) throws SQLException {
    List<String> names = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      try (ResultSet rows =
          statement.executeQuery(
              "SELECT name, sql FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL")) {
        while (rows.next()) {
          if (callsOne(StatementShape.of(rows.getString(2)))) {
            names.add(rows.getString(1));
          }
        }
      }
      for (String name : names) {
        statement.execute("REINDEX " + SqlNames.quoted(name));
      }
    }
  }

  private static boolean callsOne(StatementShape definition) {
    for (int i = 0; i < definition.tokens().size(); i++) {
      if (definition.isSymbol(i + 1, '(')
          && FUNCTIONS.contains(SqlNames.lower(definition.text(i)))) {
        return true;
      }
    }
    return false;
  }
}
