package dev.lockstep.testkit.isolation;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;

/**
 * All that a client learns from one call.
 *
 * @param results for each statement of the text, its rows or its count
 * @param sqlState the error, or an empty text
 */
record Answer(List<List<String>> results, String sqlState, String message) {
  static final Answer OK = new Answer(List.of());

  private Answer(List<List<String>> results) {
    this(results, "", "");
  }

  /**
   * Runs {@code commit}, {@code rollback} or a text. Integers after {@code @} are bound, and
   * several such lists make a batch: {@code DELETE FROM t WHERE a = ? AND b = ? @ 1,2 @ 3,4}.
   */
  static Answer of(Connection connection, String sql) {
    try {
      switch (sql) {
        case Step.COMMIT -> connection.commit();
        case Step.ROLLBACK -> connection.rollback();
        default -> {
          var results = sql.contains(" @ ") ? prepared(connection, sql) : plain(connection, sql);
          // A call has the count 0 in Lockstep, and none in PostgreSQL.
          return sql.startsWith("CALL ") ? OK : new Answer(results);
        }
      }
      return OK;
    } catch (SQLException e) {
      return new Answer(List.of(), String.valueOf(e.getSQLState()), e.getMessage());
    }
  }

  boolean isError() {
    return !sqlState.isEmpty();
  }

  /** Whether a constraint or a trigger has refused a row. */
  boolean isViolation() {
    return sqlState.startsWith("23") || sqlState.equals("P0001");
  }

  private static List<List<String>> plain(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return results(statement, statement.execute(sql));
    }
  }

  private static List<List<String>> prepared(Connection connection, String sql)
      throws SQLException {
    String[] parts = sql.split(" @ ", -1);
    try (PreparedStatement statement = connection.prepareStatement(parts[0])) {
      if (parts.length == 2) {
        bind(statement, parts[1]);
        return results(statement, statement.execute());
      }
      for (int i = 1; i < parts.length; i++) {
        bind(statement, parts[i]);
        statement.addBatch();
      }
      return Arrays.stream(statement.executeBatch()).mapToObj(Answer::count).toList();
    }
  }

  private static void bind(PreparedStatement statement, String integers) throws SQLException {
    String[] values = integers.split(",", -1);
    for (int i = 0; i < values.length; i++) {
      statement.setInt(i + 1, Integer.parseInt(values[i]));
    }
  }

  private static List<List<String>> results(Statement statement, boolean firstHasRows)
      throws SQLException {
    List<List<String>> results = new ArrayList<>();
    for (boolean hasRows = firstHasRows;
        hasRows || statement.getUpdateCount() >= 0;
        hasRows = statement.getMoreResults()) {
      results.add(hasRows ? rows(statement.getResultSet()) : count(statement.getUpdateCount()));
    }
    return results;
  }

  private static List<String> count(int count) {
    return List.of(count + " changed");
  }

  private static List<String> rows(ResultSet result) throws SQLException {
    List<String> rows = new ArrayList<>();
    int columns = result.getMetaData().getColumnCount();
    while (result.next()) {
      StringJoiner row = new StringJoiner("=");
      for (int i = 1; i <= columns; i++) {
        row.add(result.getString(i));
      }
      rows.add(row.toString());
    }
    return rows;
  }

  @Override
  public String toString() {
    if (isError()) {
      return sqlState + " " + message.lines().findFirst().orElse("");
    }
    return results.isEmpty()
        ? "ok"
        : String.join(" ", results.stream().map(List::toString).toList());
  }
}
