package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.keys.KeyedStep;
import dev.lockstep.server.transaction.script.StepRequest;
import dev.lockstep.sql.facts.rows.KeyedInsert;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A transaction of many single inserts with drawn keys, beside other writers. */
final class BlindInsertsTest extends TransactionFixture {
  private static final int ROWS = 400;
  private static final String PARENT = "INSERT INTO parent (mail) VALUES (?) RETURNING id";
  private static final String CHILD = "INSERT INTO child (parent) VALUES (?) RETURNING id";

  @BeforeEach
  void createTables() {
    given(
        "CREATE TABLE parent (id INTEGER PRIMARY KEY AUTOINCREMENT, mail TEXT UNIQUE)",
        "CREATE TABLE child (id INTEGER PRIMARY KEY, parent INTEGER REFERENCES parent)",
        "CREATE TABLE visit (note)");
  }

  private CommandResult insert(TestTransaction transaction, String sql, Object value)
      throws Exception {
    KeyedInsert insert =
        cluster.leader.parts.analyzer.rowAccess(cluster.analyze(sql)).keyedInsert();
    KeyedStep step = new KeyedStep(TestReplica.statement(sql, new Object[] {value}), insert, 0);
    transaction.send(() ->
        transaction
            .provisional
            .statements()
            .run(StepRequest.of(step.withoutKeys(), new StepRequest.Keyed(step)))
            .result());
    assertThat(transaction.waits()).isFalse();
    return transaction.answer();
  }

  private TestTransaction withManyParents() throws Exception {
    TestTransaction job = begin(alice);
    for (int i = 1; i <= ROWS; i++) {
      assertThat(rowsOf(insert(job, PARENT, "mail " + i))).containsExactly(String.valueOf(i));
    }
    return job;
  }

  private void visit() {
    given("INSERT INTO visit VALUES (1)");
  }

  /**
   * Asserts that the job has not become long and has replayed exactly {@code steps} steps, then
   * commits it.
   */
  private void commitAfterReplaysOf(int steps, TestTransaction job) throws Exception {
    assertThat(cluster.counter("long")).isZero();
    assertThat(cluster.counter("replayedSteps")).isEqualTo(steps);
    commit(job);
  }

  @Test
  void othersWritesCostNoReplays() throws Exception {
    TestTransaction job = withManyParents();
    for (int i = 0; i < 20; i++) {
      visit();
      assertThat(insert(job, PARENT, "later " + i)).isInstanceOf(Executed.class);
    }

    commitAfterReplaysOf(0, job);
    assertThat(stored("SELECT count(*) FROM parent")).containsExactly(String.valueOf(ROWS + 20));
  }

  @Test
  void nullsInUniqueAndForeignKeysNeedNoEarlierRow() throws Exception {
    TestTransaction job = begin(alice);
    for (int i = 0; i < ROWS; i++) {
      assertThat(insert(job, PARENT, null)).isInstanceOf(Executed.class);
      assertThat(insert(job, CHILD, null)).isInstanceOf(Executed.class);
    }
    visit();
    insert(job, PARENT, null);

    commitAfterReplaysOf(0, job);
  }

  @Test
  void anInsertReplaysOnlyTheRowThatItNeeds() throws Exception {
    TestTransaction job = withManyParents();
    visit();
    assertThat(insert(job, CHILD, 300L)).isInstanceOf(Executed.class);
    visit();
    assertThat(insert(job, PARENT, "mail 200")).isInstanceOf(Failed.class);

    commitAfterReplaysOf(2, job);
  }

  @Test
  void aQuerySeesAllRows() throws Exception {
    TestTransaction job = withManyParents();
    visit();
    insert(job, PARENT, "last");

    assertThat(rowsOf(job.step("SELECT id FROM parent WHERE mail = 'mail 300'")))
        .containsExactly("300");
    assertThat(rowsOf(job.step("SELECT count(*) FROM parent")))
        .containsExactly(String.valueOf(ROWS + 1));
    commit(job);
  }

