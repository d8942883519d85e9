package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.CountedRoom;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.sql.runtime.function.RandomKey;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.Function;

/** What only the leader has tried, and how it has tried it, does not change a commit. */
final class NoTraceOfAStepTest {
  @TempDir Path directory;
  private LeaderAndFollower cluster;
  private SessionId alice;

  @BeforeEach
  void open() {
    cluster = new LeaderAndFollower(directory);
    alice = cluster.openSession(1);
    cluster.execute(
        alice,
        "CREATE TABLE parent(id INTEGER PRIMARY KEY)",
        "CREATE TABLE child(parent REFERENCES parent)",
        "INSERT INTO parent VALUES (1), (2), (3)");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void columnsOfACancelledDefinitionAreForgotten() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    offerCancelFunction(transaction);
    CommandResult cancelled =
        transaction.stepOfSeveral(
            "ALTER TABLE parent ADD COLUMN name",
            "SELECT * FROM parent",
            "SELECT cancel()",
            "SELECT 1");
    assertThat(((Failed) cancelled).sqlState()).isEqualTo("57014");

    transaction.step("SELECT * FROM parent");
    transaction.step("INSERT INTO child VALUES (1)");
    commit(transaction);

    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
  }

  @Test
  void numberTakenOutsideTheScriptIsNotCommittedInPlace() throws Exception {
    cluster.apply(
        new RaiseFormat(
            TestReplica.DATABASE,
            Command.FORMAT_VERSION,
            new RandomKey(new byte[RandomKey.BYTES])));
    cluster.execute(alice, cluster.analyze("CREATE SEQUENCE s").sql());
    cluster.execute(alice, "INSERT INTO s SELECT 1, 1 WHERE NOT EXISTS (SELECT 1 FROM s)");
    TestTransaction transaction = cluster.begin(alice);
    transaction.step(TransactionFixture.MAKES_LONG);
    transaction.step("INSERT INTO child VALUES (1)");
    assertThat(transaction.ask("SELECT nextval('s')")).isInstanceOf(CommandResult.Executed.class);

    commit(transaction);

    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
  }

  @Test
  void statementCachedWithoutForeignKeysDoesNotShiftRandomNumbers() throws Exception {
    cluster.execute(alice, "CREATE TABLE orphan(p REFERENCES gone(id))");
    TestTransaction unchecked = cluster.beginWithoutForeignKeys(alice);
    unchecked.step("INSERT INTO orphan VALUES (1)");
    unchecked.rollback();
    TestTransaction transaction = cluster.begin(alice);
    transaction.step(TransactionFixture.MAKES_LONG);
    assertThat(transaction.step("INSERT INTO orphan VALUES (1)")).isInstanceOf(Failed.class);
    transaction.step("INSERT INTO parent VALUES (random()) RETURNING id");

    commit(transaction);

    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
  }

  /** The REPLACE gets temporary triggers, whose rollback makes SQLite load the statistics again. */
  @Test
  void cancelledWriteLeavesTheStatisticsWhole() throws Exception {
    cluster.execute(
        alice,
        "CREATE TABLE job(id INTEGER PRIMARY KEY, a, b, c)",
        "CREATE INDEX by_a ON job(a)",
        "CREATE INDEX by_b ON job(b)",
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 2000) INSERT INTO job"
            + " SELECT i, i, 2001 - i, i FROM n");
    for (int i = 0; i < 20; i++) {
      cluster.execute(alice, "CREATE INDEX filler" + i + " ON job(c)");
    }
    cluster.execute(alice, "ANALYZE");
    cluster.execute(alice, "CREATE TABLE r(id INTEGER PRIMARY KEY, u UNIQUE)");
    TestTransaction transaction = cluster.begin(alice);
    offerCancelFunction(transaction);

    CommandResult cancelled =
        transaction.step("INSERT OR REPLACE INTO r SELECT id, cancel() FROM job");
    assertThat(((Failed) cancelled).sqlState()).isEqualTo("57014");
    transaction.rollback();

    cluster.execute(alice, "INSERT INTO r SELECT id, 0 FROM job WHERE a < 20 AND b > 5 LIMIT 1");
    cluster.assertEqual();
  }

  private void offerCancelFunction(TestTransaction transaction) throws SQLException {
    Function.create(
        cluster.leader.replica.access().connection().writer().connection(),
        "cancel",
        new Function() {
          @Override
          protected void xFunc() {
            transaction.provisional.cancel();
          }
        });
  }

  /** A savepoint does not undo the PRAGMA, and the refused request is not in the script. */
  @Test
  void settingOfARefusedRequestDoesNotDecideTheCommit() throws Exception {
    TransactionLimits usual = TransactionLimits.DEFAULT;
    TransactionLimits smallResults =
        new TransactionLimits(
            usual.totalMillisMax(),
            usual.idleMillisMax(),
            usual.turnMillisMax(),
            usual.stepsMax(),
            usual.scriptBytesMax(),
            1_000);
    TestTransaction transaction =
        cluster.begin(
            new TransactionStart(alice, 5_000, 1, TransactionMode.QUEUED, true, smallResults));
    transaction.stepOfSeveral("PRAGMA defer_foreign_keys = ON", "SELECT zeroblob(2000)");
    assertThat(transaction.script).isEmpty();

    transaction.step("INSERT INTO child VALUES (4)");
    transaction.step("INSERT INTO parent VALUES (4)");
    commit(transaction);

    assertThat(cluster.leader.query("SELECT * FROM child")).isEmpty();
  }

  /** The leader tries a read with a low limit on values. Followers run it without. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "printf('%.*c', 300000, 'x')",
        "format('%300000s', 'x')",
        "printf('%.300000f', 1.5)",
        "printf('%q', printf('%.*c', 200000, ''''))",
        "quote(zeroblob(200000))",
        "hex(zeroblob(200000))",
        "group_concat(hex(zeroblob(60000)))",
        "concat(hex(zeroblob(100000)), hex(zeroblob(100000)))",
        "replace(hex(zeroblob(100000)), '0', '00')",
        "json_group_array(hex(zeroblob(60000)))",
        "json_quote(replace(hex(zeroblob(100000)), '0', '\"'))",
        "strftime(replace(hex(zeroblob(20000)), '0', '%F'), 0)",
        "unistr_quote(replace(hex(zeroblob(50000)), '0', char(1)))"
      })
  void limitOnValuesDoesNotChangeWhatAReadShows(String large) throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    transaction.provisional.setRoom(new CountedRoom());
    transaction.step("SELECT length(" + large + ") FROM parent");
    transaction.step("INSERT INTO child VALUES (1)");
    commit(transaction);

    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
  }

  private void commit(TestTransaction transaction) throws Exception {
    transaction.commit();
    cluster.deliverAll();
    assertThat(cluster.follower.replica.applied()).isEqualTo(cluster.leader.replica.applied());
    cluster.assertEqual();
  }
}
