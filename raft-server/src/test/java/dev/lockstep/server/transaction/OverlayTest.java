package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.LeaderAndFollower.TestTransaction;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.command.CommandResult;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Steps of several open transactions on the writer at once. */
final class OverlayTest {
  @TempDir Path directory;
  private LeaderAndFollower cluster;
  private final List<SessionId> sessions = new ArrayList<>();

  @BeforeEach
  void open() throws Exception {
    cluster = new LeaderAndFollower(directory);
    for (int i = 1; i <= 5; i++) {
      sessions.add(cluster.openSession(i));
    }
    cluster.execute(sessions.get(0), "CREATE TABLE t(id INTEGER PRIMARY KEY, v)");
    cluster.execute(sessions.get(0), "CREATE TABLE line(id INT PRIMARY KEY, of REFERENCES t, v)");
    cluster.execute(sessions.get(0), "CREATE TABLE other(id INTEGER PRIMARY KEY)");
    cluster.execute(sessions.get(0), "CREATE TABLE few(id INTEGER PRIMARY KEY, v CHECK (v < 2))");
    // So that nobody is alone.
    begin(4, "INSERT INTO other VALUES (1)");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static String insert(int id) {
    return "INSERT INTO t VALUES (" + id + ", 0)";
  }

  private static String add(int id) {
    return "UPDATE t SET v = v + 1 WHERE id = " + id;
  }

  private TestTransaction begin(int client, String... steps) throws Exception {
    TestTransaction transaction = cluster.begin(sessions.get(client));
    for (String sql : steps) {
      step(transaction, sql);
    }
    return transaction;
  }

  private StatementResult step(TestTransaction transaction, String sql) throws Exception {
    return resultOf(transaction.requestFor(cluster.intentOf(sql)).run(sql));
  }

  private static StatementResult resultOf(CommandResult result) {
    assertThat(result).isInstanceOf(CommandResult.Executed.class);
    return ((CommandResult.Executed) result).results().get(0);
  }

  private static long valueOf(StatementResult result) {
    RowReader row = new RowReader(result.rows().batch(), 1);
    assertThat(row.next()).isTrue();
    return row.integer(0);
  }

  /** The rows of t, to a transaction that is believed to want one of them only. */
  private long countByMistake(int client) throws Exception {
    TestTransaction reader = cluster.begin(sessions.get(client));
    reader.requestFor(cluster.intentOf("SELECT v FROM t WHERE id = 99"));
    return valueOf(resultOf(reader.run("SELECT count(*) FROM t")));
  }

  /** Lets time pass until the request has the rows of idle transactions. */
  private TestTransaction borrow(TestTransaction transaction, String sql) {
    transaction.requestFor(cluster.intentOf(sql));
    cluster.leader.nanoTime.addAndGet(TimeUnit.SECONDS.toNanos(2));
    cluster.registry().lend();
    return transaction;
  }

  /** So that a transaction which ends is not undone at once. */
  private void whileWriterIsTaken(Runnable action) {
    WriterLock lock = cluster.registry().access().lock();
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }

  @Test
  void changesOnDifferentRowsRunOnceBeforeTheirCommit() throws Exception {
    TestTransaction first = begin(0, insert(1));
    TestTransaction second = begin(1, insert(2));
    long replays = cluster.counter("replays");

    step(first, "INSERT INTO line VALUES (1, 1, 0)");
    step(second, "INSERT INTO line VALUES (2, 2, 0)");
    step(first, add(1));
    first.commit();
    step(begin(2), add(1));
    second.commit();

    assertThat(cluster.counter("replays")).isEqualTo(replays);
    cluster.deliverAll();
    assertThat(cluster.leader.query("SELECT v FROM t")).containsExactly("1", "0");
    cluster.assertEqual();
  }

  @Test
  void queryNeverSeesAnOpenTransactionEvenIfItsFootprintIsWrong() throws Exception {
    begin(0, insert(1));

    assertThat(countByMistake(1)).isZero();
  }

  @Test
  void stepsComeBackWhenTheyAreNeeded() throws Exception {
    TestTransaction first = begin(0, insert(1), insert(2), "INSERT INTO line VALUES (1, 1, 0)");
    assertThat(countByMistake(1)).isZero();
    long replays = cluster.counter("replays");

    assertThat(step(first, "UPDATE line SET v = 1 WHERE id = 1").updateCounts()).containsExactly(1);

    assertThat(cluster.counter("replays")).isEqualTo(replays + 1);
  }

  @Test
  void whoBorrowsARowDoesNotSeeTheLendersChange() throws Exception {
    TestTransaction lender = begin(0, insert(1));
    TestTransaction borrower = begin(1, insert(2));

    resultOf(borrow(borrower, insert(1)).run(insert(1)));
    borrower.commit();

    assertThatThrownBy(() -> step(lender, add(1))).hasMessageContaining("could not serialize");
  }

  @Test
  void rolledBackChangeIsNotSeen() throws Exception {
    TestTransaction gone = begin(0, insert(1));
    TestTransaction other = begin(1, insert(2));

    whileWriterIsTaken(gone.provisional::rollback);

    assertThat(step(other, add(1)).updateCounts()).containsExactly(0);
  }

  @Test
  void changeOfAProposalThatHasFailedIsNotSeen() throws Exception {
    begin(0, insert(1)).commit();

    whileWriterIsTaken(() -> cluster.fail(1));

    assertThat(step(begin(1), add(1)).updateCounts()).containsExactly(0);
  }

  @Test
  void onlyTheNeededStepsOfProposedTransactionsRunInTheirOrder() throws Exception {
    begin(0, insert(1), insert(2)).commit();
    begin(1, "UPDATE t SET v = 5 WHERE id = 1").commit();
    begin(2, add(1)).commit();

    TestTransaction reader = begin(3);
    reader.requestFor(cluster.intentOf("SELECT v FROM t WHERE id = 1"));

    assertThat(valueOf(resultOf(reader.run("SELECT 10 * count(*) + sum(v) FROM t")))).isEqualTo(16);
  }

  @Test
  void rowidsThatSqliteChoosesAreThoseOfTheLogsOrder() throws Exception {
    TestTransaction first = begin(0, "INSERT INTO t (v) VALUES (10)");
    begin(1, "INSERT INTO t (v) VALUES (20)").commit();
    first.commit();

    StatementResult result = step(begin(2), "UPDATE t SET v = 0 WHERE id = 1 AND v = 20");

    assertThat(result.updateCounts()).containsExactly(1);
  }

  @Test
  void nobodyStandsOnAProposalThatAnAutocommitWriteHasOvertaken() throws Exception {
    begin(0, add(2), insert(1)).commit();
    SessionId other = sessions.get(2);
    cluster.propose(TestReplica.execute(other, cluster.nextSequence(other), insert(2)));
    cluster.overtake();
    cluster.deliver(1);

    assertThat(step(begin(1), add(1)).updateCounts()).containsExactly(0);
  }

  @Test
  void nobodyStandsOnAProposalWhoseRowsWereLentAndChanged() throws Exception {
    TestTransaction lender = begin(0, add(2), insert(1));
    TestTransaction borrower = borrow(begin(1), insert(2));
    borrower.run(insert(2));
    borrower.commit();
    lender.commit();

    assertThat(step(begin(2), add(1)).updateCounts()).containsExactly(0);
  }

  /** A step that stood on too much or too little shows another count or error at its commit. */
  @Test
  void crowdThatAddsAndRemovesFewRowsInOneOrderLosesNothing() throws Exception {
    Random random = new Random(1);
    for (int round = 0; round < 300; round++) {
      Map<TestTransaction, Deque<String>> open = new LinkedHashMap<>();
      for (int client = 0; client < 4; client++) {
        Deque<String> steps = new ArrayDeque<>();
        random.ints(4, 1, 9).sorted().forEach(id -> steps.add(anyChange(random, id)));
        TestTransaction next = cluster.begin(sessions.get(client));
        open.put(next.requestFor(cluster.intentOf(steps.peek())), steps);
      }
      while (!open.isEmpty()) {
        advanceOne(open, random);
        cluster.deliver(random.nextInt(8) == 0 ? random.nextInt(cluster.proposed() + 1) : 0);
      }
      cluster.deliverAll();
    }

    assertThat(cluster.counter("certified")).isGreaterThan(100);
    assertThat(cluster.counter("lostAtCommit")).isZero();
    cluster.assertEqual();
  }

  private static String anyChange(Random random, int id) {
    return switch (random.nextInt(3)) {
      case 0 -> "INSERT INTO few VALUES (" + id + ", 0)";
      case 1 -> "DELETE FROM few WHERE id = " + id;
      default -> "UPDATE few SET v = v + 1 WHERE id = " + id;
    };
  }

  private void advanceOne(Map<TestTransaction, Deque<String>> open, Random random)
      throws Exception {
    List<TestTransaction> ready = open.keySet().stream().filter(TestTransaction::hasTurn).toList();
    TestTransaction next = ready.get(random.nextInt(ready.size()));
    Deque<String> steps = open.get(next);
    next.run(steps.poll());
    if (!steps.isEmpty()) {
      next.requestFor(cluster.intentOf(steps.peek()));
      return;
    }
    open.remove(next);
    if (random.nextInt(5) == 0) {
      next.provisional.rollback();
    } else {
      next.commit();
    }
  }
}
