package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.TestReplica.Waiter;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.CommandResult.OverBudget;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From format 3 on, no count of SQLite's operations decides what becomes of an entry. */
final class UncountedFormatTest {
  /** Takes several times the budget of format 2. */
  private static final String LONG =
      "INSERT INTO t SELECT max(x) FROM (WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL SELECT x + 1"
          + " FROM i LIMIT 400000) SELECT x FROM i)";

  private static final String TRIGGER =
      "CREATE TRIGGER copy AFTER INSERT ON t BEGIN INSERT INTO copied VALUES (new.v); END";

  @TempDir private Path directory;
  private LeaderAndFollower cluster;
  private SessionId alice;
  private SessionId bob;

  @BeforeEach
  void open() {
    cluster = new LeaderAndFollower(directory);
    cluster.apply(new RaiseFormat(TestReplica.DATABASE, 2));
    alice = cluster.openSession(1);
    bob = cluster.openSession(2);
    cluster.execute(alice, "CREATE TABLE t(v INTEGER)", "CREATE TABLE copied(v INTEGER)");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void raiseFormat() {
    cluster.apply(new RaiseFormat(TestReplica.DATABASE, 3));
  }

  private int triggerDigest() {
    return cluster.leader.replica.access().schema().triggerDigest();
  }

  @Test
  void budgetEndsAtTheEntryThatRaisesTheFormat() throws Exception {
    Waiter before = cluster.propose(TestReplica.execute(alice, cluster.nextSequence(alice), LONG));
    cluster.propose(new RaiseFormat(TestReplica.DATABASE, 3));
    Waiter after = cluster.propose(TestReplica.execute(alice, cluster.nextSequence(alice), LONG));

    cluster.deliverAll();

    assertThat(before.result()).isInstanceOf(OverBudget.class);
    assertThat(after.result()).isInstanceOf(Executed.class);
    cluster.assertEqual();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqlite_version()", "sqlite_source_id()", "fts5_source_id()"})
  void versionOfSqliteIsStoredOnlyBeforeTheEntryThatRaisesTheFormat(String call) throws Exception {
    cluster.execute(alice, "CREATE TABLE generated(a, b AS (fts5_source_id()))");
    String insert = "INSERT INTO t VALUES (" + call + ")";
    Waiter before =
        cluster.propose(TestReplica.execute(alice, cluster.nextSequence(alice), insert));
    cluster.propose(new RaiseFormat(TestReplica.DATABASE, 3));
    Waiter after = cluster.propose(TestReplica.execute(alice, cluster.nextSequence(alice), insert));

    cluster.deliverAll();

    assertThat(before.result()).isInstanceOf(Executed.class);
    assertThat(after.result()).isInstanceOf(Failed.class);
    assertThat(cluster.execute(alice, "ALTER TABLE t ADD COLUMN w")).isInstanceOf(Executed.class);
    assertThat(cluster.execute(alice, "INSERT INTO copied VALUES (1)"))
        .isInstanceOf(Executed.class);
    cluster.assertEqual();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "gen_random_uuid() | 42883 |",
        "lockstep_cast(1, 'REAL') | 42883 |",
        "regexp(NULL, NULL) | 42883 |",
        "lockstep_error('lockstep:23503:no') | 42000 | 23503",
        "json_type('0', 'lockstep:21000:no') | 42000 | 21000"
      })
  void valueFunctionsBeginWithTheEntryThatRaisesTheFormat(
      String call, String stateBefore, String stateAfter) throws Exception {
    String insert = "INSERT INTO t VALUES (" + call + ")";
    Waiter before =
        cluster.propose(TestReplica.execute(alice, cluster.nextSequence(alice), insert));
    cluster.propose(new RaiseFormat(TestReplica.DATABASE, 3));
    Waiter after = cluster.propose(TestReplica.execute(alice, cluster.nextSequence(alice), insert));

    cluster.deliverAll();

    assertThat(((Failed) before.result()).sqlState()).isEqualTo(stateBefore);
    assertThat(after.result() instanceof Failed failed ? failed.sqlState() : null)
        .isEqualTo(stateAfter);
    cluster.assertEqual();
  }

  @Test
  void writeComesBackIfATriggerHasPassedIt() throws Exception {
    raiseFormat();
    ExecuteCommand write =
        TestReplica.execute(alice, cluster.nextSequence(alice), "INSERT INTO t VALUES (1)")
            .withTriggerDigest(triggerDigest());
    cluster.execute(bob, TRIGGER);

    assertThat(cluster.apply(write)).isInstanceOf(OverBudget.class);
    assertThat(cluster.apply(write.withTriggerDigest(triggerDigest())))
        .isInstanceOf(Executed.class);

    assertThat(cluster.follower.query("SELECT v FROM copied")).containsExactly("1");
    cluster.assertEqual();
  }

  @Test
  void otherDefinitionsDoNotSendAWriteBack() throws Exception {
    raiseFormat();
    ExecuteCommand write =
        TestReplica.execute(alice, cluster.nextSequence(alice), "INSERT INTO t VALUES (1)")
            .withTriggerDigest(triggerDigest());
    cluster.execute(bob, "CREATE TABLE other(v)", "CREATE INDEX by_value ON t(v)");

    assertThat(cluster.apply(write)).isInstanceOf(Executed.class);
  }

  @Test
  void commitComesBackIfATriggerHasPassedItAlsoWhereTheLeaderHasItInPlace() throws Exception {
    raiseFormat();
    TestTransaction transaction = cluster.begin(alice);
    transaction.step("INSERT INTO t VALUES (1)");
    cluster.propose(TestReplica.execute(bob, cluster.nextSequence(bob), TRIGGER));
    transaction.commit();
    cluster.deliver(1);
    cluster.begin(bob, TransactionMode.OPTIMISTIC).step("SELECT count(*) FROM t");

    cluster.deliverAll();

    assertThat(transaction.committed()).isInstanceOf(OverBudget.class);
    assertThat(cluster.leader.query("SELECT v FROM t")).isEmpty();
    cluster.assertEqual();
  }

  @ParameterizedTest
  @CsvSource({"5, Done", "6, OverBudget"})
  void commitComesBackAfterAnyDefinitionFromFormat6On(int format, String outcome) throws Exception {
    cluster.apply(new RaiseFormat(TestReplica.DATABASE, format));
    TestTransaction transaction = cluster.begin(alice);
    transaction.step("INSERT INTO t VALUES (1)");
    cluster.propose(TestReplica.execute(bob, cluster.nextSequence(bob), "CREATE TABLE other(v)"));
    transaction.commit();

    cluster.deliverAll();

    assertThat(transaction.committed().getClass().getSimpleName()).isEqualTo(outcome);
    cluster.assertEqual();
  }

  @Test
  void commitIsJudgedAgainUnderATriggerThatHasComeSinceItsSteps() throws Exception {
    raiseFormat();
    TestTransaction transaction = cluster.begin(alice);
    transaction.step("INSERT INTO t VALUES (1)");
    cluster.execute(bob, TRIGGER);

    transaction.commit();
    cluster.deliverAll();

    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.follower.query("SELECT v FROM copied")).containsExactly("1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          v INTEGER                | UPDATE exact SET v = v * 1.5        | 15,15
          v INTEGER                | INSERT INTO exact VALUES (1), (0.5) | 10,15,1
          v INTEGER CHECK (v < 20) | INSERT OR FAIL INTO t VALUES (6)    | 16,15
          """)
  void failedWriteLeavesNothingOnceTheFormatIsRaised(String column, String write, String leftBefore)
      throws Exception {
    String fill = "INSERT INTO exact VALUES (10), (15)";
    String values = "SELECT group_concat(v) FROM exact";
    cluster.execute(
        alice,
        "CREATE TABLE exact(" + column + ") STRICT",
        fill,
        "CREATE TRIGGER adds BEFORE INSERT ON t BEGIN UPDATE exact SET v = v + new.v; END");
    assertThat(cluster.execute(alice, write)).isInstanceOf(Failed.class);
    assertThat(cluster.follower.query(values)).containsExactly(leftBefore);
    cluster.execute(alice, "DELETE FROM exact", fill);
    raiseFormat();

    assertThat(cluster.execute(alice, write)).isInstanceOf(Failed.class);

    assertThat(cluster.follower.query(values)).containsExactly("10,15");
    cluster.assertEqual();
  }

  @Test
  void raisedMessageIsNotDecodedBeforeTheFormatIsRaised() {
    cluster.execute(
        alice,
        "CREATE TRIGGER refuses BEFORE INSERT ON t BEGIN SELECT raise(ABORT, 'lockstep:23514:no');"
            + " END");

    Failed failed = (Failed) cluster.execute(alice, "INSERT INTO t VALUES (1)");

    assertThat(failed.sqlState()).isEqualTo("23000");
    assertThat(failed.message()).isEqualTo("lockstep:23514:no");
  }

  @Test
  void switchOfTheModeCountsAsANewTrigger() {
    raiseFormat();
    int before = triggerDigest();

    cluster.execute(
        bob,
        "PRAGMA writable_schema = ON",
        "CREATE TABLE " + SqlMode.TABLE + " (problem)",
        "PRAGMA writable_schema = OFF");

    assertThat(triggerDigest()).isNotEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "due (date(day))",
        "due (made) WHERE unixepoch(day) < 5",
        "due (month)",
        "due (datetime(day))"
      })
  void storedNowIsRefusedWhereAnIndexReadsItOnceTheFormatIsRaised(String index) throws Exception {
    String store = "UPDATE due SET day = 'Now'";
    String month = index.contains("month") ? ", month AS (strftime('%m', day))" : "";
    cluster.execute(
        alice,
        "CREATE TABLE due (day, note, made DEFAULT (datetime('now'))" + month + ")",
        "INSERT INTO due (day) VALUES ('2020-01-01')",
        "CREATE INDEX by_day ON " + index);
    assertThat(cluster.execute(alice, store, "DELETE FROM due")).isInstanceOf(Executed.class);
    raiseFormat();

    assertThat(cluster.execute(alice, "INSERT INTO due (day, note) VALUES (date('now'), 'now')"))
        .isInstanceOf(Executed.class);
    assertThat(((Failed) cluster.execute(alice, store)).sqlState()).isEqualTo("42P17");
    assertThat(
            ((Failed) cluster.execute(alice, "CREATE INDEX by_note ON due (datetime(note))"))
                .sqlState())
        .isEqualTo("42P17");

    assertThat(cluster.follower.query("SELECT length(day) FROM due")).containsExactly("10");
    cluster.assertEqual();
  }

  @Test
  void nowThatNoIndexReadsRefusesNoWrite() {
    raiseFormat();

    assertThat(
            cluster.execute(
                alice,
                "CREATE TABLE job (name TEXT PRIMARY KEY, ended, age AS (julianday(coalesce(ended,"
                    + " 'now'))))",
                "CREATE INDEX by_end ON job (CASE WHEN ended <> 'now' THEN date(ended) END)",
                "INSERT INTO job VALUES ('a', 'now')",
                "INSERT INTO t VALUES (date(coalesce(NULL, 'now')))"))
        .isInstanceOf(Executed.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"INSERT INTO due VALUES ('now', date('subsec'))", "DROP TABLE day"})
  void storedNowIsFoundBesideOtherCallsAndAfterACascade(String write) {
    raiseFormat();
    cluster.execute(
        alice,
        "CREATE TABLE day (d PRIMARY KEY)",
        "INSERT INTO day VALUES ('now'), ('2020-01-01')",
        "CREATE TABLE due (d REFERENCES day ON DELETE SET NULL, note)",
        "CREATE INDEX by_day ON due (date(coalesce(d, note)))",
        "INSERT INTO due VALUES ('2020-01-01', 'now')");

    assertThat(((Failed) cluster.execute(alice, write)).sqlState()).isEqualTo("42P17");
  }
}
