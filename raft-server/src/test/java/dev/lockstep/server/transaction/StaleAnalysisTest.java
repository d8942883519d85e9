package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.server.transaction.autocommit.DryRun;
import dev.lockstep.server.transaction.autocommit.WriteTrial;
import dev.lockstep.server.transaction.script.StepCost;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements that a change of the schema has made unsafe since their analysis. */
final class StaleAnalysisTest extends TransactionFixture {
  private static final String COPY = "INSERT INTO t SELECT x FROM v";
  private static final String FILE = "SELECT file FROM pragma_database_list LIMIT 1";

  @BeforeEach
  void createSchema() {
    given("CREATE TABLE t(x)", "CREATE VIEW v(x) AS SELECT 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {COPY, "CREATE TABLE other AS SELECT x FROM v", "SELECT x > 0 FROM v"})
  void stepThatNowReadsAValueOfTheNodeLosesItsTransaction(String sql) throws Exception {
    TestTransaction transaction = begin(alice, "INSERT INTO t VALUES (0)", sql);
    redefineView(FILE);

    assertLost("40001", transaction::commit);
  }

  @Test
  void harmlessChangeCostsNothing() throws Exception {
    TestTransaction transaction =
        begin(alice, COPY, "CREATE TABLE other(x)", "INSERT INTO other SELECT x FROM t");
    transaction.step("SELECT * FROM missing");
    redefineView("SELECT 2");

    commit(transaction);
    assertThat(stored("SELECT x FROM other")).containsExactly("2");
  }

  @Test
  void refusedRequestIsNoStep() throws Exception {
    TestTransaction transaction = begin(alice, "INSERT INTO t VALUES (0)");
    redefineView(FILE);

    assertRefused(
        transaction.send(() -> transaction.take(List.of(TestReplica.statement(COPY)))).answer());

    commit(transaction);
    assertThat(stored("SELECT x FROM t")).containsExactly("0");
  }

  @Test
  void newTriggerCannotMakeAReplacingUpdateCorruptAnIndex() throws Exception {
    given(
        "CREATE TABLE parent(id INTEGER PRIMARY KEY, p INT UNIQUE, u INT UNIQUE)",
        "CREATE TABLE child(id REFERENCES parent ON DELETE CASCADE)",
        "INSERT INTO parent VALUES (1, NULL, 1), (2, 1, 2)",
        "INSERT INTO child VALUES (1)");
    TestTransaction transaction = begin(alice, "UPDATE OR REPLACE parent SET u = 1 WHERE id = 2");
    given("CREATE TRIGGER gone AFTER DELETE ON child BEGIN UPDATE parent SET p = NULL; END");

    assertLost("40001", transaction::commit);
  }

  @Test
  void dryRunAndTrialRefuseAnAutocommitWrite() throws Exception {
    int version = cluster.leader.replica.access().schema().version();
    redefineView(FILE);
    ExecuteCommand write = TestReplica.execute(alice, cluster.nextSequence(alice), COPY);

    DryRun run =
        await()
            .until(
                () -> DryRun.of(cluster.registry(), write, version, ValueLimit.NONE),
                each -> each.result() != null);
    assertThat(run.verdict()).isEqualTo(DryRun.Verdict.REFUSED);
    assertRefused(run.result());
    try (WriteTrial trial = new WriteTrial(cluster.registry(), write, version, StepCost.NONE, 0)) {
      assertRefused(trial.run(unchanged -> unchanged));
    }
  }

  private void redefineView(String query) {
    given("DROP VIEW v", "CREATE VIEW v(x) AS " + query);
  }

  private static void assertRefused(CommandResult result) {
    assertThat(result)
        .isInstanceOfSatisfying(
            CommandResult.Failed.class, failed -> assertThat(failed.sqlState()).isEqualTo("0AL01"));
  }
}
