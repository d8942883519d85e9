package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.command.BuildIndex;
import dev.lockstep.server.command.BuildIndex.Step;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.index.BuildProgress;
import dev.lockstep.sql.runtime.index.BuildProgress.Phase;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How other entries and transactions affect an index build, and how it affects them. */
final class IndexStepsTest {
  private static final String INDEX = "CREATE INDEX by_n ON item (n)";

  @TempDir Path directory;
  private TestReplica node;
  private long sequence;

  @BeforeEach
  void createTables() {
    node = new TestReplica(directory);
    node.replica.leadershipGained(1);
    node.apply(
        TestReplica.open(TestReplica.SESSION),
        new RaiseFormat(
            TestReplica.DATABASE,
            FirstFormat.INDEX_BUILDS,
            new RandomKey(new byte[RandomKey.BYTES])));
    succeed(
        "CREATE TABLE shelf (id INTEGER PRIMARY KEY)",
        "CREATE TABLE item (code UNIQUE, n, shelf REFERENCES shelf ON DELETE CASCADE)",
        "INSERT INTO shelf VALUES (1), (2)",
        "INSERT INTO item VALUES ('a', 1, 1), ('b', 2, 1), ('c', 3, 2), ('d', 4, NULL)");
  }

  @AfterEach
  void close() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM item",
        "DROP TABLE shelf",
        "UPDATE item SET rowid = rowid + 10",
        "REPLACE INTO item VALUES ('a', 9, 1)",
        "UPDATE OR FAIL item SET n = n + 5, code = iif(n = 3, 'a', code)",
        "DELETE FROM item WHERE n = 1; VACUUM",
        "REINDEX; ANALYZE; UPDATE item SET n = -n",
        "ALTER TABLE item RENAME TO old; UPDATE old SET n = -n; ALTER TABLE old RENAME TO item",
        "ALTER TABLE shelf RENAME TO rack; DELETE FROM rack",
        "CREATE TRIGGER t AFTER DELETE ON shelf BEGIN REPLACE INTO item VALUES ('d', 9, NULL); END"
            + "; DELETE FROM shelf"
      })
  void theIndexHasWhatChangedAfterTheCopy(String script) throws SQLException {
    copyAllRows();
    for (String sql : script.split("; (?!END)", -1)) {
      write(sql);
    }

    succeed(INDEX);

    assertThat(node.query("PRAGMA integrity_check")).containsExactly("ok");
  }

  @Test
  void aTransactionWithDefinitionsMayWriteTheTable() throws Exception {
    long build = copyAllRows();
    ActiveTransaction transaction =
        node.registry().begin(LogGenerator.start(TestReplica.SESSION, 1_000, 1));
    try {
      LeaderParts.step(transaction, List.of(TestReplica.statement("CREATE TABLE note (text)")));
      transaction.beginRequest();

      assertThat(writes(transaction, "UPDATE item SET n = 7")).isTrue();
      assertThat(writes(transaction, "DELETE FROM shelf")).isTrue();
      assertThatThrownBy(
              () -> writes(transaction, "DELETE FROM 'sqlite_lockstep_queue_" + build + "'"))
          .isInstanceOf(StatementException.class)
          .hasMessageContaining("reserved");
    } finally {
      transaction.endRequest();
      transaction.rollback();
    }
  }

  /** A VACUUM that fails on one node may be voided, and then other nodes never run it. */
  @Test
  void aFailedVacuumLeavesTheBuildAlone() {
    long build = copyAllRows();

    assertThat(write("VACUUM missing")).isInstanceOf(CommandResult.Failed.class);

    assertThat(take(Step.ADVANCE, build, "").phase()).isEqualTo(Phase.READY);
  }

  @Test
  void aRestartDoesNotChangeWhatReplaceDoesBesideAFeed() {
    succeed(
        "CREATE TABLE sale (id INTEGER PRIMARY KEY)",
        "CREATE FEED sales ON sale KEEP 1 DAY",
        "CREATE TRIGGER t AFTER INSERT ON item BEGIN DELETE FROM sale; END");
    String replace = "REPLACE INTO item VALUES ('a', 9, 1)";
    succeed(replace);
    copyAllRows();

    Class<?> beforeRestart = write(replace).getClass();
    node.reopen();

    assertThat(write(replace)).isInstanceOf(beforeRestart);
  }

  @Test
  void aFeedRecordsTheIndexWithTheTimeOfItsStatement() throws SQLException {
    succeed("CREATE FEED items ON item KEEP 1 DAY");
    copyAllRows();

    succeed(INDEX);

    assertThat(node.query("SELECT op || ' ' || time FROM sqlite_lockstep_feed_items"))
        .endsWith("schema 1970-01-01 00:00:01.%03d".formatted(sequence));
  }

  private boolean writes(ActiveTransaction transaction, String sql) throws Exception {
    return transaction
        .schema()
        .analyze(node.parts.analyzer, List.of(sql))
        .get(0)
        .statements()
        .get(0)
        .writes();
  }

  /** Returns the id of the build. */
  private long copyAllRows() {
    long build = take(Step.START, 0, INDEX).build();
    take(Step.ADVANCE, build, "");
    assertThat(take(Step.ADVANCE, build, "").phase()).isEqualTo(Phase.READY);
    return build;
  }

  private BuildProgress take(Step step, long build, String statement) {
    CommandResult result =
        node.applyOne(new BuildIndex(TestReplica.DATABASE, step, build, 100, statement));
    return BuildProgress.ofNumbers(
        ((CommandResult.Executed) result).results().get(0).updateCounts());
  }

  private void succeed(String... statements) {
    for (String sql : statements) {
      assertThat(write(sql)).as(sql).isInstanceOf(CommandResult.Executed.class);
    }
  }

  private CommandResult write(String sql) {
    return node.applyOne(TestReplica.execute(++sequence, sql));
  }
}
