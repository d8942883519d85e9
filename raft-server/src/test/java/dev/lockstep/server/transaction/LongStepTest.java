package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.LeaderAndFollower.TestTransaction;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.log.ReplicatedLog.ReadIndexCompletion;
import dev.lockstep.sql.RandomKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps that take long, while commands of others are to be applied. */
@Tag("slow")
final class LongStepTest {
  /** Longer than the applying thread waits, also the longest time it does. */
  private static final String LONG = count(1_000_000);

  /** Never comes to its end in a test that passes. */
  private static final String ENDLESS = count(Long.MAX_VALUE);

  @TempDir Path directory;
  private final ExecutorService worker = Executors.newSingleThreadExecutor();
  private LeaderAndFollower cluster;
  private SessionId alice;
  private SessionId bob;

  private static String count(long rows) {
    return "(WITH RECURSIVE c(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM c WHERE x < "
        + rows
        + ") SELECT count(*) FROM c)";
  }

  @BeforeEach
  void open() {
    open(TransactionOptions.DEFAULT);
  }

  private void open(TransactionOptions options) {
    cluster =
        new LeaderAndFollower(directory.resolve(String.valueOf(options.stepMillisMax())), options);
    alice = cluster.openSession(1);
    bob = cluster.openSession(2);
    cluster.apply(new RaiseFormat(TestReplica.DATABASE, 2, RandomKey.draw()));
    cluster.execute(bob, "CREATE TABLE t(id INTEGER PRIMARY KEY, v)");
    cluster.execute(bob, "INSERT INTO t VALUES (1, 10)");
  }

  @AfterEach
  void close() {
    worker.shutdownNow();
    cluster.close();
  }

  /** Runs the step while commands come without a pause. */
  private CommandResult stepUnderLoad(TestTransaction transaction, String sql) throws Exception {
    Future<CommandResult> step = worker.submit(() -> transaction.step(sql));
    while (!step.isDone()) {
      cluster.execute(bob, "INSERT INTO t(v) VALUES (1)");
    }
    return step.get();
  }

  @Test
  void longReadGoesOnInAStateOfItsOwnAndHoldsUpNobody() throws Exception {
    cluster.registry().useReadIndex(read -> read.completed(cluster.leader.index, null));
    TestTransaction transaction = cluster.begin(alice);
    transaction.step("SELECT v FROM t WHERE id = 1");
    CommandResult result = stepUnderLoad(transaction, "SELECT count(*), " + LONG + " FROM t");
    assertThat(result).isInstanceOf(Executed.class);
    assertThat(cluster.counter("stepsInterrupted")).isEqualTo(1);
    assertThat(Integer.parseInt(cluster.leader.query("SELECT count(*) FROM t").get(0)))
        .isGreaterThan(2);

    // Later reads see the same state, and need no turn.
    TestTransaction other = cluster.begin(bob).request();
    assertThat(other.hasTurn()).isTrue();
    other.run("DELETE FROM t");
    other.commit();
    cluster.deliverAll();
    CommandResult again = transaction.step("SELECT v FROM t WHERE id = 1");
    assertThat(transaction.script.get(2).seen()).isEqualTo(transaction.script.get(0).seen());
    assertThat(again).isInstanceOf(Executed.class);
    assertThat(transaction.commit()).isFalse();
    cluster.assertEqual();
  }

  /** What it has read before was not compared with that state. */
  @Test
  void moveToAStateOfItsOwnThatWasCancelledProvesNothing() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    List<ReadIndexCompletion> asked = new ArrayList<>();
    AtomicBoolean cancelling = new AtomicBoolean();
    cluster
        .registry()
        .useReadIndex(
            read -> {
              asked.add(read);
              if (asked.size() == 2) {
                // That of the beginning is never answered.
                cancelling.set(true);
                read.completed(cluster.leader.index, null);
              }
            });
    transaction.step("SELECT v, " + count(3_000_000) + " FROM t WHERE id = 1");

    Future<CommandResult> step = worker.submit(() -> transaction.step("SELECT " + ENDLESS));
    while (!step.isDone()) {
      if (cancelling.get()) {
        transaction.provisional.cancel();
      } else {
        cluster.execute(bob, "UPDATE t SET v = v + 1 WHERE id = 1");
      }
    }

