package dev.lockstep.benchmarks.queries;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;

/**
 * The result of a statement on one database, and the shortest time of several runs.
 *
 * @param rows the rows in a form that does not depend on the driver, or the count of changed rows
 */
record Timing(List<String> rows, double millis) {
  private static final int TIMEOUT_SECONDS = 120;

  /** The databases give quotients different numbers of digits. */
  private static final int DECIMALS_COMPARED = 8;

  /** Runs {@code query} once for its result, then for {@code duration}. Rolls writes back. */
  static Timing of(Query query, Connection connection, Duration duration) throws SQLException {
    connection.setAutoCommit(!query.writes());
    try (PreparedStatement statement = connection.prepareStatement(query.sql())) {
      statement.setQueryTimeout(TIMEOUT_SECONDS);
      query.bind(statement);
      List<String> rows = result(statement);
      if (!query.isOrdered()) {
        Collections.sort(rows);
      }
      long best = Long.MAX_VALUE;
      long end = System.nanoTime() + duration.toNanos();
      do {
        undo(connection);
        best = Math.min(best, nanos(statement));
      } while (System.nanoTime() - end < 0);
      return new Timing(rows, best / 1e6);
    } finally {
      undo(connection);
    }
  }

  private static void undo(Connection connection) throws SQLException {
    if (!connection.getAutoCommit()) {
      connection.rollback();
    }
  }

  private static long nanos(PreparedStatement statement) throws SQLException {
    long start = System.nanoTime();
    if (statement.execute()) {
      try (ResultSet rows = statement.getResultSet()) {
        while (rows.next()) {
          rows.getObject(1);
        }
      }
    }
    return System.nanoTime() - start;
  }

  private static List<String> result(PreparedStatement statement) throws SQLException {
    List<String> result = new ArrayList<>();
    if (!statement.execute()) {
      result.add(statement.getUpdateCount() + " changed");
      return result;
    }
    try (ResultSet rows = statement.getResultSet()) {
      while (rows.next()) {
        StringJoiner row = new StringJoiner(", ");
        for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
          row.add(value(rows, column));
        }
        result.add(row.toString());
      }
    }
    return result;
  }

  private static String value(ResultSet row, int column) throws SQLException {
    Object value = row.getObject(column);
    if (value == null || value instanceof Boolean) {
      return String.valueOf(value);
    }
    if (value instanceof Number) {
      BigDecimal number = new BigDecimal(value.toString());
      return number
          .setScale(DECIMALS_COMPARED, RoundingMode.HALF_UP)
          .stripTrailingZeros()
          .toPlainString();
    }
    return switch (row.getMetaData().getColumnType(column)) {
      case Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE ->
          row.getTimestamp(column).toInstant().toString();
      default -> row.getString(column);
    };
  }
}
