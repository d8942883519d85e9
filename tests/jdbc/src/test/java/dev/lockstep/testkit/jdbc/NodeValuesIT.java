package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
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
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Queries in transactions whose answers may differ between nodes. Most are about SQLite's own
 * functions, so they run in its mode.
 */
@Tag("slow")
final class NodeValuesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String SYSTEM_JOIN =
      "SELECT balance, (SELECT count(*) FROM lockstep.locks) FROM account";
  private static final String RANKED = "SELECT rowid, rank FROM note('rent')";
  private static final String WRITE = "UPDATE account SET balance = 110";

  /** Queries whose first value is 100. */
  static final List<String> WITH_ROWS =
      List.of(
          SYSTEM_JOIN,
          "SELECT rowid, cot(rank) FROM note('rent')",
          "SELECT balance, cot(balance) FROM account",
          "SELECT balance, page_count FROM account, pragma_page_count");

  @TempDir static Path directory;
  private static LocalCluster cluster;
  private Connection connection;

  @BeforeAll
  static void startNodes() throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 3);
    asAnother(
        "CREATE TABLE account (id INTEGER PRIMARY KEY, balance INT);"
            + "INSERT INTO account VALUES (1, 100);"
            + "CREATE VIRTUAL TABLE note USING fts5(body);"
            + "INSERT INTO note(rowid, body) VALUES (100, 'rent is due')");
  }

  @AfterAll
  static void stopNodes() {
    cluster.close();
  }

  @BeforeEach
  void begin() throws SQLException {
    asAnother("UPDATE account SET balance = 100");
    connection = DriverManager.getConnection(cluster.jdbcUrl());
    connection.setAutoCommit(false);
  }

  @AfterEach
  void disconnect() throws SQLException {
    connection.close();
  }

  @ParameterizedTest
  @FieldSource("WITH_ROWS")
  void afterSuchAQueryTheTransactionOnlyReads(String query) throws SQLException {
    assertThat(first(query)).isEqualTo(100);
    asAnother("UPDATE account SET balance = balance - 70");

    assertRefused(WRITE, "can only run plain queries");
    assertRefused("SELECT balance FROM account FOR UPDATE", "can only run plain queries");
    assertThat(first("SELECT count(*) FROM sqlite_master WHERE rootpage = -1")).isEqualTo(0);
    assertThat(first("SELECT balance FROM account")).isEqualTo(100);
    connection.rollback();

    assertThat(first("UPDATE account SET balance = balance + 10 RETURNING balance")).isEqualTo(40);
    connection.commit();
  }

  @ParameterizedTest
  @FieldSource("WITH_ROWS")
  void suchAQueryIsRefusedAfterAWriteAndWithALock(String query) throws SQLException {
    assertRefused(query + " FOR UPDATE", "FOR UPDATE cannot be used");
    first(WRITE);
    assertRefused(query, "has only run plain queries");
    connection.commit();

    assertThat(first("SELECT balance FROM account")).isEqualTo(110);
  }

  @Test
  void aTransactionThatHasReadARankCommits() throws SQLException {
    first("SELECT balance FROM account");
    assertThat(first(RANKED)).isEqualTo(100);
    connection.commit();
  }

  @Test
  void aRankedSearchMayLockRowsAndWrite() throws SQLException {
    assertThat(
            first("SELECT balance FROM account, note('rent') ORDER BY rank FOR UPDATE OF account"))
        .isEqualTo(100);
    first(WRITE);
    connection.commit();

    assertThat(first("SELECT balance FROM account")).isEqualTo(110);
  }

  @Test
  void nodeValuesWithoutRowsAreAnsweredBetweenWrites() throws SQLException {
    first(WRITE);
    assertThat(first("SELECT proper('ada')")).isEqualTo("Ada");
    assertThat(first("SELECT round(cot(1), 3)")).isEqualTo(0.642);
    assertThat(first("SELECT count(*) FROM lockstep.locks")).isEqualTo(0);
    first("UPDATE account SET balance = balance + 1");
    connection.commit();

    assertThat(first("SELECT balance FROM account")).isEqualTo(111);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqlite_version", "sqlite_source_id", "fts5_source_id"})
  void versionIsAnsweredInTransactionsButNeverStored(String name) throws SQLException {
    String query = "SELECT " + name + "()";
    asAnother(
        """
        CREATE VIEW view_NAME AS SELECT NAME() AS v;
        CREATE TABLE default_NAME (n, v DEFAULT (NAME()));
        CREATE TABLE trigger_NAME (n);
        CREATE TRIGGER copy_NAME AFTER INSERT ON trigger_NAME
          BEGIN UPDATE account SET balance = NAME(); END
        """
            .replace("NAME", name));

    Object version = first(query);
    first(WRITE);
    assertThat(first(query)).isNotNull().isEqualTo(version);
    for (String write :
        List.of(
            "UPDATE account SET balance = NAME()",
            "UPDATE account SET balance = (SELECT v FROM view_NAME)",
            "INSERT INTO default_NAME (n) VALUES (1)",
            "INSERT INTO trigger_NAME VALUES (1)")) {
      assertRefused(write.replace("NAME", name), name + "() differs between nodes");
    }
    first("UPDATE account SET balance = balance + 1");
    connection.commit();

    assertThat(first("SELECT balance FROM account")).isEqualTo(111);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT balance FROM account", SYSTEM_JOIN})
  void joinWithASystemTableReadsTheSnapshot(String firstQuery) throws SQLException {
    assertThat(first(firstQuery)).isEqualTo(100);
    asAnother(WRITE);
    assertThat(first(SYSTEM_JOIN)).isEqualTo(100);
    assertThat(first("SELECT balance FROM account")).isEqualTo(100);
    connection.commit();
    assertThat(first(SYSTEM_JOIN)).isEqualTo(110);
  }

  @Test
  void namesDoNotFindSystemTablesAfterAJoin() throws SQLException {
    first(SYSTEM_JOIN);
    asAnother("CREATE TABLE connections(a)");
    try {
      for (String tables : List.of("users", "connections", "connections, lockstep.databases")) {
        assertThatThrownBy(() -> first("SELECT count(*) FROM " + tables))
            .hasFieldOrPropertyWithValue("SQLState", "42P01");
      }
      connection.commit();
    } finally {
      asAnother("DROP TABLE connections");
    }
  }

  @Test
  void viewNewerThanTheSnapshotIsNotTakenForASystemTable() throws SQLException {
    String join = "SELECT (SELECT count(*) FROM users) FROM lockstep.databases";
    first(SYSTEM_JOIN);
    asAnother("CREATE VIEW users AS SELECT * FROM account LIMIT 1");
    try {
      assertThatThrownBy(() -> first(join)).hasFieldOrPropertyWithValue("SQLState", "42P01");
      connection.rollback();
      assertThat(first(join)).isEqualTo(1);
      connection.rollback();
    } finally {
      asAnother("DROP VIEW users");
    }
  }

  @Test
  void brokenViewDoesNotFailAQueryThatOnlyMentionsItsName() throws SQLException {
    asAnother("CREATE TABLE former(a)");
    asAnother("CREATE VIEW users AS SELECT a FROM former");
    try {
      asAnother("DROP TABLE former");
      assertThat(first("SELECT count(*) AS users FROM lockstep.databases")).isEqualTo(1);
    } finally {
      connection.rollback();
      asAnother("DROP VIEW users");
    }
  }

  @Test
  void snapshotOfAJoinOutlastsAQueryOfADroppedTable() throws SQLException {
    asAnother("CREATE TABLE gone(a)");
    first(SYSTEM_JOIN);
    asAnother("DROP TABLE gone;" + WRITE);
    assertThatThrownBy(() -> first("SELECT * FROM gone"))
        .hasFieldOrPropertyWithValue("SQLState", "42P01");
    assertThat(first("SELECT balance FROM account")).isEqualTo(100);
    assertThatThrownBy(connection::commit).hasFieldOrPropertyWithValue("SQLState", "40001");
  }

  @Test
  void joinedSystemTableStaysCurrent() throws SQLException {
    String writers =
        "SELECT count(*) FROM account, lockstep.transactions WHERE mode = 'optimistic'";
    assertThat(first(writers)).isEqualTo(0);
    try (Connection other =
        DriverManager.getConnection(cluster.jdbcUrl() + "?transactionMode=optimistic")) {
      other.setAutoCommit(false);
      first(other, WRITE);
      assertThat(first(writers)).isEqualTo(1);
      assertThat(first(writers)).isEqualTo(1);
    }
  }

  @Test
  void theNextLeaderRefusesTheWriteToo() throws Exception {
    first(SYSTEM_JOIN);
    try (Connection other = DriverManager.getConnection(cluster.jdbcUrl())) {
      other.setAutoCommit(false);
      first(other, "SELECT balance, cot(balance) FROM account");
      String leader = cluster.awaitLeader(PATIENCE);
      cluster.kill(leader);
      cluster.awaitLeader(PATIENCE);
      cluster.start(leader);

      assertRefused(WRITE, "can only run plain queries");
      assertThatThrownBy(() -> first(other, WRITE))
          .hasFieldOrPropertyWithValue("SQLState", "0AL01");
      other.commit();
    }
    connection.commit();
  }

  @Test
  void theWriteIsRefusedWhereTheDriverStreamsALargeResult() throws SQLException {
    String large = "SELECT 1, zeroblob(6000000) FROM (VALUES (1), (2), (3))";
    first(SYSTEM_JOIN);
    assertThat(first(large)).isEqualTo(1);
    assertRefused(WRITE, "can only run plain queries");
    connection.rollback();

    try (Connection other = DriverManager.getConnection(cluster.jdbcUrl())) {
      other.setAutoCommit(false);
      first(other, large);
      first(other, SYSTEM_JOIN);
      assertThatThrownBy(() -> first(other, WRITE))
          .hasFieldOrPropertyWithValue("SQLState", "0AL01");
    }
  }

  private void assertRefused(String sql, String reason) {
    assertThatThrownBy(() -> first(sql))
        .hasFieldOrPropertyWithValue("SQLState", "0AL01")
        .hasMessageContaining(reason);
  }

  private Object first(String sql) throws SQLException {
    return first(connection, sql);
  }

  /** The first value of the result, or null if the statement has no result. */
  private static Object first(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (!statement.execute(sql)) {
        return null;
      }
      ResultSet rows = statement.getResultSet();
      assertThat(rows.next()).isTrue();
      Object value = rows.getObject(1);
      return value instanceof Long whole ? (Object) whole.intValue() : value;
    }
  }

  private static void asAnother(String sql) throws SQLException {
    try (Connection other = DriverManager.getConnection(cluster.jdbcUrl())) {
      first(other, sql);
    }
  }
}
