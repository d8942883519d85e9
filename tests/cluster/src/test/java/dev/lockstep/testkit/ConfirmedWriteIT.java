package dev.lockstep.testkit;

import static dev.lockstep.testkit.VoidedWriteIT.outcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.confirm.VoteLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A write that is not plain takes effect only if a majority has the same result. */
@Tag("slow")
final class ConfirmedWriteIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** SQLite names the sixth column of the view at random. */
  private static final String DIFFERS =
      "INSERT INTO t SELECT max(name) FROM pragma_table_info('wide') WHERE cid = 5";

  private static final String AGREES = "INSERT INTO t SELECT name FROM pragma_table_info('t')";

  @TempDir private Path directory;
  private LocalCluster cluster;
  private String url;

  @BeforeEach
  void start() throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 3);
    url = cluster.jdbcUrl();
    cluster.awaitLeader(PATIENCE);
    assertThat(
            outcome(
                url,
                "CREATE TABLE t (v); CREATE VIEW wide AS SELECT * FROM t a, t b, t c, t d, t e, t"
                    + " f"))
        .isEqualTo("ok");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void differenceFailsForItsAuthorWithPresentAbsentAndNewMembers() throws Exception {
    assertThat(outcome(url, DIFFERS)).startsWith("58000");
    assertThat(outcome(url, AGREES)).isEqualTo("ok");
    cluster.kill("n3");
    assertThat(outcome(url, DIFFERS)).startsWith("58000");
    assertThat(outcome(url, AGREES)).isEqualTo("ok");
    cluster.start("n3");
    cluster.addNode();
    assertThat(outcome(url, AGREES)).isEqualTo("ok");

    assertThat(cluster.running()).allMatch(id -> number(id, "rebuild.count") == 0);
    assertRowsEverywhere(3);
  }

  @Test
  void transactionThatReadADifferenceIsNotAcknowledged() throws Exception {
    try (Connection connection = DriverManager.getConnection(url + SteadyWriters.PATIENT);
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      // A late leader lets the followers compare their failures first.
      cluster.tamper(cluster.awaitLeader(PATIENCE), this::afterTheFollowers);
      statement.execute("INSERT INTO t VALUES ('lost')");
      statement.execute("PRAGMA table_info(wide)");
      assertThatThrownBy(connection::commit)
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("58000"));
      cluster.running().forEach(id -> cluster.tamper(id, command -> command));

      statement.execute("INSERT INTO t VALUES ('kept')");
      connection.getMetaData().getColumns(null, null, "%", "%").close();
      connection.getMetaData().getTables(null, null, "%", null).close();
      connection.getMetaData().getPrimaryKeys(null, null, "wide").close();
      connection.getMetaData().getIndexInfo(null, null, "wide", false, false).close();
      connection.getMetaData().getImportedKeys(null, null, "wide").close();
      connection.getMetaData().getBestRowIdentifier(null, null, "wide", 0, true).close();
      connection.getMetaData().getColumnPrivileges(null, null, "wide", "%").close();
      connection.getMetaData().getPseudoColumns(null, null, "%", "%").close();
      connection.commit();
    }
    assertRowsEverywhere(1);
  }

  @Test
  void memberWithAnotherResultCommitsNothingAndIsRebuilt() throws Exception {
    assertThat(outcome(url, "INSERT INTO t VALUES ('a')")).isEqualTo("ok");
    await()
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(SQLException.class)
        .until(() -> rows("n3") == 1);
    String file = "jdbc:sqlite:" + cluster.stateFile("n3");
    cluster.stop("n3");
    try (Connection connection = DriverManager.getConnection(file);
        Statement statement = connection.createStatement()) {
      statement.execute("UPDATE t SET v = 'b'");
    }
    assertThat(outcome(url, "INSERT INTO t SELECT v FROM t, pragma_table_info('t')"))
        .isEqualTo("ok");
    cluster.start("n3");

    await().atMost(PATIENCE).until(() -> number("n3", "rebuild.count") == 1);
    assertRowsEverywhere(2);
  }

  @Test
  void memberCatchesUpAfterAllItsPeersWereReplaced() throws Exception {
    cluster.stop("n3");
    assertThat(outcome(url, AGREES)).isEqualTo("ok");
    cluster.addNode();
    cluster.addNode();
    for (String id : List.of("n1", "n2")) {
      // A removal is refused until the new members have their votes.
      await()
          .atMost(PATIENCE)
          .ignoreExceptionsInstanceOf(IOException.class)
          .untilAsserted(() -> cluster.removeNode(id));
      await()
          .atMost(PATIENCE)
          .until(() ->
              !Files.readString(cluster.databaseDirectory("n4").resolve("members")).contains(id));
      cluster.stop(id);
    }
    cluster.start("n3");

    assertRowsEverywhere(1);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void chosenResultThatNobodyComputesAgainIsVoided() throws Exception {
    List<String> ids = cluster.running();
    ids.forEach(cluster::stop);
    for (String id : ids) {
      new VoteLog(cluster.databaseDirectory(id).resolve("state"), () -> 0)
          .store(LongStream.range(1, 1_000).boxed().collect(Collectors.toMap(i -> i, i -> i)));
      cluster.start(id);
    }

    assertThat(outcome(url, AGREES)).startsWith("58000");
    assertThat(outcome(url, "INSERT INTO t VALUES (1)")).isEqualTo("ok");
    assertRowsEverywhere(1);
  }

  @Test
  void schemaChangeEndsOnlyATransactionThatIsNoLongerPlain() throws Exception {
    assertThat(
            outcome(
                url,
                "CREATE TABLE fed (id INTEGER PRIMARY KEY, v); CREATE FEED f ON fed KEEP 3 DAYS"))
        .isEqualTo("ok");
    try (Connection connection = DriverManager.getConnection(url + SteadyWriters.PATIENT);
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute("INSERT INTO fed VALUES (1, 1.5)");
      assertThat(outcome(url, "ANALYZE")).isEqualTo("ok");
      connection.commit();

      statement.execute("INSERT INTO fed VALUES (2, 1.5)");
      assertThat(outcome(url, "CREATE TRIGGER copy AFTER INSERT ON fed BEGIN " + DIFFERS + "; END"))
          .isEqualTo("ok");
      assertThatThrownBy(connection::commit)
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("40001"));
    }
    assertRowsEverywhere(0);
  }

  @Test
  void deferredViolationIsAnOrdinaryError() throws Exception {
    assertThat(
            outcome(
                url,
                "CREATE TABLE c (id PRIMARY KEY, p REFERENCES c DEFERRABLE INITIALLY DEFERRED)"))
        .isEqualTo("ok");

    assertThat(outcome(url, "INSERT INTO c SELECT 1, name FROM pragma_table_info('t')"))
        .startsWith("23503");
    assertRowsEverywhere(0);
  }

  @Test
  void concurrentWritesSurviveKilledAndIsolatedLeaders() throws Exception {
    AtomicBoolean running = new AtomicBoolean(true);
    AtomicInteger acknowledged = new AtomicInteger();
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<?>> writers = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        writers.add(threads.submit(() -> write(running, acknowledged)));
      }
      awaitMore(acknowledged);
      String killed = cluster.awaitLeader(PATIENCE);
      cluster.kill(killed);
      awaitMore(acknowledged);
      cluster.start(killed);
      awaitMore(acknowledged);
      String isolated = cluster.awaitLeader(PATIENCE);
      cluster.partition(isolated);
      awaitMore(acknowledged);
      cluster.heal(isolated);
      running.set(false);
      for (Future<?> writer : writers) {
        writer.get();
      }
    } finally {
      running.set(false);
      threads.shutdownNow();
    }
    assertRowsEverywhere(acknowledged.get());
  }

  private Command afterTheFollowers(Command command) {
    if (command instanceof TransactionCommand) {
      await()
          .dontCatchUncaughtExceptions()
          .atMost(PATIENCE)
          .until(() ->
              cluster.running().stream()
                  .anyMatch(id -> cluster.status(id).values().containsKey("void.indexes")));
    }
    return command;
  }

  private void write(AtomicBoolean running, AtomicInteger acknowledged) {
    while (running.get()) {
      assertThat(outcome(url, AGREES)).isEqualTo("ok");
      if (acknowledged.incrementAndGet() % 5 == 0) {
        assertThat(outcome(url, DIFFERS)).startsWith("58000");
      }
    }
  }

  private static void awaitMore(AtomicInteger acknowledged) {
    int before = acknowledged.get();
    await().atMost(PATIENCE).until(() -> acknowledged.get() > before + 30);
  }

  private void assertRowsEverywhere(int expected) throws Exception {
    for (String id : cluster.running()) {
      await().atMost(PATIENCE).ignoreExceptions().until(() -> rows(id) == expected);
    }
    await()
        .atMost(PATIENCE)
        .until(() ->
            cluster.running().stream().map(id -> cluster.status(id).digest()).distinct().count()
                == 1);
  }

  private int rows(String id) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection("jdbc:sqlite:file:" + cluster.stateFile(id) + "?mode=ro");
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT count(*) FROM t")) {
      return row.getInt(1);
    }
  }

  private long number(String id, String key) {
    return Long.parseLong(cluster.status(id).values().getOrDefault(key, "0"));
  }
}
