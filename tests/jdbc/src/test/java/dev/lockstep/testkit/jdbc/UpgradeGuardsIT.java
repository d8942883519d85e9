package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.junit.LockstepExtension;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The two settings that keep an upgraded database's programs from losing or moving values. */
final class UpgradeGuardsIT {
  private static final TimeZone HOME = TimeZone.getDefault();
  private static final Instant NOON = Instant.parse("2026-07-01T12:00:00Z");

  @RegisterExtension
  static final LockstepExtension NODE = LockstepExtension.oneNode().keepingData();

  private SqlSession administrator;

  @BeforeEach
  void setBothGuards() throws SQLException {
    TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
    administrator = connect("");
    administrator.run(
        "DROP TABLE IF EXISTS event",
        "CREATE TABLE event (id INT PRIMARY KEY, seen TIMESTAMP, due DATE)",
        "INSERT INTO event VALUES (1, '2026-07-01 12:00')",
        "ALTER DATABASE SET default_transaction_isolation = serializable",
        "ALTER DATABASE SET timestamps = utc");
  }

  @AfterEach
  void disconnect() throws SQLException {
    TimeZone.setDefault(HOME);
    administrator.close();
  }

  private static SqlSession connect(String properties) throws SQLException {
    return SqlSession.open(NODE.jdbcUrl() + "?" + properties);
  }

  private static void assertLevel(SqlSession sql, int level, String name) throws SQLException {
    assertThat(sql.connection().getTransactionIsolation()).isEqualTo(level);
    assertThat(sql.query("SHOW transaction_isolation")).isEqualTo(name);
    assertThat(sql.query("SHOW default_transaction_isolation")).isEqualTo(name);
    assertThat(
            sql.query(
                "SELECT current_setting('transaction_isolation'),"
                    + " current_setting('default_transaction_isolation')"))
        .isEqualTo(name + " " + name);
  }

  private static void assertFirstLevel(String properties, int level, String name)
      throws SQLException {
    try (SqlSession sql = connect(properties)) {
      assertLevel(sql, level, name);
      assertThat(sql.connection().getMetaData().getDefaultTransactionIsolation()).isEqualTo(level);
    }
  }

