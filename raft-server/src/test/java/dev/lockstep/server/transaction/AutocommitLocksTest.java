package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.apply.WriterAccess;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.server.transaction.autocommit.AutocommitLocks;
import dev.lockstep.server.transaction.autocommit.AutocommitLocks.Manner;
import dev.lockstep.server.transaction.autocommit.AutocommitLocks.Next;
import dev.lockstep.server.transaction.forupdate.LockingClauses;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.shared.Footprint;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.sql.facts.rows.KeyRange;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Autocommit writes beside a transaction that has locked the second of two jobs. */
final class AutocommitLocksTest extends TransactionFixture {
  private TestTransaction holder;

  @BeforeEach
  void lockSecondJob() throws Exception {
    given(
        "CREATE TABLE job (id INTEGER PRIMARY KEY, taken, n)",
        "CREATE TABLE queue (id INTEGER PRIMARY KEY, n)",
        "CREATE TRIGGER passing AFTER UPDATE ON queue BEGIN UPDATE job SET n = 2 WHERE id = new.n;"
            + " END",
        "INSERT INTO queue VALUES (1, 0)",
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
        cluster.registry(), Manner.WAIT, () -> write, () -> new LockingClauses(Map.of(), false));
  }

  private Next nextOf(String sql) throws Exception {
    ExecuteCommand write = TestReplica.execute(bob, cluster.nextSequence(bob), sql);
    try (AutocommitLocks locks = locksOf(write)) {
      return locks.advance(cluster.leader.replica.access().schema().version(), ValueLimit.NONE);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE job SET taken = 1 WHERE id = (SELECT min(id) FROM job WHERE taken = 0)",
        "UPDATE job SET taken = 1 WHERE id + 0 = 1 AND random() IS NOT NULL",
        "UPDATE job SET taken = 1 WHERE id + 0 = 1 AND current_timestamp > '1900'",
        "UPDATE job SET taken = 1 FROM queue WHERE job.id = queue.n",
        "UPDATE queue SET n = n + 1"
      })
  void writeThatCouldPickTheLockedRowLaterRunsAsATransaction(String sql) throws Exception {
    assertThat(nextOf(sql)).isEqualTo(Next.Step.RUN_AS_TRANSACTION);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE job SET taken = random() WHERE id = 1",
        "INSERT INTO attempt SELECT min(id) FROM job",
        "INSERT INTO job VALUES (random() | 4, 0, 0)"
      })
  void writeThatCannotPickTheLockedRowIsProposed(String sql) throws Exception {
    assertThat(nextOf(sql)).isEqualTo(Next.Step.PROPOSE);
  }

  @Test
  void migrationBreaksTheLocksThatItsTriggerMayMeet() throws Exception {
    ExecuteCommand migration =
        TestReplica.execute(
            bob, cluster.nextSequence(bob), "CREATE TABLE other (a)", "UPDATE queue SET n = 7");
    StepRanges ranges =
        StepRanges.of(migration.statements(), cluster.registry().context()::rangesOf);

    Footprint footprint = Footprint.of(ranges, cluster.registry().context().analyzer);

    assertThat(footprint.changes())
        .contains(KeyRange.wholeTable("job"))
        .doesNotContain(KeyRange.wholeTable("attempt"), KeyRange.EVERYTHING);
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
        assertThat(locks.advance(schemaVersion, ValueLimit.NONE)).isEqualTo(Next.Step.AWAIT_WRITER);
      }
    } finally {
      other.submit(writer.lock()::unlock).get();
      other.shutdown();
    }

    commit(holder);
  }
}
