package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;

/** A connection with short calls for tests that consist of SQL. */
record SqlSession(Connection connection) implements AutoCloseable {
  static SqlSession open(String url) throws SQLException {
    return new SqlSession(DriverManager.getConnection(url));
  }

  void run(String... texts) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String text : texts) {
        statement.execute(text);
      }
    }
  }

  /** The result with blanks between values, and commas between rows. */
  String query(String sql, Object... parameters) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      StringJoiner result = new StringJoiner(", ");
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          StringJoiner row = new StringJoiner(" ");
          for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            row.add(rows.getString(i));
          }
          result.add(row.toString());
        }
      }
      return result.toString();
    }
  }

  void assertRefused(String sql, String sqlState, String messagePart) {
    assertThatThrownBy(() -> run(sql), "%s", sql)
        .hasMessageContaining(messagePart)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).as("%s", e).isEqualTo(sqlState));
  }

  /** Drops all views and tables, the newest first. */
  void dropAll() throws SQLException {
    String drops =
        query(
            "SELECT coalesce(group_concat(format('DROP %s \"%w\";', type, name), '' ORDER BY type"
                + " DESC, rowid DESC), '') FROM sqlite_schema WHERE type IN ('table', 'view') AND"
                + " name NOT LIKE 'sqlite%'");
    run("PRAGMA foreign_keys = OFF;" + drops + "PRAGMA foreign_keys = ON");
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
