package dev.lockstep.testkit;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Compares SQLite files row by row through plain sqlite-jdbc, independently of the code that wrote
 * them. Skips Lockstep's internal tables.
 */
public final class ContentComparison {
  private static final String TABLES =
      "SELECT name, sql FROM sqlite_schema WHERE sql IS NOT NULL"
          + " AND name NOT LIKE 'sqlite\\_lockstep\\_%' ESCAPE '\\' ORDER BY name";

  private ContentComparison() {}

  /** Returns a description of the first difference, or empty if there is none. */
  public static Optional<String> firstDifference(Path one, Path other) throws SQLException {
    try (Connection left = open(one);
        Connection right = open(other)) {
      Optional<String> schema = difference("the schema", left, right, TABLES);
      if (schema.isPresent()) {
        return schema;
      }
      for (Map.Entry<String, String> query : rowQueries(left).entrySet()) {
        Optional<String> rows =
            difference("table " + query.getKey(), left, right, query.getValue());
        if (rows.isPresent()) {
          return rows;
        }
      }
      return Optional.empty();
    }
  }

  private static Connection open(Path file) throws SQLException {
    return DriverManager.getConnection("jdbc:sqlite:" + file);
  }

  /** Returns for each table the query that reads its rows in the order of their keys. */
  private static Map<String, String> rowQueries(Connection connection) throws SQLException {
    String tables =
        "SELECT name, wr FROM pragma_table_list WHERE schema = 'main' AND type = 'table'"
            + " AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\' ORDER BY name";
    Map<String, String> queries = new LinkedHashMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(tables)) {
      while (rows.next()) {
        String quoted = '"' + rows.getString("name").replace("\"", "\"\"") + '"';
        boolean withoutRowid = rows.getBoolean("wr");
        queries.put(
            rows.getString("name"),
            withoutRowid
                ? "SELECT * FROM " + quoted + " NOT INDEXED"
                : "SELECT rowid, * FROM " + quoted + " ORDER BY 1");
      }
    }
    return queries;
  }

  private static Optional<String> difference(
      String what, Connection left, Connection right, String query) throws SQLException {
    try (Statement leftStatement = left.createStatement();
        Statement rightStatement = right.createStatement();
        ResultSet leftRows = leftStatement.executeQuery(query);
        ResultSet rightRows = rightStatement.executeQuery(query)) {
      int columns = leftRows.getMetaData().getColumnCount();
      for (long row = 1; ; row++) {
        boolean leftHas = leftRows.next();
        if (leftHas != rightRows.next()) {
          return Optional.of(what + ": one has " + (row - 1) + " rows, the other more");
        }
        if (!leftHas) {
          return Optional.empty();
        }
        String leftText = text(leftRows, columns);
        String rightText = text(rightRows, columns);
        if (!leftText.equals(rightText)) {
          return Optional.of(what + ", row " + row + ": " + leftText + " and " + rightText);
        }
      }
    }
  }

  /** Formats a row's values with their types, so that 1 and '1' differ. */
  private static String text(ResultSet row, int columns) throws SQLException {
    StringBuilder text = new StringBuilder();
    for (int i = 1; i <= columns; i++) {
      Object value = row.getObject(i);
      text.append(value == null ? "" : value.getClass().getSimpleName()).append(':');
      text.append(value instanceof byte[] blob ? HexFormat.of().formatHex(blob) : value);
      text.append(' ');
    }
    return text.toString();
  }
}