  @Test
  void anotherTransactionInsertsIntoTheSameTableWithoutWaiting() throws Exception {
    TestTransaction job = withManyParents();
    for (int i = 0; i < 1_000; i++) {
      if (i % 250 == 0) {
        TestTransaction small = begin(bob);
        assertThat(insert(small, PARENT, "small " + i)).isInstanceOf(Executed.class);
        commit(small);
      }
      insert(job, PARENT, "later " + i);
    }

    commitAfterReplaysOf(0, job);
    assertThat(stored("SELECT count(*) FROM parent")).containsExactly(String.valueOf(ROWS + 1_004));
  }

  @Test
  void ddlOfOthersCostsOneReplayAtTheCommit() throws Exception {
    TestTransaction job = withManyParents();
    for (int i = 0; i < 3; i++) {
      given("CREATE TABLE other" + i + " (a)");
      insert(job, PARENT, "later " + i);
    }
    commitAfterReplaysOf(0, job);

    assertThat(cluster.counter("replayedSteps")).isEqualTo(ROWS + 3);
  }

  @Test
  void commitRefusesARowWhoseUniqueKeyWasTakenMeanwhile() throws Exception {
    TestTransaction job = withPostponedConflict();

    assertLost("40001", job::commit);
    assertThat(stored("SELECT id FROM parent")).containsExactly("9000");
  }

  /** DDL makes the validation costly, so the last insert does not notice the duplicate. */
  private TestTransaction withPostponedConflict() throws Exception {
    TestTransaction job = withManyParents();
    given("INSERT INTO parent VALUES (9000, 'mail 300')", "CREATE TABLE other (a)");
    assertThat(insert(job, PARENT, "last")).isInstanceOf(Executed.class);
    return job;
  }

  @Test
  void keyThatWasReadAsFreeIsAConflictAndNoDuplicate() throws Exception {
    TestTransaction job = begin(alice);
    assertThat(rowsOf(job.step("SELECT id FROM parent WHERE mail = 'new'"))).isEmpty();
    given("INSERT INTO parent VALUES (9000, 'new')", "CREATE TABLE other (a)");

    assertLost("40001", () -> insert(job, PARENT, "new"));
  }

  @Test
  void subqueryShowsNoNewerRowThanTheTransactionHasRead() throws Exception {
    given("INSERT INTO parent VALUES (1, 'old')");
    TestTransaction job = begin(alice);
    assertThat(rowsOf(job.step("SELECT mail FROM parent WHERE id = 1"))).containsExactly("old");
    given("UPDATE parent SET mail = 'new'", "CREATE TABLE other (a)");

    String copy =
        "INSERT INTO parent (mail) VALUES ((SELECT mail || '!' FROM parent WHERE id = ?))"
            + " RETURNING id, mail";
    assertLost("40001", () -> insert(job, copy, 1L));
  }

  @Test
  void failedInsertValidatesTheEarlierOnes() throws Exception {
    TestTransaction job = withPostponedConflict();

    assertLost("40001", () -> insert(job, PARENT, "mail 300"));
  }

  @Test
  void duplicateOfAnUnreadKeyLeavesTheTransactionOpen() throws Exception {
    TestTransaction job = withManyParents();
    given("INSERT INTO parent VALUES (9000, 'new')");

    assertThat(insert(job, PARENT, "new"))
        .isInstanceOfSatisfying(
            Failed.class, failed -> assertThat(failed.sqlState()).isEqualTo("23505"));
    commit(job);
    assertThat(stored("SELECT count(*) FROM parent")).containsExactly(String.valueOf(ROWS + 1));
    cluster.assertEqual();
  }

  @Test
  void anotherKindOfStepValidatesTheInserts() throws Exception {
    TestTransaction job = withPostponedConflict();

    assertLost("40001", () -> job.step("SELECT * FROM parent WHERE id = 9000"));
  }
}
