package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction that has only read one snapshot ends without a round trip. */
@Tag("slow")
final class CertainCommitIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final Duration BEFORE_IDLE_LIMIT = Duration.ofSeconds(30);
  private static final String SERIALIZABLE = "?isolation=serializable";
  private static final String READ = "SELECT n FROM counter WHERE id = 1";
  private static final String WRITE = "UPDATE counter SET n = n + 1 WHERE id = 1 RETURNING n";

  private static LocalCluster cluster;
  private static Connection other;
  private EndWatchingProxy proxy;
  private Connection client;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
    cluster.awaitLeader(PATIENCE);
    other = DriverManager.getConnection(cluster.jdbcUrl());
    try (Statement statement = other.createStatement()) {
      statement.execute("CREATE TABLE counter (id INTEGER PRIMARY KEY, n INTEGER)");
      statement.execute("INSERT INTO counter VALUES (1, 0), (2, 0), (3, 0)");
    }
  }

  @AfterAll
  static void stop() throws SQLException {
    try {
      other.close();
    } finally {
      cluster.close();
    }
  }

  @BeforeEach
  void connect() throws IOException, SQLException {
    String url = cluster.jdbcUrl();
    int port = URI.create(url.substring("jdbc:".length())).getPort();
    proxy = new EndWatchingProxy(port);
    client =
        DriverManager.getConnection(
            url.replace(":" + port + "/", ":" + proxy.port() + "/")
                + SERIALIZABLE
                + "&autosave=always");
    client.setAutoCommit(false);
  }

  @AfterEach
  void disconnect() throws IOException, SQLException {
    client.close();
    proxy.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readerWaitsOnlyForItsQueries(boolean readOnly) throws SQLException {
    client.setReadOnly(readOnly);
    number(client, READ);
    number(client, "SELECT count(*) FROM counter");
    client.commit();
    long written = number(other, WRITE);

    assertThat(number(client, READ)).isEqualTo(written);
    client.rollback();

    assertThat(proxy.roundTrips()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {WRITE, READ + " FOR UPDATE"})
  void transactionThatWritesOrLocksWaitsForItsEnd(String sql) throws SQLException {
    number(client, READ);
    number(client, sql);
    number(client, "SELECT n FROM counter WHERE id = 2");
    client.rollback();

    assertThat(proxy.roundTrips()).isEqualTo(4);
  }

  @Test
  void writeBehindAnUnansweredEndIsCommitted() throws SQLException {
    long before = number(client, READ);
    client.commit();
    number(client, READ);
    number(client, WRITE);
    client.commit();

    assertThat(number(other, READ)).isEqualTo(before + 1);
  }

  @Test
  void readerOfTwoSnapshotsWaitsForItsValidation() throws SQLException {
    number(client, "SELECT n AS untouched FROM counter WHERE id = 2");
    long written = number(other, WRITE);
    assertThat(number(client, READ)).isEqualTo(written);
    client.commit();

    assertThat(proxy.roundTrips()).isEqualTo(3);
  }

  @Test
  void refusedStatementEndsTheCertainty() throws SQLException {
    number(client, READ);
    assertThatThrownBy(() -> number(client, "SELECT FROM WHERE")).isInstanceOf(SQLException.class);
    client.commit();

    assertThat(proxy.roundTrips()).isEqualTo(3);
  }

  @Test
  void cursorOutlivesTheCommit() throws SQLException {
    client.setReadOnly(true);
    client.setHoldability(ResultSet.HOLD_CURSORS_OVER_COMMIT);
    try (Statement statement = client.createStatement()) {
      statement.setFetchSize(1);
      ResultSet rows = statement.executeQuery("SELECT id FROM counter ORDER BY id");
      client.commit();

      for (int id = 1; id <= 3; id++) {
        assertThat(rows.next()).isTrue();
        assertThat(rows.getInt(1)).isEqualTo(id);
      }
    }
    assertThat(proxy.roundTrips()).isEqualTo(1);
  }

  @Test
  void endReleasesTheTransactionBeforeTheNextRequest() throws SQLException {
    awaitNoTransaction();
    number(client, READ);
    client.commit();
    assertThat(transactions(other)).isEqualTo(1);

    client.setAutoCommit(true);

    assertThat(transactions(client)).isZero();
  }

  @Test
  void lostConnectionReleasesTheTransactionAndDoesNotFailItsCommit() throws Exception {
    number(client, READ);
    proxy.close();
    awaitNoTransaction();
    number(other, WRITE);

    client.commit();
  }

  @Test
  void refusedEndStillReleasesTheTransaction(@TempDir Path directory) throws Exception {
    try (LocalCluster secured = LocalCluster.start(directory, 1)) {
      secured.awaitLeader(PATIENCE);
      String url = secured.jdbcUrl() + SERIALIZABLE;
      try (Connection plain = DriverManager.getConnection(url);
          Connection readOnly = DriverManager.getConnection(url);
          Connection first = DriverManager.getConnection(url);
          Statement statement = first.createStatement()) {
        readOnly.setReadOnly(true);
        for (Connection reader : List.of(plain, readOnly)) {
          reader.setAutoCommit(false);
          number(reader, "SELECT 1");
        }
        // From now on, the node refuses the readers' requests, because they have not logged in.
        statement.execute("CREATE USER admin SUPERUSER PASSWORD 'secret'");
        try (Connection admin = DriverManager.getConnection(url, "admin", "secret")) {
          assertThat(transactions(admin)).isEqualTo(2);

          plain.commit();
          readOnly.commit();

          await()
              .atMost(BEFORE_IDLE_LIMIT)
              .untilAsserted(() -> assertThat(transactions(admin)).isZero());
        }
      }
    }
  }

  private static void awaitNoTransaction() {
    await().atMost(PATIENCE).until(() -> transactions(other) == 0);
  }

  private static long transactions(Connection connection) throws SQLException {
    return number(connection, "SELECT count(*) FROM lockstep.transactions");
  }

  private static long number(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertThat(rows.next()).isTrue();
      return rows.getLong(1);
    }
  }
}
