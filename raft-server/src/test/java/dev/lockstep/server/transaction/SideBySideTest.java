package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.LeaderAndFollower.TestTransaction;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Transactions that tell which rows they touch. The clock stands still unless a test moves it. */
final class SideBySideTest {
  @TempDir Path directory;
  private LeaderAndFollower cluster;
  private final List<SessionId> sessions = new ArrayList<>();

  @BeforeEach
  void open() {
    cluster = new LeaderAndFollower(directory);
    for (int i = 1; i <= 6; i++) {
      sessions.add(cluster.openSession(i));
    }
    cluster.execute(sessions.get(0), "CREATE TABLE t(id INTEGER PRIMARY KEY, v)");
    cluster.execute(sessions.get(0), "INSERT INTO t VALUES (1, 0), (2, 0), (3, 0), (4, 0)");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static String add(int id) {
    return "UPDATE t SET v = v + 1 WHERE id = " + id;
  }

  private static String read(int id) {
    return "SELECT v FROM t WHERE id = " + id;
  }

  private TestTransaction begin(int client, String... steps) throws Exception {
    TestTransaction transaction = cluster.begin(sessions.get(client));
    for (String sql : steps) {
      ask(transaction, sql).run(sql);
    }
    return transaction;
  }

  private TestTransaction ask(TestTransaction transaction, String sql) {
    return transaction.requestFor(cluster.intentOf(sql));
  }

  private void assertStored(String... values) throws Exception {
    cluster.deliverAll();
    assertThat(cluster.leader.query("SELECT v FROM t")).containsExactly(values);
    assertThat(cluster.counter("lostAtCommit")).isZero();
    cluster.assertEqual();
  }

  private void earnTrust() throws Exception {
    for (int i = 0; i < Habit.TRUSTED; i++) {
      begin(0, read(100 + i), add(100 + i)).commit();
      cluster.deliverAll();
    }
  }

  @Test
  void isUrgentOnlyBetweenAFirstQueryAndTheNextStep() throws Exception {
    TestTransaction reader = begin(0);
    assertThat(reader.provisional.hasReadOnce()).isFalse();
    ask(reader, read(1)).run(read(1));
    assertThat(reader.provisional.hasReadOnce()).isTrue();
    ask(reader, read(2)).run(read(2));
    assertThat(reader.provisional.hasReadOnce()).isFalse();
    reader.provisional.rollback();

    assertThat(begin(1, add(3)).provisional.hasReadOnce()).isFalse();
  }

  @Test
  void onlyWhoWantsTheSameRowWaits() throws Exception {
    TestTransaction first = begin(0, add(1));
    TestTransaction same = ask(begin(1), add(1));
    begin(2, add(2)).commit();

    assertThat(same.hasTurn()).isFalse();
    TransactionView waiting = cluster.registry().views().get(1);
    assertThat(waiting.waitsFor()).isEqualTo(first.provisional.number());
    assertThat(waiting.waitsOn()).isEqualTo("t [1]");

    first.commit();
    same.run(add(1));
    same.commit();
    assertStored("2", "1", "0", "0");
  }

  @Test
  void youngestGivesWayInADeadlockAndBothCommit() throws Exception {
    TestTransaction older = begin(0, add(1));
    TestTransaction younger = begin(1, add(2));

    ask(older, add(2));
    assertThat(ask(younger, add(1)).hasTurn()).isFalse();
    older.run(add(2));
    older.commit();
    younger.run(add(1));
    younger.commit();

    assertThat(cluster.counter("deadlocks")).isEqualTo(1);
    assertStored("2", "2", "0", "0");
  }

  @Test
  void whoHasReadNothingGivesWayFirst() throws Exception {
    TestTransaction older = begin(0, add(1));
    TestTransaction younger = begin(1, read(2));

    ask(older, add(2));
    ask(younger, add(1)).run(add(1));
    younger.commit();
    older.run(add(2));
    older.commit();

    assertStored("2", "1", "0", "0");
  }

  @Test
  void readersGoOneAtATimeUntilTheyHaveSeldomMet() throws Exception {
    TestTransaction first = begin(0, read(1));
    TestTransaction second = ask(begin(1), read(2));
    assertThat(second.hasTurn()).isFalse();
    first.provisional.rollback();
    second.provisional.rollback();

    earnTrust();

    begin(0, read(1));
    assertThat(ask(begin(1), read(2)).hasTurn()).isTrue();
    assertThat(ask(begin(2), read(1)).hasTurn()).as("both would change it next").isFalse();
  }

  @ParameterizedTest
  @CsvSource({"16, 16, true", "15, 15, false", "30, 10, false"})
  void firstReadersAreTrustedSoonIfNoTwoHadTheSameRow(int commits, int rows, boolean trusted)
      throws Exception {
    for (int i = 0; i < commits; i++) {
      begin(0, read(100 + i % rows), add(100 + i % rows), add(200 + i)).commit();
      cluster.deliverAll();
    }

    begin(0, read(1));
    assertThat(ask(begin(1), read(2)).hasTurn()).isEqualTo(trusted);
  }

  @Test
  void whoGivesWayIsLostIfWhatItReadHasChanged() throws Exception {
    earnTrust();
    TestTransaction older = begin(0, read(1));
    TestTransaction younger = begin(1, read(2));
    begin(2, add(3));

    ask(younger, read(1));
    ask(older, add(2)).run(add(2));
    older.commit();

    assertThatThrownBy(() -> younger.run(read(1))).hasMessageContaining("could not serialize");
  }

  @Test
  void nobodySeesHalfOfAnAutocommitWrite() throws Exception {
    begin(0, add(3));
    TestTransaction reader = begin(1, read(1));

    cluster.execute(sessions.get(2), "UPDATE t SET v = 7 WHERE id < 3");

    assertThatThrownBy(() -> ask(reader, read(2)).run(read(2)))
        .hasMessageContaining("could not serialize");
  }

  @Test
  void whoFindsNoRowThatItMayInsertKeepsTheNextOneWaiting() throws Exception {
    for (int i = 0; i < Habit.TRUSTED; i++) {
      begin(0, read(100 + i), "INSERT INTO t VALUES (" + (100 + i) + ", 0)").commit();
      cluster.deliverAll();
    }

    begin(0, read(5));

    assertThat(ask(begin(1), read(6)).hasTurn()).isTrue();
    assertThat(ask(begin(2), read(5)).hasTurn()).isFalse();
  }

  @Test
  void nobodyReadsFromACommitThatMayBreakADeferredConstraint() throws Exception {
    cluster.execute(
        sessions.get(0), "CREATE TABLE c(of REFERENCES t DEFERRABLE INITIALLY DEFERRED)");
    begin(0, add(1), "INSERT INTO c VALUES (9)").commit();
    begin(1, add(2)).commit();

    assertThat(ask(begin(2), add(2)).hasTurn()).isTrue();
    TestTransaction reader = ask(begin(3), read(1));
    assertThat(reader.hasTurn()).isFalse();

    cluster.deliverAll();
    reader.run(read(1));
    reader.commit();
    assertStored("0", "1", "0", "0");
  }

  @Test
  void scanDoesNotStarveBehindNewWriters() throws Exception {
    TestTransaction writer = begin(0, add(1));
    TestTransaction scan = ask(begin(1), "SELECT sum(v) FROM t");

    assertThat(ask(begin(2), add(2)).hasTurn()).isFalse();
    writer.commit();

    assertThat(scan.hasTurn()).isTrue();
  }

  @Test
  void scanDoesNotStarveBehindWritersThatBeginElsewhere() throws Exception {
    cluster.execute(sessions.get(0), "CREATE TABLE note(v)");
    String elsewhere = "INSERT INTO note VALUES (1)";
    TestTransaction writer = begin(0, elsewhere, add(1));
    TestTransaction scan = ask(begin(1), "SELECT sum(v) FROM t");

    for (int id = 2; id < 100 && !scan.hasTurn(); id++) {
      cluster.leader.nanoTime.addAndGet(TimeUnit.MILLISECONDS.toNanos(2));
      TestTransaction next = ask(begin(2 + id % 2), elsewhere);
      if (next.hasTurn()) {
        next.run(elsewhere);
        ask(next, add(id)).run(add(id));
      }
      writer.commit();
      cluster.deliverAll();
      writer = next;
    }

    assertThat(scan.hasTurn()).isTrue();
  }

  /** Whatever their order, clients that take their rows in one order all get through. */
  @Test
  void crowdOnFewRowsLosesNothing() throws Exception {
    Random random = new Random(1);
    int[] added = new int[4];
    for (int round = 0; round < 200; round++) {
      Map<TestTransaction, Deque<String>> open = new LinkedHashMap<>();
      for (int client = 0; client < sessions.size(); client++) {
        Deque<String> steps = new ArrayDeque<>();
        boolean reads = random.nextInt(3) == 0;
        for (int id : random.ints(3, 1, 5).sorted().toArray()) {
          steps.addAll(reads ? List.of(read(id), add(id), read(id)) : List.of(add(id)));
          added[id - 1]++;
        }
        open.put(ask(begin(client), steps.peek()), steps);
      }
      while (!open.isEmpty()) {
        List<TestTransaction> ready =
            open.keySet().stream().filter(TestTransaction::hasTurn).toList();
        TestTransaction next = ready.get(random.nextInt(ready.size()));
        next.run(open.get(next).poll());
        if (open.get(next).isEmpty()) {
          next.commit();
          open.remove(next);
        } else {
          ask(next, open.get(next).peek());
        }
        cluster.deliver(random.nextInt(4) == 0 ? cluster.proposed() : 0);
      }
      cluster.deliverAll();
    }
    assertStored(Arrays.stream(added).mapToObj(String::valueOf).toArray(String[]::new));
  }
}
