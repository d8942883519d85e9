package dev.lockstep.sql.file;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The planner statistics that ANALYZE would store in {@code sqlite_stat1} for one table. They are
 * {@linkplain #bounded bounded}, and computed with ordinary queries, so a read-only connection
 * suffices. Partial and expression indexes are omitted, which leaves the planner to guess for them.
 * Source: sqlite.org/fileformat2.html, section 2.6.4.
 *
 * @param byIndex for each index name, the row count followed by the average number of rows per
 *     distinct value of each index prefix. A table without a measured index has only its row count,
 *     under the empty name. The map is empty if the table has no rows
 */
public record TableStatistics(String table, SortedMap<String, List<Long>> byIndex) {
  private static final Pattern STORES_STATISTICS =
      Pattern.compile("(?i)(ANALYZE|(DELETE FROM|INSERT INTO) main\\.sqlite_stat[14])\\b");

  private static final Pattern FOLLOWS_DDL =
      Pattern.compile("(DELETE FROM|UPDATE) main\\.sqlite_stat[14] ");

  /** Two statistics differ significantly if the larger exceeds {@code FACTOR * smaller + SLACK}. */
  private static final int FACTOR = 2;

  private static final int SLACK = 10;

  /** With fewer rows the planner prefers scans, which make joins quadratic once the table grows. */
  private static final long ROWS_MIN = 1_000;

  /** With fewer keys the planner ignores an index, even for a rare value such as a job's "new". */
  private static final long KEYS_MIN = 10;

  /** Whether a part of translated DDL only drops or renames statistics, if there are any yet. */
  public static boolean followsDdl(String sql) {
    return FOLLOWS_DDL.matcher(sql).lookingAt();
  }

  /**
   * Returns the name of the next ordinary table after {@code name} in sort order, or null if there
   * is none.
   */
  public static String tableAfter(String name, Connection connection) throws SQLException {
    return query(
            connection,
            "SELECT min(name) FROM pragma_table_list WHERE schema = 'main' AND type = 'table'"
                + " AND name > ? AND name NOT LIKE 'sqlite^_%' ESCAPE '^'",
            name)
        .get(0)[0];
  }

  /**
   * Computes a table's statistics by counting its rows and scanning each index once per indexed
   * column.
   */
  public static TableStatistics measure(String table, Connection connection) throws SQLException {
    SortedMap<String, List<Long>> byIndex = new TreeMap<>();
    long rows = count(SqlNames.quoted(table), connection);
    if (rows == 0) {
      return new TableStatistics(table, byIndex);
    }
    // The primary key index of a WITHOUT ROWID table is not listed in sqlite_schema, and its
    // statistics are stored under the table's name.
    String indexes =
        "SELECT name, iif(name IN (SELECT name FROM sqlite_schema), name, ?1)"
            + " FROM pragma_index_list(?1) AS i WHERE NOT partial"
            + " AND NOT EXISTS (SELECT 1 FROM pragma_index_info(i.name) WHERE cid = -2)";
    for (String[] index : query(connection, indexes, table)) {
      byIndex.put(index[1], measureIndex(table, index[0], rows, connection));
    }
    if (byIndex.isEmpty()) {
      byIndex.put("", List.of(rows));
    }
    byIndex.replaceAll((index, numbers) -> bounded(numbers));
    return new TableStatistics(table, byIndex);
  }

  /** Returns an index's numbers as if it had at least {@link #ROWS_MIN} and {@link #KEYS_MIN}. */
  private static List<Long> bounded(List<Long> numbers) {
    long rows = Math.max(ROWS_MIN, numbers.get(0));
    Stream<Long> perKey = numbers.stream().skip(1).map(each -> Math.min(each, rows / KEYS_MIN));
    return Stream.concat(Stream.of(rows), perKey).toList();
  }

  private static List<Long> measureIndex(
      String table, String index, long rows, Connection connection) throws SQLException {
    String from = SqlNames.quoted(table) + " INDEXED BY " + SqlNames.quoted(index);
    String columns = "SELECT name, coll FROM pragma_index_xinfo(?) WHERE \"key\" ORDER BY seqno";
    List<Long> numbers = new ArrayList<>(List.of(rows));
    List<String> prefix = new ArrayList<>();
    for (String[] column : query(connection, columns, index)) {
      prefix.add(SqlNames.quoted(column[0]) + " COLLATE " + SqlNames.quoted(column[1]));
      String groups = "(SELECT NULL FROM " + from + " GROUP BY " + String.join(", ", prefix) + ")";
      long keys = Math.max(1, count(groups, connection));
      // Round the average number of rows per key as ANALYZE does: up, except that an average of at
      // most 1.1 becomes 1.
      numbers.add(rows * 10 <= keys * 11 ? 1 : (rows + keys - 1) / keys);
    }
    return numbers;
  }

  /**
   * Whether the statistics in {@code sqlite_stat1} are missing for an index, or differ
   * significantly from these measured statistics.
   */
  public boolean differMuchFromStored(Connection connection) throws SQLException {
    Map<String, String> stored = new TreeMap<>();
    if (!query(connection, "SELECT 1 FROM sqlite_schema WHERE name = ?", "sqlite_stat1")
        .isEmpty()) {
      query(connection, "SELECT ifnull(idx, ''), stat FROM sqlite_stat1 WHERE tbl = ?", table)
          .forEach(row -> stored.put(row[0], row[1]));
    }
    if (byIndex.containsKey("")) {
      // ANALYZE may have stored the row count with an index on an expression.
      return stored.values().stream().allMatch(stat -> differMuch(byIndex.get(""), stat));
    }
    return byIndex.entrySet().stream()
        .anyMatch(index -> differMuch(index.getValue(), stored.get(index.getKey())));
  }

  private static boolean differMuch(List<Long> measured, String stored) {
    List<Long> numbers =
        Stream.of(stored == null ? new String[0] : stored.split(" ", -1))
            .takeWhile(word -> word.matches("[0-9]{1,18}"))
            .map(Long::valueOf)
            .toList();
    if (numbers.size() < measured.size()) {
      return true;
    }
    List<Long> comparable = bounded(numbers);
    for (int i = 0; i < measured.size(); i++) {
      long old = comparable.get(i);
      if (Math.max(old, measured.get(i)) > FACTOR * Math.min(old, measured.get(i)) + SLACK) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the SQL statements that replace the table's stored statistics with these statistics.
   * The statements read no rows of the table, and store nothing for a table or index that has since
   * been dropped.
   */
  public List<String> definitions() {
    List<String> definitions = new ArrayList<>();
    // This ANALYZE scans no data. It only creates the statistics tables and makes all connections
    // reload them.
    definitions.add("ANALYZE sqlite_schema");
    definitions.add("DELETE FROM main.sqlite_stat1 WHERE tbl = " + literal(table));
    definitions.add("DELETE FROM main.sqlite_stat4 WHERE tbl = " + literal(table));
    byIndex.forEach((index, numbers) ->
        definitions.add(
            ("INSERT INTO main.sqlite_stat1 SELECT tbl_name, %s, '%s' FROM sqlite_schema"
                    + " WHERE type IN ('table', 'index') AND tbl_name = %s AND name = %s")
                .formatted(
                    index.isEmpty() ? "NULL" : literal(index),
                    numbers.stream().map(String::valueOf).collect(Collectors.joining(" ")),
                    literal(table),
                    literal(index.isEmpty() ? table : index))));
    return Collections.unmodifiableList(definitions);
  }

  /** Whether a statement is an ANALYZE or one of the {@link #definitions}, and changes no rows. */
  public static boolean onlyStoresStatistics(String sql) {
    return STORES_STATISTICS.matcher(sql).lookingAt();
  }

  private static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  private static long count(String from, Connection connection) throws SQLException {
    return Long.parseLong(query(connection, "SELECT count(*) FROM " + from).get(0)[0]);
  }

  private static List<String[]> query(Connection connection, String sql, String... arguments)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < arguments.length; i++) {
        statement.setString(i + 1, arguments[i]);
      }
      List<String[]> rows = new ArrayList<>();
      try (ResultSet result = statement.executeQuery()) {
        while (result.next()) {
          String[] row = new String[result.getMetaData().getColumnCount()];
          for (int i = 0; i < row.length; i++) {
            row[i] = result.getString(i + 1);
          }
          rows.add(row);
        }
      }
      return rows;
    }
  }
}
