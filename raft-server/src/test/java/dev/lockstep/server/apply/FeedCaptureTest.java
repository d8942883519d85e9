package dev.lockstep.server.apply;

import static dev.lockstep.server.apply.TestReplica.DATABASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TrimFeed;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.function.RandomKey;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Feeds on a leader and a follower whose log the test delivers. */
final class FeedCaptureTest {
  @TempDir Path directory;
  private LeaderAndFollower cluster;
  private SessionId session;

  @BeforeEach
  void start() {
    cluster = new LeaderAndFollower(directory);
    session = cluster.openSession(1);
    cluster.apply(
        new RaiseFormat(DATABASE, FirstFormat.FEEDS, new RandomKey(new byte[RandomKey.BYTES])));
    run("CREATE TABLE t(id INTEGER PRIMARY KEY, v UNIQUE)", "CREATE TABLE other(v)");
    run("CREATE FEED f ON t KEEP 1 HOUR");
  }

  @AfterEach
  void stop() throws SQLException {
    try {
      cluster.assertEqual();
    } finally {
      cluster.close();
    }
  }

  private CommandResult run(String... sql) {
    CommandResult result = cluster.execute(session, sql);
    assertThat(result).isInstanceOf(CommandResult.Executed.class);
    return result;
  }

  private void assertRefused(String sqlState, String sql) throws SQLException {
    List<String> before = changes();
    assertThat(cluster.execute(session, sql))
        .isInstanceOfSatisfying(
            Failed.class, failed -> assertThat(failed.sqlState()).isEqualTo(sqlState));
    assertThat(changes()).isEqualTo(before);
  }

  private List<String> changes() throws SQLException {
    return cluster.follower.query(
        "SELECT concat_ws(' ', op, old_row ->> 'id', new_row ->> 'id') FROM f ORDER BY position");
  }

  private long end() throws SQLException {
    return Long.parseLong(cluster.leader.query("SELECT max(position) FROM f").get(0));
  }

  @Test
  void countersRangesAndDrawnKeysAreEqualWithAndWithoutAFeed() throws SQLException {
    List<Object> fed = observeWrites(2);
    run("DROP FEED f");
    assertThat(observeWrites(3)).isEqualTo(fed);
  }

  private List<Object> observeWrites(int sessionId) throws SQLException {
    SessionId own = cluster.openSession(sessionId);
    StatementAnalyzer analyzer = cluster.leader.parts.analyzer;
    List<Object> seen = new ArrayList<>();
    for (String sql :
        List.of(
            "INSERT INTO t(v) VALUES (1)",
            "INSERT INTO t(v) VALUES (2), (3)",
            "INSERT OR FAIL INTO t(v) VALUES (4), (1)",
            "REPLACE INTO t VALUES (1, 2)",
            "UPDATE t SET v = id * 100 + total_changes() RETURNING v",
            "DELETE FROM t")) {
      for (String each : List.of(sql, "SELECT changes(), total_changes(), last_insert_rowid()")) {
        seen.add(Arrays.toString(GeneratedLeader.encoded(cluster.execute(own, each))));
      }
      seen.add(analyzer.ranges(sql).reads(List.of()).toString());
      seen.add(analyzer.ranges(sql).coarseChanges(List.of()).toString());
      seen.add(analyzer.rowAccess(cluster.analyze(sql)).keyedInsert() != null);
    }
    return seen;
  }

  @Test
  void writersAndReadersOfAFeedDoNotWaitForEachOther() throws Exception {
    TestTransaction reader = cluster.begin(cluster.openSession(3));
    TestTransaction second = cluster.begin(cluster.openSession(2));
    TestTransaction first = cluster.begin(session);
    reader.step("SELECT count(*) FROM f");
    first.step("INSERT INTO t VALUES (1, 1)");
    second.step("INSERT INTO t VALUES (2, 2)");
    first.step("INSERT INTO t VALUES (3, 3)");
    second.commit();
    first.commit();
    cluster.deliverAll();

    assertThat(changes()).containsExactly("start", "insert 2", "insert 1", "insert 3");
    assertLost(reader);
  }

  private void assertLost(TestTransaction reader) {
    assertThatThrownBy(
            () -> {
              reader.step("INSERT INTO other VALUES (1)");
              reader.commit();
            })
        .isInstanceOf(TransactionLostException.class);
  }

  @Test
  void trimLeavesStartAtItsPositionAndInvalidatesReads() throws Exception {
    run("INSERT INTO t(v) VALUES (1), (2), (3)");
    long end = end();
    TestTransaction reader = cluster.begin(session);
    reader.step("SELECT count(*) FROM f");

    for (long position : List.of(end - 1, end - 2, end + 1)) {
      cluster.apply(new TrimFeed(DATABASE, "f", position));
    }
    cluster.apply(new TrimFeed(DATABASE, "dropped", end));

    assertThat(changes()).containsExactly("start", "insert 3");
    assertLost(reader);
    cluster.apply(new TrimFeed(DATABASE, "f", end));
    run("DELETE FROM t WHERE id = 1");
    assertThat(end()).isEqualTo(end + 1);
  }

