package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.LeaderAndFollower.TestTransaction;
import dev.lockstep.server.command.CommandResult.Done;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.sqlite.ProgressHandler;

/**
 * Other threads end proposals at any moment, also while the leader's writer goes back to before
 * one. Each test tries every operation of SQLite at which that can happen.
 */
final class EndedProposalsTest {
  @TempDir Path directory;
  private LeaderAndFollower cluster;
  private SessionId alice;
  private SessionId bob;
  private SessionId carol;
  private SessionId dora;
  private final Meanwhile meanwhile = new Meanwhile();

  /** Which of two proposals comes to nothing before somebody looks, and which one while he does. */
  private enum Order {
    LATER_ONE_FIRST,
    EARLIER_ONE_FIRST,
    BOTH_MEANWHILE
  }

  /** Does something when SQLite has done so many operations on the leader's writer. */
  private static final class Meanwhile extends ProgressHandler {
    private int left;
    private Runnable action;

    void after(int operations, Runnable newAction) {
      left = operations;
      action = newAction;
    }

    /** Whether it has not come to that. */
    boolean isTooLate() {
      boolean tooLate = action != null;
      action = null;
      return tooLate;
    }

    @Override
    protected int progress() {
      if (action != null && left-- == 0) {
        Runnable now = action;
        action = null;
        now.run();
      }
      return 0;
    }
  }

  @BeforeEach
  void open() throws Exception {
    cluster = new LeaderAndFollower(directory);
    alice = cluster.openSession(1);
    bob = cluster.openSession(2);
    carol = cluster.openSession(3);
    dora = cluster.openSession(4);
    cluster.execute(alice, "CREATE TABLE account(id INTEGER PRIMARY KEY, balance INTEGER)");
    cluster.execute(alice, "INSERT INTO account VALUES (1, 100), (2, 100), (3, 0)");
    ProgressHandler.setHandler(
        cluster.leader.replica.access().connection().writer().connection(), 1, meanwhile);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private TestTransaction propose(SessionId session, String sql) throws TransactionLostException {
    TestTransaction transaction = cluster.begin(session);
    transaction.step(sql);
    transaction.commit();
    return transaction;
  }

  /**
   * Has them end: one now, and the other one at an operation of what follows. That begins with the
   * first one's end, which goes back to before it if nobody else uses the writer.
   */
  private void end(Order order, int operation, TestTransaction earlier, TestTransaction later) {
    switch (order) {
      case LATER_ONE_FIRST -> {
        meanwhile.after(operation, earlier.provisional::committed);
        later.provisional.committed();
      }
      case EARLIER_ONE_FIRST -> {
        meanwhile.after(operation, later.provisional::committed);
        earlier.provisional.committed();
      }
      case BOTH_MEANWHILE ->
          meanwhile.after(
              operation,
              () -> {
                later.provisional.committed();
                earlier.provisional.committed();
              });
    }
  }

  @ParameterizedTest
  @EnumSource(Order.class)
  void proposalThatStandsOnTwoThatFailIsAppliedAsOnAnyReplica(Order order) throws Exception {
    int operation = 0;
    do {
      TestTransaction earlier = propose(alice, "UPDATE account SET balance = 1 WHERE id = 1");
      TestTransaction later = propose(bob, "UPDATE account SET balance = 2 WHERE id = 2");
      TestTransaction kept = propose(dora, "UPDATE account SET balance = balance + 1 WHERE id = 3");
      TestTransaction looking = cluster.begin(carol, TransactionMode.OPTIMISTIC);
      looking.step("SELECT 1");

      end(order, operation, earlier, later);
      looking.step("SELECT 1");
      looking.step("SELECT 2");

      looking.provisional.rollback();
      cluster.fail(2);
      cluster.deliverAll();
      assertThat(kept.committed()).as("operation %d", operation).isEqualTo(Done.INSTANCE);
      operation++;
      assertThat(cluster.leader.query("SELECT balance FROM account"))
          .as("operation %d", operation)
          .isEqualTo(List.of("100", "100", String.valueOf(operation)));
      cluster.assertEqual();
    } while (!meanwhile.isTooLate());
    assertThat(operation).isGreaterThan(10);
  }

  @ParameterizedTest
  @EnumSource(Order.class)
  void entriesAreAppliedWhileProposalsBehindThemFail(Order order) throws Exception {
    int operation = 0;
    do {
      TestTransaction kept = propose(dora, "UPDATE account SET balance = balance + 1 WHERE id = 3");
      TestTransaction earlier = propose(alice, "UPDATE account SET balance = 1 WHERE id = 1");
      TestTransaction later = propose(bob, "UPDATE account SET balance = 2 WHERE id = 2");
      TestTransaction looking = cluster.begin(carol, TransactionMode.OPTIMISTIC);
      looking.step("SELECT 1");

      end(order, operation, earlier, later);
      cluster.deliver(1);
      looking.step("SELECT 1");

      looking.provisional.rollback();
      cluster.fail(2);
      cluster.execute(carol, "UPDATE account SET balance = balance WHERE id = 3");
      assertThat(kept.committed()).as("operation %d", operation).isEqualTo(Done.INSTANCE);
      operation++;
      assertThat(cluster.leader.query("SELECT balance FROM account"))
          .as("operation %d", operation)
          .isEqualTo(List.of("100", "100", String.valueOf(operation)));
      cluster.assertEqual();
    } while (!meanwhile.isTooLate());
    assertThat(operation).isGreaterThan(10);
  }
}
