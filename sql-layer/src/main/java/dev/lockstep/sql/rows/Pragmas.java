package dev.lockstep.sql.rows;

import dev.lockstep.sql.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Asks SQLite about its schema. */
final class Pragmas {
  private Pragmas() {}

  /** The first column of a query about one table or index, in lower case. */
  static List<String> column(Connection connection, String query, String name) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      statement.setString(1, name);
      return column(statement, 1);
    }
  }

  /** How a query of one table finds its rows, in lower case. */
  static String plan(Connection connection, String query) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement("EXPLAIN QUERY PLAN " + query)) {
      return String.join(" ", column(statement, 4));
    }
  }

  private static List<String> column(PreparedStatement statement, int number) throws SQLException {
    try (ResultSet rows = statement.executeQuery()) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        String value = rows.getString(number);
        values.add(value == null ? null : SqlNames.lower(value));
      }
      return values;
    }
  }
}
