package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionStart;
import org.junit.jupiter.api.Test;

/** A query with FOR UPDATE that has locked its rows, and then has become no step. */
final class RefusedLockingStepTest extends TransactionFixture {
  @Test
  void commitProposesNoEntryWithoutSteps() throws Exception {
    given(
        "CREATE TABLE job(id INTEGER PRIMARY KEY, body BLOB)",
        "INSERT INTO job VALUES (1, zeroblob(1000))");
    TransactionLimits smallResults = new TransactionLimits(1_000, 1_000, 1_000, 10, 10_000, 100);
    TestTransaction transaction =
        cluster.begin(
            new TransactionStart(alice, 5_000, 1, TransactionMode.QUEUED, true, smallResults));
    assertThat(transaction.step("SELECT body FROM job FOR UPDATE")).isInstanceOf(Failed.class);
    assertThat(transaction.script).isEmpty();

    assertThat(transaction.commit()).as("an entry is proposed").isFalse();
  }

  @Test
  void queryThatIsTakenBackLeavesNothingToCommit() throws Exception {
    given("CREATE TABLE job(id INTEGER PRIMARY KEY)", "INSERT INTO job VALUES (1)");
    TestTransaction transaction = begin(alice, "SELECT id FROM job FOR UPDATE");

    transaction.provisional.statements().forgetLastQuery();

    assertThat(transaction.commit()).as("an entry is proposed").isFalse();
  }

  @Test
  void replicasAgreeAfterAQueryIsTakenBack() throws Exception {
    given("CREATE TABLE job(id INTEGER PRIMARY KEY, token)", "INSERT INTO job VALUES (1, 0)");
    TestTransaction transaction =
        beginLong(alice, "INSERT INTO job VALUES (2, random())", "SELECT id FROM job FOR UPDATE");

    transaction.provisional.statements().forgetLastQuery();
    transaction.step("UPDATE job SET token = random() WHERE id = 1");

    commit(transaction);
    assertThat(cluster.counter("committedInPlace")).isOne();
  }
}