    assertThat(((Failed) step.get()).sqlState()).isEqualTo("57014");
    assertThat(transaction.provisional.hasReadOneState()).isFalse();
    assertThatThrownBy(transaction::commit)
        .isInstanceOfSatisfying(
            TransactionLostException.class, e -> assertThat(e.sqlState()).isEqualTo("40001"));
  }

  @Test
  void writeAfterALongReadIsOnThePresentState() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    stepUnderLoad(transaction, "SELECT v, " + LONG + " FROM t WHERE id = 1");
    transaction.step("UPDATE t SET v = v + 1 WHERE id = 1");
    transaction.commit();
    cluster.deliverAll();
    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    cluster.assertEqual();
  }

  @Test
  void requestThatHasPassedItsTurnOnMayTakeMoreSteps() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    stepUnderLoad(transaction, "SELECT " + LONG);
    transaction.request();
    transaction.provisional.step(List.of(TestReplica.statement("SELECT 1")));
    transaction.provisional.step(List.of(TestReplica.statement("UPDATE t SET v = 5 WHERE id = 1")));
    transaction.provisional.requestEnded();
    transaction.commit();
    cluster.deliverAll();
    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    cluster.assertEqual();
  }

  @Test
  void longReadOfWhatHasChangedSinceIsNoGroundToWrite() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    stepUnderLoad(transaction, "SELECT count(*), " + LONG + " FROM t");
    cluster.execute(bob, "DELETE FROM t");
    assertThatThrownBy(() -> transaction.step("INSERT INTO t VALUES (100, 1)"))
        .isInstanceOfSatisfying(
            TransactionLostException.class, e -> assertThat(e.sqlState()).isEqualTo("40001"));
  }

  @ParameterizedTest
  @CsvSource({"10, 0, 0", "150, 0, 1", "150, 20, 0"})
  void longTransactionThatHadToRunAgainKeepsTheWriterUnlessItsClientPauses(
      int steps, long pauseSeconds, long reservations) throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    for (int i = 0; i < steps; i++) {
      transaction.step("UPDATE t SET v = v + 1 WHERE id = 1");
    }
    cluster.execute(bob, "INSERT INTO t VALUES (2, 0)");
    cluster.leader.nanoTime.addAndGet(TimeUnit.SECONDS.toNanos(pauseSeconds));

    transaction.step("UPDATE t SET v = v + 1 WHERE id = 1");
    transaction.commit();
    cluster.deliverAll();

    assertThat(cluster.counter("reservations")).isEqualTo(reservations);
    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    cluster.assertEqual();
  }

  @Test
  void longWriteIsInterruptedAFewTimesAndThenRunsToItsEnd() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    CommandResult result = stepUnderLoad(transaction, "UPDATE t SET v = " + LONG + " WHERE id = 1");
    assertThat(result).isInstanceOf(Executed.class);
    assertThat(cluster.counter("stepsInterrupted"))
        .isBetween(1L, (long) StepPatience.INTERRUPTIONS_MAX);
    transaction.commit();
    cluster.deliverAll();
    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.leader.query("SELECT v FROM t WHERE id = 1")).containsExactly("1000000");
    cluster.assertEqual();
  }

  @Test
  void writeThatTakesTooLongEndsItsTransactionWithAnAnswerOfItsOwn() {
    cluster.close();
    open(new TransactionOptions(TransactionLimits.DEFAULT, 5, 1_000, 100, 64, 1 << 20));
    TestTransaction transaction = cluster.begin(alice);
    assertThatThrownBy(
            () -> stepUnderLoad(transaction, "UPDATE t SET v = " + ENDLESS + " WHERE id = 1"))
        .isInstanceOf(ExecutionException.class)
        .cause()
        .isInstanceOfSatisfying(
            TransactionLostException.class, e -> assertThat(e.sqlState()).isEqualTo("25L01"))
        .hasMessageContaining("more than 100 ms");
    assertThat(cluster.registry().count()).isZero();
    cluster.execute(bob, "INSERT INTO t(v) VALUES (1)");
  }

  /** What others write waits before the log, as a node has it. */
  private final class Holds implements LogHold.Source, LogHold {
    private volatile boolean held;
    private volatile boolean waitedFor = true;
    private volatile Runnable look;

    synchronized void unlessHeld(Runnable others) {
      if (!held) {
        others.run();
      }
    }

    @Override
    public synchronized LogHold hold(
        SessionId session, String sql, BooleanSupplier wanted, Runnable newLook) {
      held = true;
      look = newLook;
      return this;
    }

    @Override
    public boolean isWaitedFor() {
      return waitedFor;
    }

    @Override
    public boolean pass(BooleanSupplier proposal) {
      boolean given = proposal.getAsBoolean();
      cluster.overtake();
      return given;
    }

    @Override
    public synchronized void close() {
      held = false;
    }
  }

  /** Runs a step that takes long, while others write until they have to wait. */
  private CommandResult stepUntilHeld(TestTransaction transaction, Holds holds) throws Exception {
    Future<CommandResult> step =
        worker.submit(
            () -> transaction.step("UPDATE t SET v = " + count(3_000_000) + " WHERE id = 1"));
    while (!step.isDone() && !holds.held) {
      holds.unlessHeld(() -> cluster.execute(bob, "INSERT INTO t(v) VALUES (1)"));
    }
    return step.get();
  }

  @Test
  void transactionThatOthersInterruptTooOftenHasTheLogForItselfUntilItsCommit() throws Exception {
    Holds holds = new Holds();
    cluster.registry().useHolds(holds);
    TestTransaction transaction = cluster.begin(alice);
    assertThat(stepUntilHeld(transaction, holds)).isInstanceOf(Executed.class);
    assertThat(cluster.counter("stepsInterrupted")).isEqualTo(StepPatience.INTERRUPTIONS_MAX);
    assertThat(holds.held).isTrue();

    transaction.step("INSERT INTO t(v) VALUES (2)");
    transaction.commit();
    assertThat(holds.held).isFalse();
    cluster.execute(bob, "INSERT INTO t(v) VALUES (3)");
    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.counter("committedInPlace")).isEqualTo(1);
    cluster.assertEqual();
  }

  @Test
  void nobodyWaitsForAClientThatPausesLongerThanItsStepsTake() throws Exception {
    Holds holds = new Holds();
    cluster.registry().useHolds(holds);
    TestTransaction transaction = cluster.begin(alice);
    holds.waitedFor = false;
    stepUntilHeld(transaction, holds);
    holds.look.run();
    assertThat(holds.held).as("while the next request may come").isTrue();
    cluster.leader.nanoTime.addAndGet(TimeUnit.HOURS.toNanos(1));
    holds.look.run();
    assertThat(holds.held).isFalse();

    cluster.execute(bob, "INSERT INTO t(v) VALUES (1)");
    transaction.step("INSERT INTO t(v) VALUES (2)");
    assertThat(holds.held).isTrue();
    holds.look.run();
    assertThat(holds.held).isFalse();
  }

  /** It would undo the steps, and its commit would have to wait for theirs. */
  @Test
  void noOtherTransactionComesBetweenTheStepsOfOneThatHasTheLogForItself() throws Exception {
    Holds holds = new Holds();
    cluster.registry().useHolds(holds);
    TestTransaction transaction = cluster.begin(alice);
    stepUntilHeld(transaction, holds);
    cluster.leader.nanoTime.addAndGet(TimeUnit.HOURS.toNanos(1));

    TestTransaction other = cluster.begin(bob).request();
    assertThat(other.hasTurn()).isFalse();
    transaction.step("INSERT INTO t(v) VALUES (2)");
    transaction.commit();

    assertThat(other.hasTurn()).isTrue();
    cluster.deliverAll();
    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.counter("committedInPlace")).isEqualTo(1);
  }

  @Test
  void otherTransactionsHaveTheTurnWhenTheClientOfOneThatHasTheLogForItselfPauses()
      throws Exception {
    Holds holds = new Holds();
    cluster.registry().useHolds(holds);
    stepUntilHeld(cluster.begin(alice), holds);
    TestTransaction other = cluster.begin(bob).request();
    cluster.leader.nanoTime.addAndGet(TimeUnit.HOURS.toNanos(1));

    holds.look.run();
    cluster.registry().lend();

    assertThat(other.hasTurn()).isTrue();
  }

  @Test
  void commitOfOneThatHasTheLogForItselfStaysBehindWhatItsStepsHaveSeen() throws Exception {
    Holds holds = new Holds();
    cluster.registry().useHolds(holds);
    TestTransaction transaction = cluster.begin(alice);
    stepUntilHeld(transaction, holds);
    TestTransaction other = cluster.begin(bob, TransactionMode.OPTIMISTIC);
    other.step("INSERT INTO t(v) VALUES (7)");
    other.commit();

    transaction.step("SELECT count(*) FROM t");
    transaction.commit();
    cluster.deliverAll();

    assertThat(other.committed()).isEqualTo(Done.INSTANCE);
    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    cluster.assertEqual();
  }

  @ParameterizedTest(name = "by a transaction: {0}")
  @ValueSource(booleans = {false, true})
  void othersDoNotWaitForeverForATransactionThatHasTheLogForItself(boolean forTurn)
      throws Exception {
    cluster.close();
    open(new TransactionOptions(TransactionLimits.DEFAULT, 5, 1_000, 100, 64, 1 << 20));
    Holds holds = new Holds();
    cluster.registry().useHolds(holds);
    TestTransaction transaction = cluster.begin(alice);
    holds.waitedFor = !forTurn;
    Future<CommandResult> step =
        worker.submit(() -> transaction.step("UPDATE t SET v = " + ENDLESS));
    TestTransaction other = null;
    while (!step.isDone()) {
      holds.unlessHeld(() -> cluster.execute(bob, "INSERT INTO t(v) VALUES (1)"));
      if (holds.look != null) {
        if (forTurn && other == null) {
          other = cluster.begin(bob).request();
        }
        cluster.leader.nanoTime.addAndGet(1_000_000);
        holds.look.run();
      }
    }

    assertThatThrownBy(step::get)
        .cause()
        .isInstanceOfSatisfying(
            TransactionLostException.class, e -> assertThat(e.sqlState()).isEqualTo("25L01"));
    assertThat(holds.held).isFalse();
  }

  @Test
  void cancelledStepIsNoPartOfTheScript() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    transaction.step("UPDATE t SET v = 11 WHERE id = 1");
    Future<CommandResult> step =
        worker.submit(() -> transaction.step("UPDATE t SET v = " + ENDLESS));
    while (!step.isDone()) {
      transaction.provisional.cancel();
    }
    assertThat(((Failed) step.get()).sqlState()).isEqualTo("57014");
    transaction.step("INSERT INTO t VALUES (2, random())");
    transaction.commit();
    cluster.deliverAll();
    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.counter("committedInPlace")).isEqualTo(1);
    cluster.assertEqual();
  }

  @Test
  void readOnAStateOfItsOwnCanBeCancelledAndTheTransactionGoesOn() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    stepUnderLoad(transaction, "SELECT v, random(), " + LONG + " FROM t WHERE id = 1");
    Future<CommandResult> step = worker.submit(() -> transaction.step("SELECT " + ENDLESS));
    while (!step.isDone()) {
      transaction.provisional.cancel();
    }
    assertThat(((Failed) step.get()).sqlState()).isEqualTo("57014");
    transaction.step("SELECT random()");
    transaction.step("UPDATE t SET v = random() WHERE id = 1");
    transaction.commit();
    cluster.deliverAll();
    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    cluster.assertEqual();
  }

  @Test
  void endOfTheLeadershipEndsALongRead() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    stepUnderLoad(transaction, "SELECT " + LONG + " FROM t WHERE id = 1");
    Future<CommandResult> step = worker.submit(() -> transaction.step("SELECT " + ENDLESS));
    while (!step.isDone()) {
      cluster.leader.replica.leadershipLost(null);
    }
    assertThatThrownBy(step::get)
        .cause()
        .isInstanceOfSatisfying(
            TransactionLostException.class, e -> assertThat(e.sqlState()).isEqualTo("57P03"));
  }
}
