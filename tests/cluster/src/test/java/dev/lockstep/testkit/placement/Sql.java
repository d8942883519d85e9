package dev.lockstep.testkit.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Runs single statements, each on a new connection. */
final class Sql {
  static final Duration PATIENCE = Duration.ofMinutes(2);

  private Sql() {}

  /** Returns the URL of another database at the same nodes. */
  static String in(String url, String database) {
    return url.substring(0, url.lastIndexOf('/') + 1)
        + database
        + "?loginTimeout=120&failoverTimeout=120";
  }

  /** Returns the first column. */
  static List<String> run(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url)) {
      return run(connection, sql);
    }
  }

  static List<String> run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql) ? column(statement.getResultSet()) : List.of();
    }
  }

  static List<String> column(ResultSet rows) throws SQLException {
    List<String> values = new ArrayList<>();
    while (rows.next()) {
      values.add(rows.getString(1));
    }
    return values;
  }

  static void assertFails(String sqlState, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(sqlState));
  }

  static String listed(String url, String database, String expression) throws SQLException {
    return run(
            url,
            "SELECT %s FROM lockstep.all_databases WHERE name = '%s'"
                .formatted(expression, database))
        .get(0);
  }

  static void awaitReadyOn(String url, String database, String nodes) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(() ->
            assertThat(listed(url, database, "state || ' ' || nodes")).isEqualTo("ready " + nodes));
  }
}
