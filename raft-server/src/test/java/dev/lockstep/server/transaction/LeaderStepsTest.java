package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.transaction.state.LogHold;
import dev.lockstep.server.transaction.state.TransactionLostException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A commit with a step that only the leader validates needs one hold on the log throughout. */
final class LeaderStepsTest {
  private enum Ends {
    NEVER,
    DURING_VALIDATION,
    BEFORE_PROPOSAL
  }

  private static final class Hold implements LogHold {
    private final Ends ends;
    private boolean closed;

    Hold(Ends ends) {
      this.ends = ends;
      this.closed = ends == Ends.DURING_VALIDATION;
    }

    @Override
    public boolean isWaitedFor() {
      return false;
    }

    @Override
    public boolean isClosed() {
      return closed;
    }

    @Override
    public boolean pass(BooleanSupplier proposal) {
      closed |= ends == Ends.BEFORE_PROPOSAL;
      return proposal.getAsBoolean();
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  private LeaderAndFollower cluster;
  private SessionId other;
  private TestTransaction transaction;

  @BeforeEach
  void readAndWrite(@TempDir Path directory) throws TransactionLostException {
    cluster = new LeaderAndFollower(directory);
    other = cluster.openSession(1);
    cluster.execute(other, "CREATE TABLE note (body)", "CREATE TABLE visit (token)");
    transaction = cluster.begin(cluster.openSession(2));
    transaction.step("SELECT count(*) FROM note");
    transaction.provisional.statements().keepLastStepFromReplicas();
    transaction.step("INSERT INTO visit VALUES (random()) RETURNING token");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void useHolds(Ends... ends) {
    Queue<Ends> next = new ArrayDeque<>(List.of(ends));
    cluster.registry().useHolds((session, sql, wanted, poll) -> new Hold(next.remove()));
  }

  @Test
  void replicasAcceptThePlaceholder() throws Exception {
    useHolds(Ends.NEVER);

    transaction.commit();
    cluster.deliverAll();

    assertThat(transaction.committed()).isEqualTo(CommandResult.Done.INSTANCE);
    cluster.assertEqual();
  }

  @Test
  void aWriteThatTheHoldWaitsForIsNoticed() {
    cluster
        .registry()
        .useHolds((session, sql, wanted, poll) -> {
          cluster.execute(other, "INSERT INTO note VALUES (1)");
          return new Hold(Ends.NEVER);
        });

    assertCommitFails();
  }

  @Test
  void theStepsAreValidatedAgainUnderANewHold() throws Exception {
    useHolds(Ends.DURING_VALIDATION, Ends.NEVER);

    assertThat(transaction.commit()).isTrue();
  }

  @Test
  void nothingIsProposedAfterTheHoldHasEnded() {
    useHolds(Ends.BEFORE_PROPOSAL);

    assertCommitFails();
  }

  private void assertCommitFails() {
    assertThatThrownBy(transaction::commit)
        .isInstanceOfSatisfying(
            TransactionLostException.class, lost -> assertThat(lost.sqlState()).isEqualTo("40001"));
    assertThat(cluster.proposed()).isZero();
  }
}
