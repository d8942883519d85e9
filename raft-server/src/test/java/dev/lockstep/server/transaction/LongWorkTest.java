package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.apply.WriterAccess;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.transaction.state.BlockingBudget;
import dev.lockstep.server.transaction.state.LogHold;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionOptions;
import dev.lockstep.server.transaction.state.TransactionView;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps that take long, beside the work of others. */
@Tag("slow")
final class LongWorkTest extends TransactionFixture {
  /** Longer than the applying thread waits, also the longest time it does. */
  private static final String LONG = count(1_000_000);

  /** Never comes to its end in a test that passes. */
  private static final String ENDLESS = count(Long.MAX_VALUE);

  private final ExecutorService worker = Executors.newSingleThreadExecutor();

  private static String count(long rows) {
    return "(WITH RECURSIVE c(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM c WHERE x < "
        + rows
        + ") SELECT count(*) FROM c)";
  }

  @BeforeEach
  void createTable() {
    given("CREATE TABLE t(id INTEGER PRIMARY KEY, v)", "INSERT INTO t VALUES (1, 10)");
  }

  private void reopenWithSmallBudget() {
    cluster.close();
    open(
        directory.resolve("small"),
        new TransactionOptions(TransactionLimits.DEFAULT, 5, 1_000, 100, 64, 1 << 20));
    createTable();
  }

  @AfterEach
  void stopWorker() {
    worker.shutdownNow();
  }

  /** Runs the step while commands come without a pause. */
  private CommandResult stepUnderLoad(TestTransaction transaction, String sql) throws Exception {
    Future<CommandResult> step = worker.submit(() -> transaction.step(sql));
    while (!step.isDone()) {
      cluster.execute(bob, "INSERT INTO t(v) VALUES (1)");
    }
    return step.get();
  }

  /** Begins a step that never ends, and returns when the counter shows that it runs. */
  private Future<CommandResult> runEndlessly(
      TestTransaction transaction, String sql, String counter) {
    long before = cluster.counter(counter);
    Future<CommandResult> step = worker.submit(() -> transaction.step(sql));
    while (!step.isDone() && cluster.counter(counter) == before) {
      Thread.yield();
    }
    return step;
  }

  @Test
  void longReadStaysOnItsSnapshotAndIsNotInterrupted() throws Exception {
    TestTransaction transaction = begin(alice, "SELECT v FROM t WHERE id = 1");

    assertThat(stepUnderLoad(transaction, "SELECT count(*), " + LONG + " FROM t"))
        .isInstanceOf(Executed.class);
    assertThat(cluster.counter("stepsInterrupted")).isZero();
    commit(begin(bob, "DELETE FROM t"));

    assertThat(rowsOf(transaction.step("SELECT v FROM t WHERE id = 1"))).containsExactly("10");
    assertThat(transaction.commit()).isFalse();
  }

  @ParameterizedTest(name = "it has written: {0}")
  @ValueSource(booleans = {false, true})
  void longQueryDoesNotStopTransactionsOnOtherTables(boolean hasWritten) throws Exception {
    given("CREATE TABLE other(v)");
    TestTransaction transaction =
        begin(alice, hasWritten ? "INSERT INTO other VALUES (1)" : "SELECT 1");
    Future<CommandResult> step = runEndlessly(transaction, "SELECT " + ENDLESS, "readerSteps");

    commit(begin(bob, "UPDATE t SET v = 11 WHERE id = 1"));

    assertThat(step).isNotDone();
    transaction.rollback();
    assertThatThrownBy(step::get).hasCauseInstanceOf(TransactionLostException.class);
  }

  @Test
  void waitingTransactionEndsAStepOnTheWriterLikeAWaitingWrite() throws Exception {
    reopenWithSmallBudget();
    given("CREATE TABLE other(v)");
    Future<CommandResult> step =
        runEndlessly(begin(alice), "UPDATE t SET v = " + ENDLESS, "writerSteps");

    TestTransaction other = begin(bob).send("INSERT INTO other VALUES (1)");
    while (!step.isDone()) {
      if (!other.waits()) {
        other.rollback();
        other = begin(bob).send("INSERT INTO other VALUES (1)");
      }
      cluster.pass(1);
      cluster.expire();
    }

    assertThatThrownBy(step::get)
        .cause()
        .isInstanceOfSatisfying(
            TransactionLostException.class, e -> assertThat(e.sqlState()).isEqualTo("25L01"));
    other.answer();
    commit(other);
  }

