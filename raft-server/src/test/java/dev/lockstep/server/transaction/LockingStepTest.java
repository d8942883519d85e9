package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.transaction.state.TransactionMode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** SELECT … FOR UPDATE: one transaction at a time has a row. */
final class LockingStepTest extends TransactionFixture {
  private static final String NEXT_JOB =
      "SELECT id FROM job WHERE state = 'new' ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";

  @BeforeEach
  void createJobs() {
    given(
        "CREATE TABLE job(id INTEGER PRIMARY KEY, state TEXT)",
        "INSERT INTO job VALUES (1, 'new'), (2, 'new'), (3, 'new')",
        "CREATE TABLE named(name TEXT PRIMARY KEY)");
  }

  private static String lock(int id) {
    return "SELECT state FROM job WHERE id = " + id + " FOR UPDATE";
  }

  private boolean isTaken(int id) {
    TestTransaction probe = cluster.begin(sessions.get(4)).send(lock(id) + " NOWAIT");
    probe.rollback();
    return probe.taken != null;
  }

  @ParameterizedTest
  @EnumSource(names = {"QUEUED", "OPTIMISTIC"})
  void rowIsForAnotherTransactionWhenTheCommitOfTheFirstIsApplied(TransactionMode mode)
      throws Exception {
    TestTransaction holder = cluster.begin(alice, mode);
    holder.step(lock(1));
    assertThat(rowsOf(holder.step(lock(1)))).containsExactly("new");
    TestTransaction other = cluster.begin(bob, mode);
    other.step(lock(2));

    assertThat(other.send(lock(1)).waits()).isTrue();
    holder.step("UPDATE job SET state = 'done' WHERE id = 1");
    holder.commit();
    assertThat(other.waits()).isTrue();
    cluster.deliverAll();

    assertThat(rowsOf(other.answer())).containsExactly("done");
    assertThat(isTaken(1)).isTrue();
    other.step("DELETE FROM job WHERE id = 1 AND state = 'done'");
    commit(other);
    assertThat(stored("SELECT id FROM job")).containsExactly("2", "3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE job SET state = 'done' WHERE id = (SELECT job FROM task WHERE id = 7)",
        "DELETE FROM job WHERE id IN (SELECT job FROM task WHERE id < 8)"
      })
  void longTransactionLocksOnlyTheRowsThatItsSubqueryNames(String write) throws Exception {
    given(
        "CREATE TABLE task(id INTEGER PRIMARY KEY, job INT)",
        "INSERT INTO task VALUES (7, 1), (8, 2)");
    TestTransaction writer = beginLong(alice, write);
    cluster.pass(10_000);

    assertThat(isTaken(1)).isTrue();
    assertThat(isTaken(2)).isFalse();
    commit(writer);
  }

