package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.Command;
import dev.lockstep.testkit.LocalCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Results that are too large for one answer, in transactions that write. */
@Tag("slow")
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
        .until(() ->
            String.valueOf(Command.FORMAT_VERSION)
                .equals(statusOf(cluster.awaitLeader(PATIENCE), "format.agreed")));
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
    connection =
        DriverManager.getConnection(
            cluster.jdbcUrl() + "?isolation=serializable&autosave=always" + properties);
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
  void errorInARowThatIsNotFetchedYetIsNoConflict() throws SQLException {
    try (ResultSet rows =
        open(
            "SELECT "
                + COLUMNS
                + ", json(iif(id < "
                + ROWS
                + ", id::text, '{')) FROM t ORDER BY id")) {
      assertThat(rows.next()).isTrue();

      assertThatThrownBy(() -> update(CHANGE_LAST)).hasMessageContaining("malformed JSON");
    }
    assertThat(update(CHANGE_LAST)).isOne();
    connection.commit();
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
    connect("&transactionIdleTimeout=1s");
    update(CHANGE_LAST);
    ResultSet rows = open(LARGE);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> {
          for (int i = 0; i < 3; i++) {
            assertThat(rows.next()).isTrue();
          }
          return System.nanoTime() > end;
        });
    connection.commit();
  }

  @Test
  void eachOpenResultGoesOnWithItsOwnRowsAtTheNextLeaders() throws Exception {
    update("INSERT INTO other VALUES (0)");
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
    connect("&transactionResultSizeMax=15m");
    update(CHANGE_LAST);

    assertFails(() -> open(LARGE), "54000");
    connection.commit();
  }

  private static int snapshotsInUse() {
    return Integer.parseInt(statusOf(cluster.awaitLeader(PATIENCE), "readers.inUse"));
  }

  /** Opens the large result, and makes sure that it comes from a snapshot, not from a file. */
  private ResultSet stream(String sql) throws SQLException {
    ResultSet rows = open(sql);
    assertThat(snapshotsInUse()).isPositive();
    assertThat(openSpools()).isZero();
    return rows;
  }

  @Test
  void allStreamedResultsGoOnWhenTheirTransactionWrites() throws SQLException {
    assertThat(countOf("old")).isEqualTo(ROWS);
    ResultSet first = stream(LARGE);
    ResultSet second = stream(LARGE);
    ResultSet small = stream(LARGE + " LIMIT 100");
    readRest(stream(LARGE), 1, "old");
    stream(LARGE).close();
    read(first, 1, 1_005, "old");
    read(small, 1, 15, "old");
    assertThat(countOf("old")).isEqualTo(ROWS);
    asAnother("INSERT INTO other VALUES (1)");

    assertThat(update("UPDATE t SET word = 'later'")).isEqualTo(ROWS);
    await().atMost(PATIENCE).until(() -> snapshotsInUse() == 0);
    readRest(first, 1_006, "old");
    read(second, 1, 50, "old");
    second.close();
    read(small, 16, 100, "old");
    assertThat(small.next()).isFalse();
    awaitNoResults();
    connection.commit();

    assertThat(countOf("later")).isEqualTo(ROWS);
  }

  @Test
  void aLoopThatUpdatesWhatItReadsIsNotStreamedTheNextTime() throws SQLException {
    try (ResultSet rows = stream(LARGE)) {
      for (int id = 1; id <= ROWS; id++) {
        read(rows, id, id, "old");
        if (id % 100 == 1) {
          update("UPDATE t SET word = 'own' WHERE id = " + id);
        }
      }
    }
    connection.commit();
    assertThat(countOf("own")).isEqualTo(ROWS / 100);
    connection.commit();

    assertThat(open(LARGE).next()).isTrue();
    assertThat(snapshotsInUse()).isZero();
  }

  @Test
  void timeChanceErrorsAndSavepointsSurviveTheFirstWrite() throws SQLException {
    stream(LARGE.replace(" FROM", ", random(), strftime('%f', 'now') FROM")).close();
    assertFails(() -> open("SELECT json('{')"), "42000");
    assertFails(() -> open("SELECT * FROM missing"), "42P01");
    ResultSet failing = open("SELECT json(iif(id = 50, '{', '1')) FROM t ORDER BY id");
    assertFails(
        () -> {
          while (failing.next()) {
            assertThat(failing.getInt(1)).isEqualTo(1);
          }
        },
        "42000");
    open("SELECT random()").close();
    Savepoint savepoint = connection.setSavepoint();
    update("UPDATE t SET word = 'own' WHERE id = 1");
    connection.rollback(savepoint);
    open("SELECT * FROM t WHERE id = " + ROWS + " FOR UPDATE").close();
    update(CHANGE_LAST);
    connection.commit();

    assertThat(countOf("own")).isEqualTo(1);
  }

  @Test
  void rowsThatWereNotReceivedMayChangeBeforeTheFirstWrite() throws SQLException {
    ResultSet rows = stream(LARGE);
    read(rows, 1, 100, "old");
    asAnother("UPDATE t SET word = 'theirs' WHERE id = " + ROWS);
    update("INSERT INTO other VALUES (1)");
    readRest(rows, 101, "theirs");
    connection.commit();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE t SET word = 'theirs' WHERE id = 100",
        "INSERT INTO other VALUES (1)",
        "INSERT INTO t VALUES (5000, 'behind the end')",
        "CREATE TABLE late (n)"
      })
  void whatWasSeenMustNotChangeBeforeTheFirstWriteOrTheCommit(String change) throws SQLException {
    for (boolean beforeWrite : new boolean[] {true, false}) {
      asAnother("DROP TABLE IF EXISTS late");
      fillTable();
      try (ResultSet rows = stream(LARGE)) {
        read(rows, 1, 100, "old");
      }
      open("SELECT count(*) FROM other").close();
      read(open("SELECT " + COLUMNS + " FROM t WHERE id > 1900"), 1_901, ROWS, "old");
      assertFails(() -> open("SELECT * FROM late"), "42P01");
      if (beforeWrite) {
        asAnother(change);
        assertFails(() -> update(CHANGE_LAST), "40001");
        connection.rollback();
      } else {
        update(CHANGE_LAST);
        asAnother(change);
        assertFails(connection::commit, "40001");
      }
      assertThat(countOf("own")).isZero();
      connection.commit();
      awaitNoResults();
    }
  }

  @Test
  void aStreamedResultSurvivesLeadersBeforeAndAfterTheFirstWrite() throws Exception {
    assertThat(countOf("old")).isEqualTo(ROWS);
    ResultSet rows = stream(LARGE);
    read(rows, 1, 100, "old");
    loseLeader();
    read(rows, 101, 200, "old");
    open("SELECT random()").close();
    loseLeader();
    update(CHANGE_LAST);
    read(rows, 201, 300, "old");
    loseLeader();
    readRest(rows, 301, "old");
    connection.commit();

    assertThat(countOf("own")).isEqualTo(1);
  }

  @Test
  void aFirstWriteThatTimesOutLeavesTheTransactionAndItsResult() throws SQLException {
    ResultSet rows =
        stream(
            "WITH RECURSIVE n(id, word) AS (SELECT 1, 'old' UNION ALL SELECT id + 1, word FROM n)"
                + " SELECT "
                + COLUMNS
                + " FROM n WHERE id <= "
                + ROWS);
    read(rows, 1, 100, "old");
    try (Statement statement = connection.createStatement()) {
      statement.setQueryTimeout(1);
      assertFails(() -> statement.executeUpdate(CHANGE_LAST), "57014");
    }
    read(rows, 101, 200, "old");
    rows.close();
    update(CHANGE_LAST);
    connection.commit();

    assertThat(countOf("own")).isEqualTo(1);
  }

  @Test
  void withTheSizeOfOneAnswerAsTheLimitAStreamedResultForbidsWrites() throws SQLException {
    connect("&transactionResultSizeMax=15m");
    ResultSet rows = stream(LARGE);
    read(rows, 1, 100, "old");
    assertFails(() -> update(CHANGE_LAST), "25006");
    readRest(rows, 101, "old");
    connection.commit();

    assertThat(countOf("own")).isZero();
  }

  @Test
  void aStepWithALargeResultKeepsTheNumbersOfItsSequence() throws SQLException {
    asAnother("CREATE SEQUENCE ids; CREATE TABLE a (id, word); CREATE TABLE b (id, word)");
    String insert = " SELECT nextval('ids'), word FROM t RETURNING " + COLUMNS;
    ResultSet own = open("INSERT INTO a" + insert);
    try (Connection other = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = other.createStatement()) {
      other.setAutoCommit(false);
      read(statement.executeQuery("INSERT INTO b" + insert), ROWS + 1, 2 * ROWS, "old");
      other.commit();
    }
    readRest(own, 1, "old");
    connection.commit();

    try (ResultSet rows = open("SELECT max(id), (SELECT min(id) FROM b) FROM a")) {
      assertThat(rows.next()).isTrue();
      assertThat(rows.getInt(1)).isEqualTo(ROWS);
      assertThat(rows.getInt(2)).isEqualTo(ROWS + 1);
    }
  }
}
