package dev.lockstep.testkit.isolation;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.StringJoiner;

/** Runs a statement, and describes its outcome in one text. */
final class Sql {
  /** The properties of a connection that is patient with a busy machine. */
  static final String OPTIONS = "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";

  /** Makes the queries after a transaction's first write or lock part of its certification. */
  static final String CERTIFIED = "&certifyQueries=true&autosave=always";

  private Sql() {}

  /** Returns the rows, as in {@code 1=10 2=20}, or else the update count. */
  static String run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (!statement.execute(sql)) {
        return String.valueOf(statement.getUpdateCount());
      }
      StringJoiner all = new StringJoiner(" ");
      ResultSet rows = statement.getResultSet();
      while (rows.next()) {
        StringJoiner row = new StringJoiner("=");
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
          row.add(rows.getString(i));
        }
        all.add(row.toString());
      }
      return all.toString();
    }
  }

  /** Splits a result of {@link #run} into its rows. */
  static List<String> rows(String result) {
    return result.isEmpty() ? List.of() : List.of(result.split(" ", -1));
  }

  /** Like {@link #run}, but returns the SQLSTATE of an error, and "ok" for a transaction's end. */
  static String outcome(Connection connection, String sql) {
    try {
      switch (sql) {
        case "commit" -> connection.commit();
        case "rollback" -> connection.rollback();
        default -> {
          return run(connection, sql);
        }
      }
      return "ok";
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }
}
