package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.LeaderAndFollower.TestTransaction;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.execute.StepResult;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.sql.RowLock;
import dev.lockstep.sql.RowLock.WhenTaken;
import dev.lockstep.sql.rows.Footprint;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SELECT … FOR UPDATE: one transaction at a time has a row. */
final class LockedRowsTest {
  @TempDir Path directory;
  private LeaderAndFollower cluster;
  private SessionId alice;
  private SessionId bob;

  @BeforeEach
  void open() {
    cluster = new LeaderAndFollower(directory);
    alice = cluster.openSession(1);
    bob = cluster.openSession(2);
    cluster.execute(alice, "CREATE TABLE job(id INTEGER PRIMARY KEY, state TEXT)");
    cluster.execute(alice, "INSERT INTO job VALUES (1, 'new'), (2, 'new'), (3, 'new')");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static RowLock lock(WhenTaken whenTaken, String condition, String rest) {
    return new RowLock(
        whenTaken,
        List.of(new RowLock.Key("job", "`job`.`id`", "`id`")),
        "SELECT state",
        "FROM job",
        condition,
        rest);
  }

  /** How many rows it gets, all of which it has locked then. */
  private static int select(TestTransaction transaction, RowLock lock)
      throws TransactionLostException, RowTakenException {
    transaction.request();
    assertThat(transaction.hasTurn()).isTrue();
    try {
      CommandResult result =
          transaction
              .provisional
              .stepLocking(
                  TestReplica.statement(lock.query(java.util.Map.of())),
                  lock,
                  Footprint.everything())
              .result();
      StatementResult rows = ((CommandResult.Executed) result).results().get(0);
      return rows.rows().batch().rowCount();
    } finally {
      transaction.provisional.requestEnded();
    }
  }

  @Test
  void rowOfAProposedInsertIsLockedUnderTheRowidThatItIsGoingToHave() throws Exception {
    cluster.execute(alice, "CREATE TABLE named(name TEXT PRIMARY KEY)");
    for (String name : List.of("a", "b")) {
      String insert = "INSERT INTO named VALUES ('" + name + "')";
      TestTransaction writer = cluster.begin(name.equals("a") ? alice : bob);
      writer.requestFor(cluster.intentOf(insert)).run(insert);
      writer.commit();
    }
    cluster.registry().access().lock().lock();
    try {
      cluster.registry().access().rollback();
    } finally {
      cluster.registry().access().lock().unlock();
    }
    RowLock.Key rowid = new RowLock.Key("named", "`named`.`rowid`", "`rowid`");
    RowLock lock =
        new RowLock(WhenTaken.WAIT, List.of(rowid), "SELECT name", "FROM named", "name = 'b'", "");
    String query = lock.query(java.util.Map.of());
    TestTransaction locker = cluster.begin(SessionId.NONE);

    locker.requestFor(cluster.intentOf(query + " FOR UPDATE"));
    locker.provisional.stepLocking(TestReplica.statement(query), lock, new Footprint());

    assertThat(cluster.registry().locking().rowsOfOthers(cluster.begin(SessionId.NONE).provisional))
        .containsEntry("named", List.of(2L));
  }

  @Test
  void rowIsForAnotherTransactionWhenTheFirstIsOver() throws Exception {
    RowLock first = lock(WhenTaken.WAIT, "id = 1", "");
    TestTransaction holder = cluster.begin(alice, TransactionMode.OPTIMISTIC);
    TestTransaction other = cluster.begin(bob, TransactionMode.OPTIMISTIC);
    assertThat(select(holder, first)).isEqualTo(1);
    assertThat(select(holder, first)).isEqualTo(1);

    RowTakenException taken =
        catchThrowableOfType(RowTakenException.class, () -> select(other, first));
    assertThat(taken.waits()).isTrue();
    assertThat(select(other, lock(WhenTaken.WAIT, "id = 2", ""))).isEqualTo(1);

    holder.step("UPDATE job SET state = 'done' WHERE id = 1");
    holder.commit();
    cluster.deliverAll();
    assertThat(holder.committed()).isEqualTo(Done.INSTANCE);
    assertThat(select(other, first)).isEqualTo(1);
    other.step("DELETE FROM job WHERE id = 1 AND state = 'done'");
    other.commit();
    cluster.deliverAll();
    assertThat(other.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.leader.query("SELECT id FROM job")).containsExactly("2", "3");
    cluster.assertEqual();
  }

  @Test
  void rowIsTakenOverFromACommitThatIsProposed() throws Exception {
    RowLock done = lock(WhenTaken.WAIT, "id = 1 AND state = 'done'", "");
    TestTransaction next = cluster.begin(bob, TransactionMode.OPTIMISTIC);
    TestTransaction third = cluster.begin(cluster.openSession(3), TransactionMode.OPTIMISTIC);
    holderOfFirstJob().commit();

    assertThat(select(next, done)).isEqualTo(1);

    assertThatThrownBy(() -> select(third, done)).isInstanceOf(RowTakenException.class);
    cluster.deliverAll();
    assertThatThrownBy(() -> select(third, done)).isInstanceOf(RowTakenException.class);
    next.provisional.rollback();
    assertThat(select(third, done)).isEqualTo(1);
  }

  @Test
  void whoCannotSeeAProposedCommitWaitsForItsRows() throws Exception {
    RowLock first = lock(WhenTaken.WAIT, "id = 1", "");
    TestTransaction blind = cluster.beginWithoutForeignKeys(bob);
    TestTransaction between = cluster.begin(cluster.openSession(3), TransactionMode.OPTIMISTIC);
    holderOfFirstJob().commit();
    assertThatThrownBy(() -> select(blind, first)).isInstanceOf(RowTakenException.class);

    select(between, first);
    between.provisional.rollback();

    assertThatThrownBy(() -> select(blind, first)).isInstanceOf(RowTakenException.class);
  }

  @Test
  void rowOfAProposedCommitGoesFirstToWhoHasChangedIt() throws Exception {
    TestTransaction heir = cluster.begin(bob, TransactionMode.OPTIMISTIC);
    TestTransaction third = cluster.begin(cluster.openSession(3), TransactionMode.OPTIMISTIC);
    holderOfFirstJob().commit();
    heir.step("UPDATE job SET state = 'again' WHERE id = 1");

    RowLock first = lock(WhenTaken.FAIL, "id = 1", "");
    assertThatThrownBy(() -> select(third, first)).isInstanceOf(RowTakenException.class);
    heir.commit();
    assertThat(select(third, first)).isEqualTo(1);
  }

  private TestTransaction holderOfFirstJob() throws Exception {
    TestTransaction holder = cluster.begin(alice, TransactionMode.OPTIMISTIC);
    select(holder, lock(WhenTaken.WAIT, "id = 1", ""));
    holder.step("UPDATE job SET state = 'done' WHERE id = 1");
    return holder;
  }

  @Test
  void consumersThatSkipWorkSideBySide() throws Exception {
    RowLock next = lock(WhenTaken.SKIP, "state = 'new'", "ORDER BY id LIMIT 1");
    TestTransaction first = cluster.begin(alice, TransactionMode.OPTIMISTIC);
    TestTransaction second = cluster.begin(bob, TransactionMode.OPTIMISTIC);
    assertThat(select(first, next)).isEqualTo(1);
    assertThat(select(second, next)).isEqualTo(1);
    second.step("DELETE FROM job WHERE id = 2");
    second.commit();
    cluster.deliverAll();
    first.step("DELETE FROM job WHERE id = 1");
    first.commit();
    cluster.deliverAll();

    assertThat(second.committed()).isEqualTo(Done.INSTANCE);
    assertThat(first.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.leader.query("SELECT id FROM job")).containsExactly("3");
    cluster.assertEqual();
  }

  @Test
  void whoDoesNotWaitIsToldAtOnceAndGoesOn() throws Exception {
    TestTransaction holder = cluster.begin(alice, TransactionMode.OPTIMISTIC);
    TestTransaction other = cluster.begin(bob, TransactionMode.OPTIMISTIC);
    select(holder, lock(WhenTaken.WAIT, "", ""));
    RowTakenException taken =
        catchThrowableOfType(
            RowTakenException.class, () -> select(other, lock(WhenTaken.FAIL, "id = 3", "")));
    assertThat(taken.waits()).isFalse();
    assertThat(other.step("SELECT 1")).isInstanceOf(CommandResult.Executed.class);
    holder.provisional.rollback();
    assertThat(select(other, lock(WhenTaken.FAIL, "id = 3", ""))).isEqualTo(1);
  }

  @Test
  void whoHasGivenUpWaitingIsInNobodysWay() throws Exception {
    TestTransaction first = cluster.begin(alice, TransactionMode.OPTIMISTIC);
    TestTransaction second = cluster.begin(bob, TransactionMode.OPTIMISTIC);
    select(first, lock(WhenTaken.WAIT, "id = 1", ""));
    select(second, lock(WhenTaken.WAIT, "id = 2", ""));
    assertThatThrownBy(() -> select(first, lock(WhenTaken.WAIT, "id = 2", "")))
        .isInstanceOf(RowTakenException.class);
    first.step("SELECT 1");

    assertThatThrownBy(() -> select(second, lock(WhenTaken.WAIT, "id = 1", "")))
        .isInstanceOf(RowTakenException.class);
    first.provisional.rollback();
    assertThat(select(second, lock(WhenTaken.WAIT, "id = 1", ""))).isEqualTo(1);
  }

  @Test
  void rowThatHasNoRoomForItsKeyIsNotReturnedUnlocked() throws Exception {
    RowLock large =
        new RowLock(
            WhenTaken.WAIT,
            List.of(new RowLock.Key("job", "`job`.`id`", "`id`")),
            "SELECT zeroblob(" + (TransactionLimits.RESULT_BYTES_MAX - 6) + ")",
            "FROM job",
            "id = 1",
            "");
    TestTransaction transaction = cluster.begin(alice, TransactionMode.OPTIMISTIC);
    transaction.request();
    StepResult result =
        transaction.provisional.stepLocking(
            TestReplica.statement(large.query(java.util.Map.of())), large, new Footprint());
    transaction.provisional.requestEnded();
    assertThat(result.result())
        .isInstanceOfSatisfying(
            CommandResult.Failed.class, failed -> assertThat(failed.sqlState()).isEqualTo("54000"));
  }

  @Test
  void oneOfTwoThatWaitForEachOtherIsLost() throws Exception {
    TestTransaction first = cluster.begin(alice, TransactionMode.OPTIMISTIC);
    TestTransaction second = cluster.begin(bob, TransactionMode.OPTIMISTIC);
    select(first, lock(WhenTaken.WAIT, "id = 1", ""));
    select(second, lock(WhenTaken.WAIT, "id = 2", ""));
    assertThat(
            catchThrowableOfType(
                RowTakenException.class, () -> select(first, lock(WhenTaken.WAIT, "id = 2", ""))))
        .isNotNull();
    TransactionLostException lost =
        catchThrowableOfType(
            TransactionLostException.class,
            () -> select(second, lock(WhenTaken.WAIT, "id = 1", "")));
    assertThat(lost.sqlState()).isEqualTo("40P01");
    assertThat(select(first, lock(WhenTaken.WAIT, "id = 2", ""))).isEqualTo(1);
  }
}
