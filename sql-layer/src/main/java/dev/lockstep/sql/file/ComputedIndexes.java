package dev.lockstep.sql.file;

import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.MathFunction;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds and rebuilds the indexes that have an expression, a virtual column or a WHERE clause. Such
 * an index is <i>stale</i> if a row now gives another entry than when it was stored. For example,
 * the last digits of math functions differ from plain SQLite's, a date function may read a stored
 * {@code 'now'}, and a JSON value becomes a plain text once it is stored.
 */
public final class ComputedIndexes {
  private static final String INDEXES =
      """
      SELECT i.name
      FROM main.sqlite_schema AS t CROSS JOIN temp.pragma_index_list(t.name, 'main') AS i
      WHERE t.type = 'table' AND t.rootpage > 0 AND (i.partial OR EXISTS (
        SELECT 1 FROM temp.pragma_index_info(i.name, 'main') AS c
        WHERE c.name IS NULL
          OR c.cid IN (SELECT cid FROM temp.pragma_table_xinfo(t.name, 'main') WHERE hidden = 2)))
      ORDER BY i.name
      """;

  private static final Set<String> MATH =
      Arrays.stream(MathFunction.values())
          .map(MathFunction::sqlName)
          .collect(Collectors.toUnmodifiableSet());

  private ComputedIndexes() {}

  public static List<String> names(Connection connection) throws SQLException {
    List<String> names = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(INDEXES)) {
      while (row.next()) {
        names.add(row.getString(1));
      }
    }
    return names;
  }

  static List<String> namesWithMath(Connection connection) throws SQLException {
    return IndexedExpression.readAll(connection).stream()
        .filter(expression -> callsMath(expression.words()))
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

  private static boolean callsMath(Words words) {
    return IntStream.range(0, words.size())
        .anyMatch(
            i -> words.isSymbol(i + 1, '(') && MATH.contains(SqlNames.lower(words.unquoted(i))));
  }
}
