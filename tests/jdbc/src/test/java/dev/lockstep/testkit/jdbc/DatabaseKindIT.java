package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A connection follows its database's kind. Each test begins with an empty one of SQLite's. */
final class DatabaseKindIT {
  private LocalCluster cluster;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 1);
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  private Connection connect(String properties) throws SQLException {
    return DriverManager.getConnection(cluster.jdbcUrl() + "?" + properties);
  }

  private String productWith(String properties) throws SQLException {
    try (Connection connection = connect(properties)) {
      return connection.getMetaData().getDatabaseProductName();
    }
  }

  private static void assertFails(ThrowingCallable call, String sqlState, String message) {
    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(call)
        .withMessageContaining(message)
        .satisfies(e -> assertThat(e.getSQLState()).isEqualTo(sqlState));
  }

  @Test
  void onlyAUrlThatAsksForItSwitchesAnEmptyDatabase() throws SQLException {
    assertThat(productWith("")).isEqualTo("SQLite");
    assertThat(productWith("sqlMode=sqlite")).isEqualTo("SQLite");
    assertThat(productWith("sqlMode=any&dialect=lockstep")).isEqualTo("SQLite");
    assertFails(() -> connect("currentSchema=app"), "22023", "there is no");
    assertFails(() -> connect("dialect=postgresql15&sqlMode=any"), "55000", "does not switch");
    assertFails(() -> connect("sqlMode=standard&timeZone=Asia/Tokyo"), "55000", "timeZone");
    assertThat(productWith("")).isEqualTo("SQLite");

    assertThat(productWith("dialect=postgresql15")).isEqualTo("PostgreSQL");

    assertThat(productWith("")).isEqualTo("PostgreSQL");
    assertThat(productWith("sqlMode=any&dialect=lockstep")).isEqualTo("PostgreSQL");
    assertFails(() -> connect("sqlMode=sqlite"), "55000", "PostgreSQL's kind");
    assertFails(() -> connect("realSchemas=false"), "22023", "remove realSchemas=false");
  }

  @Test
  void switchClosesTheConnectionsOfTheOldKind() throws SQLException {
    try (Connection other = connect("");
        Connection switching = connect("");
        Statement sql = switching.createStatement();
        Statement late = other.createStatement()) {
      sql.execute("CREATE TABLE item (id INTEGER PRIMARY KEY)");
      assertFails(() -> connect("sqlMode=standard"), "55000", "has tables");

      sql.execute("ALTER DATABASE SET sql_mode = standard");

      assertFails(() -> late.execute("INSERT INTO item VALUES (1)"), "57P01", "new connection");
      assertFails(() -> sql.execute("INSERT INTO item VALUES (2)"), "57P01", "new connection");
      assertThat(other.isClosed()).isTrue();
      assertThat(switching.isValid(1)).isFalse();
    }
    try (Connection connection = connect("");
        Statement sql = connection.createStatement()) {
      assertThat(connection.getClientInfo("sqlMode")).isEqualTo("standard");
      assertThat(connection.getTransactionIsolation())
          .isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
      assertThat(sql.executeUpdate("DELETE FROM item")).isZero();
    }
  }
}
