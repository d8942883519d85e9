package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.LocalCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Results that are too large for one answer, in transactions that write. */
final class LargeResultsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int ROWS = 2_000;

  /** With these columns the rows of the table take 20 MB. */
  private static final String COLUMNS = "id, word, printf('%010000d', id)";

  private static final String LARGE = "SELECT " + COLUMNS + " FROM t ORDER BY id";
  private static final String CHANGE_LAST = "UPDATE t SET word = 'own' WHERE id = " + ROWS;

  @TempDir static Path directory;
  private static LocalCluster cluster;
  private Connection connection;

  @BeforeAll
  static void startNodes() throws Exception {
    cluster = LocalCluster.start(directory, 3);
    await()
        .atMost(PATIENCE)
        .until(() -> "2".equals(statusOf(cluster.awaitLeader(PATIENCE), "format.agreed")));
  }

  @AfterAll
  static void stopNodes() {
    cluster.close();
  }

  @BeforeEach
  void fillTable() throws SQLException {
    asAnother(
        "CREATE TABLE IF NOT EXISTS t (id INTEGER PRIMARY KEY, word TEXT);"
            + "CREATE TABLE IF NOT EXISTS other (n); DELETE FROM t; DELETE FROM other;"
            + "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < "
            + ROWS
            + ") INSERT INTO t SELECT i, 'old' FROM n");
    connect("");
  }

  private void connect(String properties) throws SQLException {
    if (connection != null) {
      connection.close();
    }
    connection = DriverManager.getConnection(cluster.jdbcUrl() + properties);
    connection.setAutoCommit(false);
  }

  @AfterEach
  void everythingIsGivenBack() throws SQLException {
    connection.close();
    awaitNoResults();
  }

  private static void awaitNoResults() {
    for (String id : cluster.running()) {
      await().atMost(PATIENCE).until(() -> statusOf(id, "cursors").equals("0"));
    }
    await().atMost(PATIENCE).until(() -> openSpools() == 0);
  }

  /** Always 0 where the system does not list the open files of a process. */
  private static int openSpools() {
    int count = 0;
    for (File file :
        Objects.requireNonNullElse(new File("/proc/self/fd").listFiles(), new File[0])) {
      try {
        count += Files.readSymbolicLink(file.toPath()).toString().contains("/rows-") ? 1 : 0;
      } catch (IOException e) {
        // It was closed meanwhile.
      }
    }
    return count;
  }

  private static String statusOf(String id, String name) {
    return cluster.status(id).values().get(name);
  }

  private static void asAnother(String sql) throws SQLException {
    try (Connection other = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = other.createStatement()) {
      statement.execute(sql);
    }
  }

  private int update(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    }
  }

  private ResultSet open(String sql) throws SQLException {
    Statement statement = connection.createStatement();
    statement.closeOnCompletion();
    statement.setFetchSize(10);
    return statement.executeQuery(sql);
  }

  private long countOf(String word) throws SQLException {
    try (ResultSet rows = open("SELECT count(*) FROM t WHERE word = '" + word + "'")) {
      rows.next();
      return rows.getLong(1);
    }
  }

  private static void read(ResultSet rows, int from, int to, String word) throws SQLException {
    for (int id = from; id <= to; id++) {
      assertThat(rows.next()).isTrue();
      assertThat(rows.getInt(1)).isEqualTo(id);
      assertThat(rows.getString(2)).isEqualTo(word);
      assertThat(rows.getString(3)).hasSize(10_000).endsWith("0" + id);
    }
  }

  private static void readRest(ResultSet rows, int from, String lastWord) throws SQLException {
    read(rows, from, ROWS - 1, "old");
    read(rows, ROWS, ROWS, lastWord);
    assertThat(rows.next()).isFalse();
  }

  private static void assertFails(ThrowingCallable call, String sqlState) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(sqlState));
  }

  private static void loseLeader() throws Exception {
    String leader = cluster.awaitLeader(PATIENCE);
    cluster.kill(leader);
    cluster.awaitLeader(PATIENCE);
    cluster.start(leader);
  }

  @Test
  void aResultShowsTheWritesBeforeItAndNoneAfterIt() throws SQLException {
    update(CHANGE_LAST);
    ResultSet rows = open(LARGE);
    read(rows, 1, 100, "old");
    assertThat(update("UPDATE t SET word = 'later'")).isEqualTo(ROWS);
    readRest(rows, 101, "own");
    awaitNoResults();
    connection.commit();

    assertThat(countOf("later")).isEqualTo(ROWS);
  }

  @Test
  void aTransactionThatBeginsWithOneCanWrite() throws SQLException {
    ResultSet rows = open(LARGE);
    read(rows, 1, 100, "old");
    update(CHANGE_LAST);
    asAnother("INSERT INTO other VALUES (1)");
    update("UPDATE t SET word = 'own' WHERE id = 1");
    readRest(rows, 101, "old");
    connection.commit();

    assertThat(countOf("own")).isEqualTo(2);
  }

  @Test
  void aTransactionThatOnlyReadsKeepsItsStateWhileOthersWrite() throws SQLException {
    assertThat(countOf("old")).isEqualTo(ROWS);
    ResultSet rows = open(LARGE);
    asAnother("UPDATE t SET word = 'theirs'");
    readRest(rows, 1, "old");
    assertThat(countOf("old")).isEqualTo(ROWS);
    connection.commit();
  }

  @Test
  void theCommitComparesRowsBehindTheFirstBatch() throws SQLException {
    update("INSERT INTO other VALUES (1)");
    readRest(open(LARGE), 1, "old");
    asAnother("UPDATE t SET word = 'new' WHERE id = " + ROWS);

    assertFails(connection::commit, "40001");
  }

  @Test
  void replicasAcceptTheCommitAfterAWriteThatChangesNoneOfItsRows() throws SQLException {
    update(CHANGE_LAST);
    readRest(open(LARGE.replace(" FROM", ", random() FROM")), 1, "own");
    asAnother("UPDATE t SET word = 'old' WHERE id = 1");
    connection.commit();

    assertThat(countOf("own")).isEqualTo(1);
  }

  @Test
  void aWriteReturnsAnyNumberOfRowsAndIsDoneOnce() throws SQLException {
    read(open("UPDATE t SET word = word || '!' RETURNING " + COLUMNS), 1, ROWS, "old!");
    connection.commit();

    assertThat(countOf("old!")).isEqualTo(ROWS);
  }

  @Test
  void oneRowMayHaveTheLargestValue() throws SQLException {
    update(CHANGE_LAST);
    try (ResultSet rows = open("SELECT zeroblob((32 << 20) - 100)")) {
      assertThat(rows.next()).isTrue();
      assertThat(rows.getBytes(1).length).isEqualTo((32 << 20) - 100);
      assertThat(rows.next()).isFalse();
    }
    assertFails(() -> open("SELECT zeroblob(20 << 20), zeroblob(20 << 20)"), "54000");
    connection.commit();

    assertThat(countOf("own")).isEqualTo(1);
  }

  @Test
  void aResultOutlivesACommitButNoRollback() throws SQLException {
    update(CHANGE_LAST);
    ResultSet committed = open(LARGE);
    connection.commit();
    update("INSERT INTO other VALUES (1)");
    ResultSet rolledBack = open(LARGE);
    connection.rollback();

    assertFails(() -> readRest(rolledBack, 1, "own"), "24000");
    readRest(committed, 1, "own");
    awaitNoResults();
  }

  @Test
  void closingTheResultOrLosingTheClientGivesTheFileBack() throws SQLException {
    update(CHANGE_LAST);
    open(LARGE).close();
    awaitNoResults();
    assertThat(open(LARGE).next()).isTrue();
    connection.abort(Runnable::run);
    awaitNoResults();
  }

  @Test
  void aStatementThatFailsOrTimesOutLateLeavesNothingButItsTransaction() throws SQLException {
    update(CHANGE_LAST);
    assertFails(
        () -> open(LARGE.replace(" FROM", ", json(iif(id = " + ROWS + ", '{', '1')) FROM")),
        "42000");
    try (Statement statement = connection.createStatement()) {
      statement.setQueryTimeout(2);
      String endless =
          "WITH RECURSIVE n(id, word) AS (SELECT 1, '' UNION ALL SELECT id + 1, '' FROM n) SELECT "
              + COLUMNS
              + " FROM n WHERE id <= "
              + ROWS;
      assertFails(() -> statement.executeQuery(endless), "57014");
    }
    awaitNoResults();
    asAnother("INSERT INTO other VALUES (1)");
    connection.commit();

    assertThat(countOf("own")).isEqualTo(1);
  }

  @Test
  void aTransactionIsNotIdleWhileItsResultIsRead() throws SQLException {
    connect("?transactionIdleTimeout=1s");
    update(CHANGE_LAST);
    ResultSet rows = open(LARGE);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> rows.next() && rows.next() && rows.next() && System.nanoTime() > end);
    connection.commit();
  }

  @Test
  void eachOpenResultGoesOnWithItsOwnRowsAtTheNextLeaders() throws Exception {
    ResultSet before = open(LARGE);
    update(CHANGE_LAST);
    open(LARGE).close();
    ResultSet after = open(LARGE);
    read(before, 1, 100, "old");
    read(after, 1, 100, "old");
    update("UPDATE t SET word = 'later'");

    loseLeader();
    read(after, 101, 200, "old");
    assertThat(statusOf(cluster.awaitLeader(PATIENCE), "cursors")).isEqualTo("2");
    loseLeader();
    update("INSERT INTO other VALUES (1)");
    readRest(after, 201, "own");
    readRest(before, 101, "old");
    connection.commit();

    assertThat(countOf("later")).isEqualTo(ROWS);
  }

  @Test
  void aResultThatHasChangedAtTheNextLeaderLosesItsTransaction() throws Exception {
    update("INSERT INTO other VALUES (1)");
    ResultSet rows = open(LARGE);
    loseLeader();
    asAnother("UPDATE t SET word = 'new' WHERE id = " + ROWS);

    assertFails(() -> readRest(rows, 1, "old"), "40001");
    awaitNoResults();
  }

  @Test
  void aResultThatIsLostAfterItsCommitIsNotRunAgain() throws Exception {
    ResultSet rows = open("UPDATE t SET word = word || '!' RETURNING " + COLUMNS);
    connection.commit();
    loseLeader();

    assertFails(() -> read(rows, 1, ROWS, "old!"), "24000");
    assertThat(countOf("old!")).isEqualTo(ROWS);
  }

  @Test
  void aClientThatSetsTheSizeOfOneAnswerAsItsLimitGetsNoCursor() throws SQLException {
    connect("?transactionResultSizeMax=15m");
    update(CHANGE_LAST);

    assertFails(() -> open(LARGE), "54000");
    connection.commit();
  }
}
