package dev.lockstep.sql.file;

import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.function.DateFunction;
import dev.lockstep.sql.function.MathFunction;
import dev.lockstep.sql.standard.Words;
import dev.lockstep.sql.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Rebuilds indexes on the functions that Lockstep replaces. The last digits of math functions
 * differ from plain SQLite's, and a date function may have read a stored {@code 'now'}. A file that
 * moves needs this, or index lookups would miss rows.
 */
final class FunctionIndexes {
  private static final Set<String> MATH =
      Arrays.stream(MathFunction.values())
          .map(MathFunction::sqlName)
          .collect(Collectors.toUnmodifiableSet());

  private FunctionIndexes() {}

  static List<String> names(Connection connection) throws SQLException {
    return calling(connection, name -> MATH.contains(name) || DateFunction.named(name) != null);
  }

  static List<String> namesWithMath(Connection connection) throws SQLException {
    return calling(connection, MATH::contains);
  }

  private static List<String> calling(Connection connection, Predicate<String> functions)
      throws SQLException {
    return IndexedExpression.readAll(connection).stream()
        .filter(expression -> callsOne(expression.words(), functions))
        .map(IndexedExpression::index)
        .distinct()
        .toList();
  }

  /** Makes the indexed values match what this connection's functions return. */
  static void rebuild(Connection connection) throws SQLException {
    for (String name : names(connection)) {
      reindex(connection, name);
    }
  }

  /** Like {@link #rebuild}, but keeps an index that plain SQLite cannot compute. */
  static void rebuildWherePossible(Connection connection) throws SQLException {
    for (String name : names(connection)) {
      try {
        reindex(connection, name);
      } catch (SQLException e) {
        if (!SqlErrors.classify(e).isStatementError()) {
          throw e;
        }
      }
    }
  }

  private static void reindex(Connection connection, String name) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("REINDEX main." + SqlNames.quoted(name));
    }
  }

  private static boolean callsOne(Words words, Predicate<String> functions) {
    return IntStream.range(0, words.size())
        .anyMatch(
            i -> words.isSymbol(i + 1, '(') && functions.test(SqlNames.lower(words.unquoted(i))));
  }
}