  /** Nobody could interrupt them in the applying thread. */
  @Test
  void longStepsThatWereUndoneRunAgainBeforeTheirCommitIsProposed() throws Exception {
    TestTransaction transaction = begin(alice, "UPDATE t SET v = " + LONG + " WHERE id = 1");
    given("INSERT INTO t VALUES (2, 0)");

    commit(transaction);

    assertThat(cluster.counter("committedInPlace")).isEqualTo(1);
    assertThat(cluster.counter("certified")).isZero();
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
    cluster.pass(1_000 * pauseSeconds);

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
        .isBetween(1L, (long) BlockingBudget.INTERRUPTIONS_MAX);
    transaction.commit();
    cluster.deliverAll();
    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.leader.query("SELECT v FROM t WHERE id = 1")).containsExactly("1000000");
    cluster.assertEqual();
  }

  @Test
  void writeThatTakesTooLongEndsItsTransactionWithAnAnswerOfItsOwn() {
    reopenWithSmallBudget();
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
    private volatile Runnable poll;

    synchronized void unlessHeld(Runnable others) {
      if (!held) {
        others.run();
      }
    }

    @Override
    public synchronized LogHold hold(
        SessionId session, String sql, BooleanSupplier wanted, Runnable newLook) {
      held = true;
      poll = newLook;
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
    assertThat(cluster.counter("stepsInterrupted")).isEqualTo(BlockingBudget.INTERRUPTIONS_MAX);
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
    holds.poll.run();
    assertThat(holds.held).as("while the next request may come").isTrue();
    cluster.pass(3_600_000);
    holds.poll.run();
    assertThat(holds.held).isFalse();

    cluster.execute(bob, "INSERT INTO t(v) VALUES (1)");
    transaction.step("INSERT INTO t(v) VALUES (2)");
    assertThat(holds.held).isTrue();
    holds.poll.run();
    assertThat(holds.held).isFalse();
  }

  /** Without a hold, the write would be in the log, and all reads would wait for it. */
  @Test
  void slowStepAfterAPauseLetsAWaitingWriteThroughAndHoldsTheLogAgain() throws Exception {
    Holds holds = new Holds();
    cluster.registry().useHolds(holds);
    TestTransaction transaction = cluster.begin(alice);
    holds.waitedFor = false;
    stepUntilHeld(transaction, holds);
    cluster.pass(3_600_000);
    holds.poll.run();
    assertThat(holds.held).isFalse();

    Future<CommandResult> step =
        worker.submit(() -> transaction.step("UPDATE t SET v = " + ENDLESS + " WHERE id = 1"));
    while (!step.isDone() && !cluster.leader.replica.access().lock().isRunningFor(1)) {
      Thread.yield();
    }
    holds.unlessHeld(() -> cluster.execute(bob, "INSERT INTO t(v) VALUES (1)"));

    await().atMost(Duration.ofMinutes(2)).until(() -> holds.held || step.isDone());
    assertThat(step).isNotDone();
    transaction.rollback();
    assertThatThrownBy(step::get).hasCauseInstanceOf(TransactionLostException.class);
  }

  @Test
  void migrationHoldsTheLogFromItsFirstDefinitionAndThroughAPause() throws Exception {
    Holds holds = new Holds();
    cluster.registry().useHolds(holds);
    TestTransaction transaction = begin(alice, "ALTER TABLE t ADD COLUMN w");
    assertThat(holds.held).isTrue();
    while (progress().workMillis() <= 200) {
      transaction.step("UPDATE t SET w = " + LONG);
    }

    cluster.pass(200);
    holds.poll.run();
    holds.unlessHeld(() -> cluster.execute(bob, "INSERT INTO t(v) VALUES (1)"));
    transaction.step("CREATE TABLE tag(v)");
    assertThat(progress().runs()).isEqualTo(1);

    cluster.pass(10_000);
    holds.poll.run();
    holds.unlessHeld(() -> cluster.execute(bob, "UPDATE t SET v = 11"));
    transaction.step("INSERT INTO tag VALUES (1)");
    assertThat(progress().runs()).as("after too long a pause").isEqualTo(2);
    commit(transaction);
    cluster.assertEqual();
  }

  private TransactionView.Progress progress() {
    return cluster.registry().views().get(0).progress();
  }

  /** It would undo the steps, and its commit would have to wait for theirs. */
  @Test
  void noOtherTransactionComesBetweenTheStepsOfOneThatHasTheLogForItself() throws Exception {
    Holds holds = new Holds();
    cluster.registry().useHolds(holds);
    TestTransaction transaction = cluster.begin(alice);
    stepUntilHeld(transaction, holds);
    cluster.pass(2_000);

    TestTransaction other = begin(bob).send("INSERT INTO t(v) VALUES (7)");
    assertThat(other.waits()).isTrue();
    transaction.step("INSERT INTO t(v) VALUES (2)");
    transaction.commit();

    cluster.deliverAll();
    assertThat(other.waits()).isFalse();
    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.counter("committedInPlace")).isEqualTo(1);
  }

  @Test
  void otherTransactionsGoOnWhenTheClientOfOneThatHasTheLogForItselfPauses() throws Exception {
    Holds holds = new Holds();
    cluster.registry().useHolds(holds);
    stepUntilHeld(cluster.begin(alice), holds);
    TestTransaction other = begin(bob).send("INSERT INTO t(v) VALUES (7)");
    cluster.pass(9_000);

    holds.poll.run();
    cluster.pass(10);

    assertThat(other.waits()).isFalse();
  }

  @Test
  void oneThatHasTheLogForItselfSeesACommitThatItWaitsFor() throws Exception {
    Holds holds = new Holds();
    cluster.registry().useHolds(holds);
    TestTransaction transaction = cluster.begin(alice);
    stepUntilHeld(transaction, holds);
    TestTransaction other = cluster.begin(bob, TransactionMode.OPTIMISTIC);
    other.step("INSERT INTO t(v) VALUES (7)");
    other.commit();

    assertThat(transaction.send("SELECT count(*) FROM t WHERE v = 7").waits()).isTrue();
    cluster.pass(9_000);
    holds.poll.run();
    assertThat(holds.held).as("it keeps back what it waits for").isFalse();
    cluster.deliverAll();
    assertThat(rowsOf(transaction.answer())).containsExactly("1");
    transaction.commit();
    cluster.deliverAll();

    assertThat(other.committed()).isEqualTo(Done.INSTANCE);
    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    cluster.assertEqual();
  }

  @ParameterizedTest(name = "by a transaction: {0}")
  @ValueSource(booleans = {false, true})
  void othersDoNotWaitForeverForATransactionThatHasTheLogForItself(boolean byTransaction)
      throws Exception {
    reopenWithSmallBudget();
    Holds holds = new Holds();
    cluster.registry().useHolds(holds);
    TestTransaction transaction = cluster.begin(alice);
    holds.waitedFor = !byTransaction;
    Future<CommandResult> step =
        worker.submit(() -> transaction.step("UPDATE t SET v = " + ENDLESS));
    TestTransaction other = null;
    while (!step.isDone()) {
      holds.unlessHeld(() -> cluster.execute(bob, "INSERT INTO t(v) VALUES (1)"));
      if (holds.poll != null) {
        if (byTransaction && other == null) {
          other = begin(bob).send("INSERT INTO t(v) VALUES (7)");
        }
        cluster.pass(1);
        holds.poll.run();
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
    cluster.assertEqual();
  }

  @Test
  void readOnASnapshotCanBeCancelledAndTheTransactionGoesOn() throws Exception {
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

  /** SQLite looks every 1,000 operations whether to go on, and counts those of former runs. */
  @Test
  void cancelWhileATransactionBeginsLeavesNothingOpen() throws Exception {
    WriterAccess access = cluster.leader.replica.access();
    for (int i = 0; i < 1_000; i++) {
      access.lock().lock();
      try {
        access.runner().requestStop(true);
        access.begin(this, true);
      } finally {
        access.runner().requestStop(false);
        access.rollback();
        assertThat(access.connection().inTransaction()).isFalse();
        access.lock().unlock();
      }
    }
    given("CREATE TABLE other(a)");
    cluster.assertEqual();
  }
}