  @Test
  void rollbackToSavepointRestoresTheTriggersOfADroppedFeed() throws Exception {
    TestTransaction transaction = cluster.begin(session);
    for (String sql :
        List.of(
            "SAVEPOINT s",
            "DROP FEED f",
            "REPLACE INTO t VALUES (1, 1), (2, 1)",
            "ROLLBACK TO s",
            "REPLACE INTO t VALUES (1, 1), (2, 1)")) {
      transaction.step(sql);
    }
    transaction.commit();
    cluster.deliverAll();

    assertThat(changes()).containsExactly("start", "insert 1", "delete 1", "insert 2");
  }

  @Test
  void replaceWithAUsersTriggerIsRefusedButAnUpsertIsNot() throws SQLException {
    run("CREATE TRIGGER audit AFTER INSERT ON t BEGIN INSERT INTO other VALUES (1); END");
    assertRefused("0AL01", "REPLACE INTO t VALUES (1, 1)");
    run("INSERT INTO t VALUES (1, 1), (1, 2) ON CONFLICT DO UPDATE SET v = replace(v, 1, 2)");
    assertThat(changes()).containsExactly("start", "insert 1", "update 1 1");
  }

  @Test
  void sequenceTriggerCannotReplaceRowsOfAFedTable() throws Exception {
    for (var part : cluster.leader.parts.analyzer.analyze("CREATE SEQUENCE s").statements()) {
      run(part.sql());
    }
    String trigger = "CREATE TRIGGER st AFTER UPDATE ON s BEGIN %s INTO t(v) VALUES (1); END";
    assertRefused("0AL01", trigger.formatted("REPLACE"));
    run(trigger.formatted("INSERT"), "INSERT INTO other VALUES (nextval('s'))");
    assertThat(changes()).containsExactly("start", "insert 1");

    run("DROP TRIGGER st", "ALTER FEED f ON other", trigger.formatted("REPLACE"));
    assertRefused("0AL01", "ALTER FEED f ON t");
  }

  @Test
  void cascadeThatReturnsToItsRowIsRefused() throws SQLException {
    run("CREATE TABLE n(id INTEGER PRIMARY KEY, p REFERENCES n ON UPDATE CASCADE)");
    run("ALTER FEED f ON n", "INSERT INTO n VALUES (1, 1), (2, NULL), (3, 2)");
    assertRefused("0AL01", "UPDATE OR IGNORE n SET id = 9 WHERE id = 1");
    run("UPDATE n SET id = 9 WHERE id = 2");
    assertThat(changes()).endsWith("update 3 3", "update 2 9");
  }

  /** The order of SQLite's TEMP triggers depends on their number and on memory addresses. */
  @Test
  void errorOfReturningWinsOverThatOfTheCaptureOnEveryReplica() throws SQLException {
    run("ALTER FEED f ON ALL TABLES");
    for (int i = 0; i < 20; i++) {
      String table = "n" + i;
      run(
          "CREATE TABLE %s(id INTEGER PRIMARY KEY, p REFERENCES %s ON UPDATE CASCADE)"
              .formatted(table, table));
      run("INSERT INTO " + table + " VALUES (1, 1)");
      String update = "UPDATE " + table + " SET id = 9 RETURNING ";

      assertThat(cluster.execute(session, update + "json('x' || id)"))
          .isInstanceOfSatisfying(
              Failed.class, failed -> assertThat(failed.message()).contains("malformed JSON"));
      run("INSERT INTO other VALUES (1)");
      assertRefused("0AL01", update + "id");
      assertThat(cluster.follower.query("SELECT id FROM " + table)).containsExactly("1");
    }
  }

  @Test
  void transactionContinuesWithoutAWriteThatTheCaptureRefuses() throws Exception {
    run("CREATE TABLE n(id INTEGER PRIMARY KEY, p REFERENCES n ON UPDATE CASCADE)");
    run("ALTER FEED f ON n", "INSERT INTO n VALUES (1, 1)");
    TestTransaction transaction = cluster.begin(session);

    assertThat(transaction.step("UPDATE n SET id = 9")).isInstanceOf(Failed.class);
    transaction.step("INSERT INTO n VALUES (2, 1)");
    transaction.commit();
    cluster.deliverAll();

    assertThat(changes()).endsWith("insert 1", "insert 2");
  }

  @Test
  @Tag("slow")
  void widestTableIsCapturedButNotAChangeAbove16MiB() throws SQLException {
    List<String> columns = IntStream.range(1, 2_000).mapToObj(i -> "c" + i).toList();
    run("CREATE TABLE wide(" + String.join(", ", columns) + ", id PRIMARY KEY)");
    run("CREATE TABLE child(id REFERENCES wide ON UPDATE CASCADE)", "ALTER FEED f ON wide");
    run("INSERT INTO wide(id) VALUES (7)", "UPDATE wide SET id = 8");
    assertThat(changes()).endsWith("insert 7", "update 7 8");

    assertRefused(
        "54000",
        "UPDATE OR IGNORE wide SET "
            + String.join(" = zeroblob(1e6), ", columns.subList(0, 10))
            + " = 1");
    run("DROP TABLE wide");
  }