  @Test
  void changedRowCountsAsLockedHoweverLongItsWriterPauses() throws Exception {
    TestTransaction writer = begin(alice, "UPDATE job SET state = 'done' WHERE rowid = 1");
    cluster.pass(10_000);

    assertThat(isTaken(1)).isTrue();
    assertThat(rowsOf(begin(bob).step(NEXT_JOB))).containsExactly("2");
    writer.rollback();
    assertThat(isTaken(1)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"QUEUED", "OPTIMISTIC"})
  void consumersThatSkipWorkSideBySide(TransactionMode mode) throws Exception {
    TestTransaction first = cluster.begin(alice, mode);
    TestTransaction second = cluster.begin(bob, mode);
    assertThat(rowsOf(first.step(NEXT_JOB))).containsExactly("1");
    assertThat(rowsOf(second.step(NEXT_JOB))).containsExactly("2");

    second.step("DELETE FROM job WHERE id = 2");
    commit(second);
    first.step("DELETE FROM job WHERE id = 1");
    commit(first);

    assertThat(stored("SELECT id FROM job")).containsExactly("3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"INSERT INTO named VALUES ('line')", "INSERT INTO job(state) VALUES ('later')"})
  void consumerThatHasInsertedIsNotLostToAMoreUrgentJob(String insert) throws Exception {
    TestTransaction consumer = begin(alice, insert);
    assertThat(rowsOf(consumer.step(NEXT_JOB))).containsExactly("1");

    given("INSERT INTO job VALUES (0, 'new')");

    consumer.step("UPDATE job SET state = 'done' WHERE id = 1");
    commit(consumer);
  }

  /** Its rowid is decided by the log, where an autocommit insert may come first. */
  @Test
  void jobIsNotHandedOutBeforeItsInsertIsApplied() throws Exception {
    String next = "SELECT name FROM named LIMIT 1 FOR UPDATE SKIP LOCKED";
    cluster.propose(
        TestReplica.execute(carol, cluster.nextSequence(carol), "INSERT INTO named VALUES ('b')"));
    begin(alice, "INSERT INTO named VALUES ('a')").commit();

    assertThat(rowsOf(begin(bob).step(next))).isEmpty();
    cluster.deliverAll();

    List<String> handedOut = new ArrayList<>();
    for (SessionId session : sessions.subList(2, 5)) {
      handedOut.addAll(rowsOf(begin(session).step(next)));
    }
    assertThat(handedOut).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void whoDoesNotWaitIsToldAtOnceAndGoesOn() throws Exception {
    TestTransaction holder = begin(alice, "SELECT state FROM job FOR UPDATE");
    TestTransaction other = begin(bob).send(lock(3) + " NOWAIT");

    assertThat(other.taken.waits()).isFalse();
    assertThat(other.step("SELECT 1")).isInstanceOf(Executed.class);
    holder.rollback();
    assertThat(rowsOf(other.step(lock(3) + " NOWAIT"))).containsExactly("new");
  }

  @ParameterizedTest(name = "the row is freed while it is away: {0}")
  @ValueSource(booleans = {false, true})
  void waiterThatAsksAgainIsNotPassed(boolean freedMeanwhile) throws Exception {
    TestTransaction holder = begin(alice, lock(1));
    TestTransaction waiter = begin(bob).send(lock(1));
    cluster.pass(500);
    TestTransaction later = begin(carol).send(lock(1));
    cluster.pass(510);
    assertThat(waiter.waits()).isFalse();
    assertThat(waiter.taken.waits()).isTrue();

    if (freedMeanwhile) {
      holder.rollback();
    }
    waiter.send(lock(1));
    holder.rollback();

    assertThat(later.waits()).isTrue();
    assertThat(rowsOf(waiter.answer())).containsExactly("new");
  }

  @ParameterizedTest(name = "it was told to ask again: {0}")
  @ValueSource(booleans = {false, true})
  void whoHasGivenUpWaitingClosesNoCycle(boolean told) throws Exception {
    TestTransaction first = begin(alice, lock(1));
    TestTransaction second = begin(bob, lock(2));
    first.send(lock(2));
    if (told) {
      cluster.pass(1_010);
      assertThat(first.waits()).isFalse();
    } else {
      first.giveUp();
    }

    assertThat(second.send(lock(1)).waits()).isTrue();
    first.rollback();
    assertThat(rowsOf(second.answer())).containsExactly("new");
  }

  @Test
  void oneOfTwoThatWaitForEachOtherIsLost() throws Exception {
    TestTransaction first = begin(alice, lock(1));
    TestTransaction second = begin(bob, lock(2));
    assertThat(first.send(lock(2)).waits()).isTrue();

    assertLost("40P01", () -> second.step(lock(1)));
    assertThat(rowsOf(first.answer())).containsExactly("new");
  }

  @Test
  void rowThatIsDrawnAtRandomIsTheOneThatIsLocked() throws Exception {
    for (int i = 0; i < 10; i++) {
      TestTransaction transaction = begin(alice, "SELECT 1");
      String drawn =
          rowsOf(transaction.step("SELECT id FROM job ORDER BY random() LIMIT 1 FOR UPDATE"))
              .get(0);

      assertThat(IntStream.of(1, 2, 3).filter(this::isTaken))
          .containsExactly(Integer.valueOf(drawn));
      transaction.rollback();
    }
  }

  @Test
  void ownRowsThatHaveTheSameRowidSoFarAreDifferentRows() throws Exception {
    TestTransaction first = begin(alice, "INSERT INTO named VALUES ('a')");
    TestTransaction second = begin(bob, "INSERT INTO named VALUES ('b')");
    String query = "SELECT name FROM named WHERE name = ? FOR UPDATE NOWAIT";

    assertThat(rowsOf(first.step(query, "a"))).containsExactly("a");
    assertThat(rowsOf(second.step(query, "b"))).containsExactly("b");
    commit(second);
    commit(first);
  }

  @Test
  void rowThatHasNoRoomForItsKeyIsNotReturnedUnlocked() throws Exception {
    int bytes = TransactionLimits.RESULT_BYTES_MAX - 6;

    CommandResult result =
        begin(alice).step("SELECT zeroblob(" + bytes + ") FROM job WHERE id = 1 FOR UPDATE");

    assertThat(((Failed) result).sqlState()).isEqualTo("54000");
  }
}
