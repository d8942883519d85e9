package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.apply.WriterAccess;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.execute.ValueLimit;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Autocommit writes beside a transaction that has locked the second of two jobs. */
final class AutocommitLocksTest extends TransactionFixture {
  private static final String TAKE_FIRST =
      "UPDATE job SET taken = 1 WHERE id = (SELECT min(id) FROM job WHERE taken = 0)";

  private TestTransaction holder;

  @BeforeEach
  void lockSecondJob() throws Exception {
    given(
        "CREATE TABLE job (id INTEGER PRIMARY KEY, taken, n)",
        "CREATE TABLE other (a)",
        "CREATE TABLE attempt (job REFERENCES job)",
        "INSERT INTO job VALUES (1, 0, 0), (2, 0, 0)");
    holder =
        cluster.begin(
            new TransactionStart(
                alice,
                cluster.clockMillis,
                1,
                TransactionMode.QUEUED,
                true,
                TransactionLimits.DEFAULT,
                Isolation.READ_COMMITTED,
                false));
    holder.step("UPDATE job SET n = 1 WHERE id = 2");
    assertThat(rowsOf(holder.step("SELECT count(*) FROM job WHERE taken = 0")))
        .containsExactly("2");
  }

  private AutocommitLocks locksOf(ExecuteCommand write) {
    return new AutocommitLocks(
        cluster.registry(), true, () -> write, () -> new LockingClauses(Map.of(), false));
  }

  private void takeFirstJobAfter(String overtaking) throws Exception {
    ExecuteCommand write = TestReplica.execute(bob, cluster.nextSequence(bob), TAKE_FIRST);
    int schemaVersion = cluster.leader.replica.access().schema().version();
    cluster.registry().context().rangesOf(overtaking);
    try (AutocommitLocks locks = locksOf(write)) {
      CompletableFuture<?> wait;
      while ((wait = locks.advance(schemaVersion, ValueLimit.NONE)) != null) {
        assertThat(wait).isDone();
      }
      given(overtaking);
      cluster.apply(write);
      locks.appliedAt(cluster.leader.replica.appliedIndex());
    }
  }

  @Test
  void holderCertifiesIfTheWriteMayHavePickedItsRow() throws Exception {
    takeFirstJobAfter("UPDATE job SET taken = 1 WHERE id = 1");

    assertLost("40001", holder::commit);
  }

  @Test
  void busyWriterIsNoReasonToPassTheLockOfAParent() throws Exception {
    holder.step("DELETE FROM job WHERE id = 2");
    ExecuteCommand write =
        TestReplica.execute(bob, cluster.nextSequence(bob), "INSERT INTO attempt VALUES (2)");
    WriterAccess writer = cluster.leader.replica.access();
    int schemaVersion = writer.schema().version();
    ExecutorService other = Executors.newSingleThreadExecutor();
    other.submit(writer.lock()::lock).get();

    try (AutocommitLocks locks = locksOf(write)) {
      for (int attempt = 0; attempt < 10; attempt++) {
        assertThat(locks.advance(schemaVersion, ValueLimit.NONE)).isNotNull();
      }
    } finally {
      other.submit(writer.lock()::unlock).get();
      other.shutdown();
    }

    commit(holder);
  }

  @Test
  void holderReliesOnItsLockIfTheDryRunHasHeld() throws Exception {
    takeFirstJobAfter("INSERT INTO other VALUES (1)");

    commit(holder);
  }
}
