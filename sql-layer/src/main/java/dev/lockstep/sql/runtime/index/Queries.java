package dev.lockstep.sql.runtime.index;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Runs statements whose results are small, and keeps none of them compiled. */
record Queries(Connection connection) {

  void execute(String sql, Object... parameters) throws SQLException {
    rows(sql, parameters);
  }

  /** Returns the first value of the result, or null if it has no row. */
  String text(String sql, Object... parameters) throws SQLException {
    List<String[]> rows = rows(sql, parameters);
    return rows.isEmpty() ? null : rows.get(0)[0];
  }

  /** Returns the first value of the result, or null if that is NULL or missing. */
  Long number(String sql, Object... parameters) throws SQLException {
    String text = text(sql, parameters);
    return text == null ? null : Long.valueOf(text);
  }

  List<String[]> rows(String sql, Object... parameters) throws SQLException {
    List<String[]> rows = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      if (!statement.execute()) {
        return rows;
      }
      try (ResultSet result = statement.getResultSet()) {
        while (result.next()) {
          String[] row = new String[result.getMetaData().getColumnCount()];
          for (int i = 0; i < row.length; i++) {
            row[i] = result.getString(i + 1);
          }
          rows.add(row);
        }
      }
    }
    return rows;
  }
}