  @Test
  void feedOfAllTablesSurvivesRepeatedRebuilds() throws Exception {
    run("ALTER FEED f ON ALL TABLES");
    rebuildWith("TEXT");
    rebuildWith("REAL");
    run("INSERT INTO t VALUES (1, 1)");
    assertThat(changes()).endsWith("insert 1");
  }

  @Test
  void tableJoinsAFeedWhenNoVirtualTableReservesItsName() throws SQLException {
    run("CREATE TABLE doc_content(id)", "ALTER FEED f ON ALL TABLES");
    run("create virtual table if not exists main.[Doc] using FTS5(id, content = doc_content)");
    assertThat(changes()).endsWith("schema", "truncate");
    run("DROP TABLE doc");
    cluster.follower.reopen();
    run("INSERT INTO doc_content VALUES (1)");
    assertThat(changes()).endsWith("truncate", "schema", "insert 1");
  }

  @Test
  void failedBatchLeavesNothingAndSparesItsNeighbours() throws SQLException {
    List<TestReplica.Waiter> batches = new ArrayList<>();
    for (long[] keys : new long[][] {{1, 2}, {3, 1}, {4, Long.MAX_VALUE}, {5, 6}}) {
      StatementCall call =
          new StatementCall(
              "INSERT INTO t(id) VALUES (?)",
              Arrays.stream(keys).mapToObj(key -> new Object[] {key}).toList());
      batches.add(
          cluster.propose(
              TestReplica.execute(
                  session,
                  cluster.nextSequence(session),
                  List.of(new StatementCommand(call, StatementCommand.Kind.CHANGE)))));
    }
    cluster.deliverAll();

    assertThat(batches)
        .map(batch -> batch.result() instanceof Failed failed ? failed.sqlState() : "ok")
        .containsExactly("ok", "23505", "2200H", "ok");
    assertThat(changes()).containsExactly("start", "insert 1", "insert 2", "insert 5", "insert 6");
    assertThat(cluster.leader.query("SELECT id FROM t ORDER BY id"))
        .containsExactly("1", "2", "5", "6");
  }

  @Test
  void transactionIdsFitFiftyThreeBitsFromFormatFourOn() throws SQLException {
    run("INSERT INTO t(id) VALUES (1)");
    cluster.apply(new RaiseFormat(DATABASE, 4));
    run("INSERT INTO t(id) VALUES (2)");
    cluster.follower.reopen();
    run("INSERT INTO t(id) VALUES (3)");

    assertThat(cluster.leader.query("SELECT tx >> 53 = 0 FROM f WHERE op = 'insert'"))
        .containsExactly("0", "1", "1");
  }

  @Test
  void feedStatementIsASyntaxErrorBeforeItsFormat() {
    try (TestReplica old = new TestReplica(directory.resolve("old"))) {
      old.applyOne(TestReplica.open(TestReplica.SESSION));
      CommandResult result =
          old.applyOne(TestReplica.execute(1, "CREATE FEED f ON ALL TABLES KEEP 1 DAY"));
      assertThat(((Failed) result).sqlState()).isEqualTo("42601");
    }
  }

  @Test
  void rebuildRepeatsRowsOnlyBeforeFormatFour() throws Exception {
    run("INSERT INTO t VALUES (1, 1)");
    rebuildWith("TEXT");
    assertThat(changes()).endsWith("truncate", "schema", "insert 1");
    cluster.apply(new RaiseFormat(DATABASE, FirstFormat.FEED_MIGRATIONS));
    rebuildWith("REAL");
    assertThat(changes()).endsWith("insert 1", "schema", "update 1 1");
  }

  @Test
  void olderFeedMarksCopiesOnceItIsAltered() throws Exception {
    run("INSERT INTO t VALUES (1, 1)");
    cluster.apply(new RaiseFormat(DATABASE, FirstFormat.FEED_MIGRATIONS));
    run("ALTER TABLE t RENAME TO u", "ALTER TABLE u RENAME TO t");
    run("ALTER FEED f KEEP 1 HOUR");
    run("ALTER TABLE t RENAME TO u", "ALTER TABLE u RENAME TO t", "INSERT INTO t VALUES (2, 2)");
    assertThat(cluster.follower.query("SELECT copied FROM f WHERE op = 'insert'"))
        .containsExactly("0", "0", "1", "0");
  }

  private void rebuildWith(String type) throws Exception {
    Analysis rebuild =
        cluster.leader.parts.analyzer.analyze("ALTER TABLE t ALTER COLUMN v TYPE " + type);
    List<StatementCommand> parts =
        rebuild.statements().stream()
            .map(part ->
                new StatementCommand(
                    new StatementCall(part.sql()), StatementCommand.Kind.DEFINITION))
            .toList();
    assertThat(cluster.apply(TestReplica.execute(session, cluster.nextSequence(session), parts)))
        .isInstanceOf(CommandResult.Executed.class);
  }
}
