package dev.lockstep.testkit.migrations;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads rows as texts that do not depend on the database's way of printing a value. */
final class ComparableRows {
  private ComparableRows() {}

  /** Returns the columns and rows of all tables and views, except sequences and Liquibase's own. */
  static List<String> ofAllTables(Connection connection) throws SQLException {
    Set<String> tables = new TreeSet<>();
    try (ResultSet row =
        connection
            .getMetaData()
            .getTables(null, connection.getSchema(), "%", new String[] {"TABLE", "VIEW"})) {
      while (row.next()) {
        tables.add(row.getString("TABLE_NAME"));
      }
    }
    List<String> content = new ArrayList<>();
    for (String table : tables) {
      if (!table.matches("(?i)databasechangelog.*|.*_seq")) {
        content.add(table + ": " + of(connection, "SELECT * FROM \"" + table + "\""));
      }
    }
    return content;
  }

  /** Runs a statement, and returns its rows in sorted order. */
  static List<String> of(Connection connection, String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        ResultSet result = statement.getResultSet();
        while (result.next()) {
          Map<String, Object> row = new TreeMap<>();
          for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
            row.put(
                result.getMetaData().getColumnLabel(i).toLowerCase(Locale.ROOT), value(result, i));
          }
          rows.add(row.toString());
        }
      }
    }
    Collections.sort(rows);
    return rows;
  }

  private static Object value(ResultSet row, int column) throws SQLException {
    Object value = row.getObject(column);
    if (value instanceof Timestamp || value instanceof OffsetDateTime) {
      return value instanceof OffsetDateTime
              || row.getMetaData().getColumnTypeName(column).equals("timestamptz")
          ? row.getObject(column, OffsetDateTime.class).toInstant()
          : row.getObject(column, LocalDateTime.class);
    }
    if (value instanceof Number) {
      return new BigDecimal(value.toString()).stripTrailingZeros().toPlainString();
    }
    return value instanceof byte[] bytes ? Arrays.toString(bytes) : value;
  }
}
