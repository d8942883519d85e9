package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.server.transaction.autocommit.WriteTrial;
import dev.lockstep.server.transaction.script.RowChoice;
import dev.lockstep.server.transaction.script.StepCost;
import dev.lockstep.server.transaction.script.StepRequest;
import dev.lockstep.server.transaction.state.LogHold;
import dev.lockstep.sql.facts.bytecode.StatementCost.Loops;
import dev.lockstep.sql.pipeline.statement.Analysis;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A recursive statement may never end on another state, and replicas apply every entry to its end.
 * So the log must give it exactly the state on which the leader has run it.
 */
final class ExactStateTest extends TransactionFixture {
  private static final StepCost RECURSIVE = new StepCost(Loops.RECURSIVE, ValueLimit.NONE, false);
  private static final String COUNT =
      "INSERT INTO total WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM i, bound"
          + " WHERE x <> n) SELECT count(*) FROM i";

  private final Hold hold = new Hold();

  @BeforeEach
  void createTables() {
    given("CREATE TABLE bound(n)", "CREATE TABLE total(n)", "INSERT INTO bound VALUES (3)");
    cluster.registry().useHolds(hold);
  }

  @Test
  void logStaysHeldBetweenTheTrialOfAWriteAndItsProposal() throws Exception {
    ExecuteCommand write = TestReplica.execute(alice, cluster.nextSequence(alice), COUNT);
    try (WriteTrial trial =
        new WriteTrial(cluster.registry(), write, Analysis.NO_VERSION, RECURSIVE, 0)) {
      assertThat(trial.run(unchanged -> unchanged)).isInstanceOf(Executed.class);

      cluster.pass(100);
      hold.poll.run();

      assertThat(hold.held).isTrue();
    }
    assertThat(hold.held).isFalse();
  }

  @Test
  void triedWriteIsNotProposedOnceItsHoldHasEnded() throws Exception {
    ExecuteCommand write = TestReplica.execute(alice, cluster.nextSequence(alice), COUNT);
    List<byte[]> proposed = new ArrayList<>();
    try (WriteTrial trial =
        new WriteTrial(cluster.registry(), write, Analysis.NO_VERSION, RECURSIVE, 0)) {
      assertThat(trial.run(unchanged -> unchanged)).isInstanceOf(Executed.class);
      hold.close();

      assertLost("40001", () -> trial.propose(entry -> proposed.add(entry)));
    }
    assertThat(proposed).isEmpty();
  }

  @Test
  void commitRunsItsStepsAgainEvenIfKeyRangesShowNoChange() throws Exception {
    cluster.registry().context().rangesForTests = cluster.leader.parts.analyzer.ranges("SELECT 1");
    TestTransaction transaction = cluster.begin(alice);
    transaction
        .send(() -> {
          StepRequest count =
              new StepRequest(
                  List.of(TestReplica.statement(COUNT)),
                  new StepRequest.Plain(),
                  null,
                  RECURSIVE,
                  Map.of(),
                  new RowChoice(List.of()),
                  false,
                  false);
          return transaction.provisional.statements().run(count).result();
        })
        .answer();
    given("UPDATE bound SET n = 0");

    assertLost("40001", transaction::commit);

    assertThat(cluster.proposed()).isZero();
    assertThat(hold.held).isFalse();
  }

  /** Notes whether the log is held, and keeps nothing back. */
  private static final class Hold implements LogHold.Source, LogHold {
    boolean held;
    Runnable poll;

    @Override
    public LogHold hold(SessionId session, String sql, BooleanSupplier wanted, Runnable newLook) {
      held = true;
      poll = newLook;
      return this;
    }

    @Override
    public boolean isWaitedFor() {
      return false;
    }

    @Override
    public boolean pass(BooleanSupplier proposal) {
      return proposal.getAsBoolean();
    }

    @Override
    public boolean isClosed() {
      return !held;
    }

    @Override
    public void close() {
      held = false;
    }
  }
}
