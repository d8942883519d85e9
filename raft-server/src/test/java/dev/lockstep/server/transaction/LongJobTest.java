package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionStart;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A transaction of many steps, between which others write. */
final class LongJobTest extends TransactionFixture {
  private static final int LINES = 200;
  private static final String ADD_LINE = "INSERT INTO report VALUES (?, 0)";

  @BeforeEach
  void createTables() {
    given(
        "CREATE TABLE item (id INTEGER PRIMARY KEY, rank)",
        "CREATE TABLE report (line INTEGER PRIMARY KEY, n)",
        "CREATE TABLE small (id INTEGER PRIMARY KEY, n)",
        "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000)"
            + " INSERT INTO item SELECT i, 0 FROM n",
        "INSERT INTO small VALUES (1, 0), (2, 0)");
  }

  private TestTransaction beginAt(Isolation isolation) {
    return cluster.begin(
        new TransactionStart(
            alice,
            cluster.clockMillis,
            1,
            TransactionMode.QUEUED,
            true,
            TransactionLimits.DEFAULT,
            isolation));
  }

  private TestTransaction withLines(Isolation isolation, int lines) throws Exception {
    TestTransaction job = beginAt(isolation);
    for (long line = 1; line <= lines; line++) {
      assertThat(countOf(job.step(ADD_LINE, line))).isEqualTo(1);
    }
    return job;
  }

  /** Fails if the small transaction has to wait. */
  private void commitSmallWrite() throws Exception {
    commit(begin(bob, "UPDATE small SET n = n + 1 WHERE id = 1"));
  }

  private long replayedSteps() {
    return cluster.counter("replayedSteps");
  }

  @ParameterizedTest
  @EnumSource(Isolation.class)
  void neitherManyStepsNorALargeWriteAreReplayed(Isolation isolation) throws Exception {
    TestTransaction job = withLines(isolation, LINES);
    job.step("UPDATE item SET rank = id");
    for (long line = LINES + 1; line <= LINES + 3; line++) {
      commitSmallWrite();
      job.step(ADD_LINE, line);
    }
    assertThat(replayedSteps()).isZero();

    commitSmallWrite();
    assertThat(rowsOf(job.step("SELECT rank FROM item WHERE id = 7"))).containsExactly("7");
    assertThat(replayedSteps()).isEqualTo(1);
    commitSmallWrite();
    commit(job);
    assertThat(stored("SELECT count(*) FROM report")).containsExactly(String.valueOf(LINES + 3));
  }

  @Test
  void rolledBackStepsAreNeitherSeenNorReplayed() throws Exception {
    TestTransaction job = begin(alice);
    for (long line = 1; line <= 6; line++) {
      job.step("SAVEPOINT s");
      job.step(ADD_LINE, line);
      job.step(line % 2 == 0 ? "ROLLBACK TO s" : "RELEASE s");
      commitSmallWrite();
    }

    assertThat(rowsOf(job.step("SELECT line FROM report"))).containsExactly("1", "3", "5");
    assertThat(replayedSteps()).isEqualTo(3);
    commit(job);
    assertThat(stored("SELECT line FROM report")).containsExactly("1", "3", "5");
  }

  @Test
  void changeThatAffectsARolledBackStepLeavesItRolledBack() throws Exception {
    TestTransaction job =
        begin(alice, "SAVEPOINT s", "UPDATE small SET n = n + 10 WHERE id = 2", "ROLLBACK TO s");
    given("UPDATE small SET n = 5 WHERE id = 2");

    assertThat(rowsOf(job.step("UPDATE small SET n = n + 1 WHERE id = 2 RETURNING n")))
        .containsExactly("6");
    commit(job);
  }

  @Test
  void changeOfOthersRerunsOnlyTheStepsThatItAffects() throws Exception {
    TestTransaction job = withLines(Isolation.SERIALIZABLE, LINES);
    job.step("UPDATE small SET n = n + 1 WHERE id = 2");
    job.step("UPDATE report SET n = (SELECT n FROM small WHERE id = 2) WHERE line = 9");
    long before = replayedSteps();
    given("UPDATE small SET n = 5 WHERE id = 2");

    assertThat(rowsOf(job.step("SELECT n FROM report WHERE line = 9"))).containsExactly("6");
    assertThat(replayedSteps() - before).isEqualTo(3);
    commit(job);
  }

  @Test
  void queryThatDependsOnAnAffectedWriteIsValidated() throws Exception {
    TestTransaction job =
        begin(
            alice,
            "INSERT INTO report VALUES (1, (SELECT n FROM small WHERE id = 2))",
            "SELECT n FROM report WHERE line = 1");
    given("UPDATE small SET n = 5 WHERE id = 2");

    assertLost("40001", () -> job.step(ADD_LINE, 2L));
  }

  @Test
  void readCommittedLeavesACostlyValidationToTheCommit() throws Exception {
    TestTransaction job = withLines(Isolation.READ_COMMITTED, LINES);
    given("UPDATE report SET n = 1", "INSERT INTO report VALUES (7, 0)");

    job.step(ADD_LINE, LINES + 1L);
    assertThat(replayedSteps()).isZero();
    assertLost("40001", job::commit);
  }

  @Test
  void serializableValidatesAtOnceWhateverItCosts() throws Exception {
    TestTransaction job = withLines(Isolation.SERIALIZABLE, LINES);
    given("UPDATE report SET n = 1", "INSERT INTO report VALUES (7, 0)");

    assertLost("40001", () -> job.step(ADD_LINE, LINES + 1L));
  }

  @Test
  void readCommittedLeavesTheOtherRowsOfItsTableToOthers() throws Exception {
    TestTransaction job = withLines(Isolation.READ_COMMITTED, 1_100);

    commit(begin(bob, "INSERT INTO report VALUES (5000, 0)"));

    job.step(ADD_LINE, 1_101L);
    commit(job);
    assertThat(stored("SELECT count(*) FROM report")).containsExactly("1102");
  }

  @Test
  void counterReplaysOnlyItsOwnUpdates() throws Exception {
    TestTransaction job = withLines(Isolation.READ_COMMITTED, LINES);
    for (int i = 0; i < 5; i++) {
      job.step("UPDATE small SET n = n + 1 WHERE id = 2");
    }
    commitSmallWrite();

    assertThat(rowsOf(job.step("SELECT n FROM small WHERE id = 2"))).containsExactly("5");
    assertThat(replayedSteps()).isEqualTo(5);
  }

  @Test
  void activeTransactionKeepsItsRowForWeeks() throws Exception {
    TestTransaction holder = beginAt(Isolation.READ_COMMITTED);
    holder.step("UPDATE small SET n = 1 WHERE id = 2");
    for (long minutes = 0; minutes < 30 * 24 * 60; minutes += 4) {
      holder.provisional.used();
      cluster.pass(240_000);
      cluster.expire();
    }

    holder.step("UPDATE small SET n = 2 WHERE id = 2");
    commit(holder);
  }

  /** Each rollback discards the large write, which the next step needs again. */
  @Test
  void jobThatIsAloneStopsRepeatingItsLargeWrite() throws Exception {
    TestTransaction job = begin(alice, "UPDATE item SET rank = id");
    for (long id = 1; id <= 50; id++) {
      job.step("SAVEPOINT s");
      assertThat(rowsOf(job.step("UPDATE item SET rank = rank + 1 WHERE id = 1 RETURNING rank")))
          .containsExactly("2");
      job.step("ROLLBACK TO s");
    }

    assertThat(cluster.registry().views().get(0).progress().runs()).isLessThan(10);
    commit(job);
  }
}