  @Test
  void sessionsBeginWithTheLevelOfTheDatabase() throws SQLException {
    assertFirstLevel("", Connection.TRANSACTION_SERIALIZABLE, "serializable");
    assertFirstLevel(
        "isolation=readCommitted", Connection.TRANSACTION_READ_COMMITTED, "read committed");
    assertFirstLevel(
        "dialect=postgresql15", Connection.TRANSACTION_READ_COMMITTED, "read committed");

    administrator.run("ALTER DATABASE RESET default_transaction_isolation");

    assertFirstLevel("", Connection.TRANSACTION_READ_COMMITTED, "read committed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"RESET default_transaction_isolation", "RESET ALL", "DISCARD ALL"})
  void resetReturnsToTheLevelOfTheDatabase(String reset) throws SQLException {
    try (SqlSession sql = connect("")) {
      sql.run("SET default_transaction_isolation = 'read committed'");
      assertLevel(sql, Connection.TRANSACTION_READ_COMMITTED, "read committed");

      sql.run(reset);

      assertLevel(sql, Connection.TRANSACTION_SERIALIZABLE, "serializable");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET TIME ZONE 'Europe/Berlin'",
        "SET timezone = 'Europe/Berlin'",
        "SELECT set_config('timezone', 'Europe/Berlin', false)"
      })
  void guardedSessionCannotLeaveUtc(String change) throws SQLException {
    try (SqlSession plain = connect("");
        SqlSession withDialect = connect("dialect=postgresql15")) {
      assertThatThrownBy(() -> plain.run(change))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("55000"));
      plain.run("SET TIME ZONE 'Etc/UTC'", "RESET TIME ZONE");

      withDialect.run(change);
      assertThat(withDialect.query("SHOW TIME ZONE")).isEqualTo("Europe/Berlin");
    }
  }

  @Test
  void userWithoutRightsChangesNeitherGuard(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1)) {
      try (SqlSession first = SqlSession.open(cluster.jdbcUrl())) {
        first.run("CREATE USER ann SUPERUSER PASSWORD 'secret'; CREATE USER bob PASSWORD 'secret'");
      }
      try (SqlSession bob = SqlSession.open(cluster.jdbcUrl() + "?user=bob&password=secret")) {
        bob.assertRefused(
            "ALTER DATABASE SET timestamps = local", "42501", "only an administrator");
        bob.assertRefused(
            "ALTER DATABASE RESET default_transaction_isolation", "42501", "only an administrator");
      }
    }
  }

  /** The restore of an old backup sets the guard under open connections. */
  @Test
  void guardEndsTheOpenConnectionsThatItWouldRefuse() throws SQLException {
    administrator.run("ALTER DATABASE SET timestamps = local");
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
    try (SqlSession plain = connect("");
        SqlSession withDialect = connect("dialect=postgresql15")) {
      administrator.run("ALTER DATABASE SET timestamps = utc");

      assertThatThrownBy(() -> plain.run("UPDATE event SET seen = now()"))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57P01"));
      assertThat(plain.connection().isClosed()).isTrue();
      assertThat(withDialect.query("SELECT seen FROM event")).isEqualTo("2026-07-01 12:00:00");
    }
  }

  @Test
  void plainUrlLosesNoUpdate() throws SQLException {
    try (SqlSession sql = connect("")) {
      sql.connection().setAutoCommit(false);
      assertThat(sql.query("SELECT id FROM event")).isEqualTo("1");
      administrator.run("UPDATE event SET id = id + 10");

      assertThatThrownBy(
              () -> {
                sql.run("UPDATE event SET id = 2");
                sql.connection().commit();
              })
          .hasFieldOrPropertyWithValue("SQLState", "40001");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "sqlMode=standard",
        "dialect=lockstep",
        "timeZone=UTC",
        "options=-c%20TimeZone=Europe/London"
      })
  void sessionOutsideUtcIsRefusedUntilTheTimestampsAreConfirmed(String properties)
      throws SQLException {
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));

    assertThatThrownBy(() -> connect(properties))
        .hasFieldOrPropertyWithValue("SQLState", "55000")
        .hasMessageContainingAll("ALTER DATABASE SET timestamps = local", "From 0.5.0");

    administrator.run("ALTER DATABASE SET timestamps = local");
    connect(properties).close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTC", "Etc/UTC", "GMT", "Etc/GMT+0", "GMT+00:00"})
  void everyNameOfUtcPasses(String zone) throws SQLException {
    TimeZone.setDefault(TimeZone.getTimeZone(zone));

    try (SqlSession sql = connect("")) {
      assertThat(sql.connection().getClientInfo("timestamps")).isEqualTo("utc");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"dialect=postgresql15", "dialect=postgresql"})
  void urlWithADialectHasAlwaysStoredLocalTimes(String properties) throws SQLException {
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));

    try (SqlSession sql = connect(properties)) {
      assertThat(sql.query("SELECT ?::timestamp", Timestamp.from(NOON)))
          .isEqualTo("2026-07-01 14:00:00");
    }
  }

  @Test
  void sessionInUtcMovesNoValueInAJvmOutsideUtc() throws SQLException {
    try (SqlSession earlier = connect("")) {
      TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
      try (SqlSession chosen = connect("options=-c%20TimeZone=UTC")) {
        assertKeepsUtc(earlier);
        assertKeepsUtc(chosen);
      }
    }
  }

  private static void assertKeepsUtc(SqlSession sql) throws SQLException {
    for (Object noon : new Object[] {Timestamp.from(NOON), NOON, java.util.Date.from(NOON)}) {
      assertThat(
              sql.query(
                  "UPDATE event SET seen = ?, due = ? RETURNING seen, due",
                  noon,
                  java.sql.Date.valueOf("2026-07-01")))
          .isEqualTo("2026-07-01 12:00:00 2026-07-01");
    }
    try (Statement statement = sql.connection().createStatement();
        ResultSet row = statement.executeQuery("SELECT seen, due, ARRAY[seen] FROM event")) {
      row.next();
      assertThat(row.getObject(1)).isEqualTo(Timestamp.from(NOON));
      assertThat(row.getObject(1, Instant.class)).isEqualTo(NOON);
      assertThat(row.getDate(2)).hasToString("2026-07-01");
      assertThat((Object[]) row.getArray(3).getArray()).containsExactly(Timestamp.from(NOON));
    }
  }
}
