package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestReplica.Waiter;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.transaction.autocommit.WriteTrial;
import dev.lockstep.server.transaction.script.StepCost;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionOptions;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.runtime.function.RandomKey;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The trial run that measures the cost of a write before it enters the log. */
final class WriteTrialTest {
  /** Takes more than ten times the operations that are granted to every write. */
  private static final String LONG =
      "INSERT INTO t SELECT max(x) + length(?) FROM (WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL"
          + " SELECT x + 1 FROM i LIMIT 2000000) SELECT x FROM i)";

  @TempDir private Path directory;

  @Test
  @Tag("slow")
  void limitsOfTransactionsDoNotCount() throws Exception {
    TransactionLimits small = new TransactionLimits(600_000, 600_000, 600_000, 10, 1_000, 1_000);
    try (LeaderAndFollower cluster =
        new LeaderAndFollower(directory, TransactionOptions.DEFAULT.withLimits(small))) {
      cluster.apply(
          new RaiseFormat(
              TestReplica.DATABASE,
              Command.FORMAT_VERSION,
              new RandomKey(new byte[RandomKey.BYTES])));
      SessionId alice = cluster.openSession(1);
      cluster.execute(alice, "CREATE TABLE t(v INTEGER)");
      ExecuteCommand write =
          TestReplica.execute(
              alice,
              cluster.nextSequence(alice),
              List.of(TestReplica.statement(LONG, "x".repeat(2_000))));

      Waiter proposal;
      try (WriteTrial trial =
          new WriteTrial(cluster.registry(), write, Analysis.NO_VERSION, StepCost.NONE, 0)) {
        assertThat(trial.run(unchanged -> unchanged)).isInstanceOf(Executed.class);
        proposal = propose(cluster, trial);
      }

      cluster.deliverAll();
      assertThat(proposal.result()).isInstanceOf(Executed.class);
      assertThat(cluster.leader.query("SELECT v FROM t")).containsExactly("2002000");
      cluster.assertEqual();
    }
  }

  /** An index that the leader has built, and whose entry is not yet in the log. */
  private static final class MadeIndex implements AutoCloseable {
    final LeaderAndFollower cluster;
    final SessionId alice;
    final SessionId bob;
    private final WriteTrial trial;
    Waiter proposal;

    MadeIndex(Path directory) throws Exception {
      cluster = new LeaderAndFollower(directory);
      cluster.apply(
          new RaiseFormat(
              TestReplica.DATABASE,
              Command.FORMAT_VERSION,
              new RandomKey(new byte[RandomKey.BYTES])));
      alice = cluster.openSession(1);
      bob = cluster.openSession(2);
      cluster.execute(alice, "CREATE TABLE t(v INTEGER)");
      cluster.execute(alice, "INSERT INTO t VALUES (3), (1), (2)");
      ExecuteCommand write =
          TestReplica.execute(
              alice, cluster.nextSequence(alice), "CREATE UNIQUE INDEX by_value ON t(v)");
      trial = new WriteTrial(cluster.registry(), write, Analysis.NO_VERSION, StepCost.NONE, 0);
      assertThat(trial.run(unchanged -> unchanged)).isInstanceOf(Executed.class);
    }

    void propose() throws TransactionLostException {
      proposal = WriteTrialTest.propose(cluster, trial);
      trial.close();
    }

    @Override
    public void close() {
      cluster.close();
    }
  }

  private static Waiter propose(LeaderAndFollower cluster, WriteTrial trial)
      throws TransactionLostException {
    Waiter[] proposal = new Waiter[1];
    trial.propose(entry -> {
      proposal[0] =
          new Waiter(entry) {
            @Override
            public void applied(long index, CommandResult result) {
              trial.ended();
              super.applied(index, result);
            }

            @Override
            public void failed(LogFailure failure) {
              trial.ended();
              super.failed(failure);
            }
          };
      cluster.propose(proposal[0]);
      return true;
    });
    return proposal[0];
  }

  @Test
  void indexStaysWhereItWasMadeUntilTheLogHasIt() throws Exception {
    try (MadeIndex index = new MadeIndex(directory)) {
      LeaderAndFollower cluster = index.cluster;
      index.propose();
      Waiter next =
          cluster.propose(
              TestReplica.execute(
                  index.bob,
                  cluster.nextSequence(index.bob),
                  "INSERT OR IGNORE INTO t VALUES (2), (4)"));
      cluster.deliverAll();

      assertThat(index.proposal.result()).isInstanceOf(Executed.class);
      assertThat(next.result()).isInstanceOf(Executed.class);
      assertThat(cluster.counter("committedInPlace")).isEqualTo(1);
      assertThat(cluster.leader.query("SELECT count(*) FROM t")).containsExactly("4");
      cluster.assertEqual();
      assertThat(cluster.execute(index.alice, "INSERT INTO t VALUES (4)"))
          .isInstanceOf(Failed.class);
      assertThat(cluster.registry().count()).isZero();
      cluster.assertEqual();
    }
  }

  @Test
  void indexIsMadeAgainWhereSomethingElseHasComeBefore() throws Exception {
    try (MadeIndex index = new MadeIndex(directory)) {
      LeaderAndFollower cluster = index.cluster;
      index.propose();
      cluster.propose(
          TestReplica.execute(
              index.bob, cluster.nextSequence(index.bob), "INSERT INTO t VALUES (2)"));
      cluster.overtake();
      cluster.deliverAll();

      assertThat(((Failed) index.proposal.result()).sqlState()).isEqualTo("23505");
      assertThat(cluster.counter("committedInPlace")).isZero();
      cluster.assertEqual();
    }
  }

  @Test
  void indexThatTheLogDoesNotTakeIsUndone() throws Exception {
    try (MadeIndex index = new MadeIndex(directory)) {
      LeaderAndFollower cluster = index.cluster;
      index.propose();
      cluster.fail(1);

      assertThat(cluster.execute(index.bob, "INSERT INTO t VALUES (1)"))
          .isInstanceOf(Executed.class);
      assertThat(cluster.registry().count()).isZero();
      cluster.assertEqual();
    }
  }

  @Test
  void indexIsLostWithTheLeadershipAndMadeAgainByTheLog() throws Exception {
    try (MadeIndex index = new MadeIndex(directory)) {
      LeaderAndFollower cluster = index.cluster;
      index.propose();
      cluster.leader.replica.leadershipLost(null);
      cluster.deliverAll();

      assertThat(index.proposal.result()).isInstanceOf(Executed.class);
      assertThat(cluster.counter("committedInPlace")).isZero();
      cluster.assertEqual();
    }
  }

  @Test
  void stepsBesideAnIndexAreNoPartOfIt() throws Exception {
    try (MadeIndex index = new MadeIndex(directory)) {
      LeaderAndFollower cluster = index.cluster;
      index.propose();
      TestTransaction other = cluster.begin(index.bob, TransactionMode.OPTIMISTIC);
      other.step("INSERT INTO t VALUES (7)");
      other.step("CREATE TABLE made(a)");
      cluster.deliverAll();
      assertThat(index.proposal.result()).isInstanceOf(Executed.class);
      assertThat(cluster.leader.query("SELECT count(*) FROM t")).containsExactly("3");

      other.commit();
      cluster.deliverAll();

      assertThat(other.committed()).isEqualTo(CommandResult.Done.INSTANCE);
      cluster.assertEqual();
    }
  }
}
