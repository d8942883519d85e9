package dev.lockstep.sql.file;

import dev.lockstep.sql.connection.SqliteReader;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.function.MathFunction;
import dev.lockstep.sql.standard.Words;
import dev.lockstep.sql.text.SqlNames;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
      SELECT t.name, i.name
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

  /** Begins the integrity check's findings about a file's structure. */
  private static final String DAMAGED_PAGES = "*** in database";

  private ComputedIndexes() {}

  static List<String> names(Connection connection) throws SQLException {
    return byTable(connection).values().stream().flatMap(List::stream).toList();
  }

  private static Map<String, List<String>> byTable(Connection connection) throws SQLException {
    Map<String, List<String>> indexes = new TreeMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(INDEXES)) {
      while (row.next()) {
        indexes.computeIfAbsent(row.getString(1), table -> new ArrayList<>()).add(row.getString(2));
      }
    }
    return indexes;
  }

  /** Returns a stale index, the same on all replicas, unless damaged pages are found first. */
  public static Optional<String> findStale(Path file) throws SQLException {
    try (SqliteReader reader = SqliteReader.open(file)) {
      reader.begin();
      reader.fixClock(0, 0, 0);
      Map<String, IndexedExpression> definitions = new HashMap<>();
      IndexedExpression.readAll(reader.connection())
          .forEach(part -> definitions.putIfAbsent(part.index(), part));
      for (Map.Entry<String, List<String>> table : byTable(reader.connection()).entrySet()) {
        String findings = findings(reader.connection(), table.getKey());
        if (findings.contains(DAMAGED_PAGES)) {
          break;
        }
        for (String index : table.getValue()) {
          if (findings.contains("index " + index + " ")
              || hasSurplus(reader.connection(), definitions.get(index))) {
            return Optional.of(index);
          }
        }
      }
      return Optional.empty();
    }
  }

  /** Whether an index has too many entries. SQLite does not check that for a partial index. */
  private static boolean hasSurplus(Connection connection, IndexedExpression keys)
      throws SQLException {
    String query =
        ("SELECT (SELECT sum(ncell) FROM temp.dbstat('main') WHERE name = %s)"
                + " > (SELECT count(*) FROM main.%s NOT INDEXED WHERE %s)")
            .formatted(Words.string(keys.index()), SqlNames.quoted(keys.table()), keys.condition());
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next() && row.getBoolean(1);
    }
  }

  private static String findings(Connection connection, String table) throws SQLException {
    StringBuilder findings = new StringBuilder();
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery("PRAGMA integrity_check(" + Words.string(table) + ")")) {
      while (row.next()) {
        findings.append(row.getString(1)).append(' ');
      }
    }
    return findings.toString();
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
