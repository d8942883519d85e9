package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.server.transaction.state.TransactionView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which transactions wait for each other, and for how long. */
final class TransactionLocksTest extends TransactionFixture {
  @BeforeEach
  void createRows() {
    given(
        "CREATE TABLE t(id INTEGER PRIMARY KEY, v)",
        "CREATE TABLE note(v)",
        "INSERT INTO t VALUES (1, 0), (2, 0), (3, 0), (4, 0)");
  }

  private static String add(int id) {
    return "UPDATE t SET v = v + 1 WHERE id = " + id;
  }

  private static String read(int id) {
    return "SELECT v FROM t WHERE id = " + id;
  }

  private void assertStored(String... values) throws Exception {
    cluster.deliverAll();
    assertThat(cluster.leader.query("SELECT v FROM t")).containsExactly(values);
    assertThat(cluster.counter("lostAtCommit")).isZero();
    cluster.assertEqual();
  }

  /** Commits {@code count} transactions with these steps, one after another. */
  private void commitEach(int count, String... steps) throws Exception {
    for (int i = 0; i < count; i++) {
      begin(alice, steps).commit();
      cluster.deliverAll();
    }
  }

  @Test
  void onlyWhoWantsTheSameRowWaitsAndUntilTheCommitIsApplied() throws Exception {
    TestTransaction first = begin(alice, add(1));
    TestTransaction same = begin(bob).send(add(1));
    begin(carol, add(2)).commit();

    assertThat(same.waits()).isTrue();
    List<TransactionView> views = cluster.registry().views();
    assertThat(views.get(1).waitsFor()).isEqualTo(views.get(0).number());
    assertThat(views.get(1).waitsOn()).isEqualTo("t [1]");
    assertThat(views.get(1).waitType()).isEqualTo("write");
    first.commit();
    assertThat(same.waits()).isTrue();
    cluster.deliverAll();
    same.answer();
    same.commit();
    assertStored("2", "1", "0", "0");
  }

  @Test
  void waitersAreServedInTheOrderOfTheirArrival() throws Exception {
    TestTransaction holder = begin(alice, add(1));
    List<TestTransaction> others = new ArrayList<>();
    for (SessionId session : sessions.subList(1, 6)) {
      others.add(begin(session).send(add(1) + " RETURNING v"));
    }
    commit(holder);

    for (int i = 0; i < others.size(); i++) {
      assertThat(others.subList(i + 1, others.size())).allMatch(TestTransaction::waits);
      assertThat(rowsOf(others.get(i).answer())).containsExactly(String.valueOf(i + 2));
      commit(others.get(i));
    }
  }

  @Test
  void readerPassesAnOpenWriterWhoseCommitThenWaitsForIt() throws Exception {
    commitEach(20, read(1));
    TestTransaction writer = begin(alice, add(1));
    TestTransaction reader = begin(bob);

    assertThat(rowsOf(reader.step(read(1)))).containsExactly("0");
    assertThat(writer.sendCommit().waits()).isTrue();
    TestTransaction later = begin(carol).send(read(1));
    assertThat(later.waits()).as("it queues behind the commit").isTrue();

    reader.commit();
    writer.answer();
    cluster.deliverAll();
    assertThat(rowsOf(later.answer())).containsExactly("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"id = %d", "id >= %d LIMIT 1", "id > %d - 9"})
  void readersRunSideBySideWhetherTheyCommitOrRollBack(String condition) throws Exception {
    String query = "SELECT v FROM t WHERE " + condition;
    for (int i = 0; i < 20; i++) {
      begin(alice, query.formatted(i)).rollback();
    }

    for (int i = 0; i < sessions.size(); i++) {
      assertThat(begin(sessions.get(i)).send(query.formatted(i % 4)).waits()).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 300})
  void whoWillChangeWhatItReadsQueuesAtItsRead(int earlierCommits) throws Exception {
    commitEach(
        earlierCommits,
        read(100),
        "UPDATE t SET v = 0 WHERE id = 100",
        "REPLACE INTO t VALUES (100, 0)");
    TestTransaction first = begin(alice, read(1));
    TestTransaction second = begin(bob).send(read(1));

    assertThat(begin(carol).send(read(2)).waits()).isFalse();
    assertThat(second.waits()).isTrue();
    first.step(add(1));
    commit(first);
    assertThat(rowsOf(second.answer())).containsExactly("1");
    second.step(add(1));
    commit(second);
  }

  @Test
  void whoFindsNoRowThatItMayInsertKeepsTheNextOneWaiting() throws Exception {
    for (int i = 100; i < 130; i++) {
      commit(begin(alice, read(i), "INSERT INTO t VALUES (" + i + ", 0)"));
    }
    begin(alice, read(5));

    assertThat(begin(bob).send(read(6)).waits()).isFalse();
    assertThat(begin(carol).send(read(5)).waits()).isTrue();
  }

  @Test
  void updateThatFindsNoRowKeepsTheNextOneWaitingUntilItHasInserted() throws Exception {
    TestTransaction first = begin(alice, add(5));
    TestTransaction second = begin(bob).send(add(5));
    assertThat(second.waits()).isTrue();

    first.step("INSERT INTO t VALUES (5, 1)");
    commit(first);

    assertThat(countOf(second.answer())).isEqualTo(1);
    commit(second);
    assertStored("0", "0", "0", "0", "2");
  }

  @Test
  void idleHolderLosesItsLockAndGoesOnByReplay() throws Exception {
    TestTransaction holder = begin(alice, "UPDATE t SET v = v * 10 WHERE id = 1");
    TestTransaction other = begin(bob).send(add(1));

    cluster.pass(40);
    assertThat(other.waits()).isTrue();
    cluster.pass(20);
    assertThat(other.waits()).isFalse();
    assertThat(cluster.counter("turnsLent")).isEqualTo(1);
    other.sendCommit();
    cluster.pass(10);
    other.answer();
    cluster.deliverAll();

    assertThat(rowsOf(holder.step(read(1)))).containsExactly("10");
    commit(holder);
    assertStored("10", "0", "0", "0");
  }

  @Test
  void idleHolderIsLostIfWhatItHasReadIsChanged() throws Exception {
    TestTransaction holder = begin(alice, read(1));
    TestTransaction other = begin(bob).send(add(1));
    cluster.pass(100);
    other.answer();
    commit(other);

    assertLost("40001", () -> holder.step(add(2)));
    assertThat(cluster.counter("lostBeforeCommit")).isEqualTo(1);
  }

  @Test
  void holderOfARecurringKindMayPauseForASecond() throws Exception {
    begin(alice, add(1));
    TestTransaction alike = begin(bob).send(add(1));

    cluster.pass(990);
    assertThat(alike.waits()).isTrue();
    cluster.pass(20);
    assertThat(alike.waits()).isFalse();
  }

  @Test
  void holderKeepsItsLocksDuringARequest() throws Exception {
    TestTransaction holder = begin(alice, add(1));
    holder.provisional.beginRequest();
    TestTransaction other = begin(bob).send(add(1));

    cluster.pass(5_000);
    assertThat(other.waits()).isTrue();
    holder.provisional.endRequest();
    assertThat(other.waits()).as("it has waited long enough").isFalse();
  }

  @Test
  void idleTransactionTakesNothingFromOthers() throws Exception {
    TestTransaction idle = cluster.begin(alice);
    idle.step("UPDATE t SET v = 11 WHERE id = 1");
    long replays = cluster.counter("replays");
    for (int i = 0; i < 20; i++) {
      cluster.execute(bob, "INSERT INTO t(v) VALUES (1)");
    }
    assertThat(cluster.counter("replays")).isEqualTo(replays);
    idle.commit();
    cluster.deliverAll();
    assertThat(idle.committed()).isEqualTo(Done.INSTANCE);
    cluster.assertEqual();
  }

  @Test
  void waitHasALimit() throws Exception {
    begin(alice, add(1)).provisional.beginRequest();
    TestTransaction other = begin(bob).send(add(1));

    cluster.pass(60_001);
    cluster.expire();

    assertLost("55P03", other::answer);
  }

  @Test
  void idleTimeAndWholeTimeHaveALimit() throws Exception {
    TestTransaction idle = begin(alice, "SELECT 1");
    TransactionLimits usual = TransactionLimits.DEFAULT;
    TransactionLimits tenMinutes =
        new TransactionLimits(
            600_000,
            usual.idleMillisMax(),
            usual.turnMillisMax(),
            usual.stepsMax(),
            usual.scriptBytesMax(),
            usual.resultBytesMax());
    TestTransaction busy =
        cluster.begin(
            new TransactionStart(bob, 5_000, 1, TransactionMode.QUEUED, true, tenMinutes));
    busy.provisional.beginRequest();

    cluster.pass(300_001);
    cluster.expire();
    assertLost("25P03", () -> idle.step("SELECT 1"));
    cluster.pass(300_000);
    cluster.expire();
    assertLost("25P04", () -> busy.step("SELECT 1"));
    assertThat(cluster.registry().count()).isZero();
  }

  @Test
  void givenUpRequestLosesItsPlaceOnly() throws Exception {
    TestTransaction holder = begin(alice, add(1));
    TestTransaction other = begin(bob, add(2)).send(add(1));
    TestTransaction third = begin(carol).send(add(1));

    other.giveUp();
    holder.rollback();

    third.answer();
    commit(third);
    commit(other);
    assertStored("1", "1", "0", "0");
  }

  @Test
  void optimisticTransactionsNeverWait() throws Exception {
    TestTransaction first = beginOptimistic(alice, read(1), add(1));
    TestTransaction second = beginOptimistic(bob, read(2), add(2));
    TestTransaction third = beginOptimistic(carol, read(1), add(1));

    commit(first);
    commit(second);

    assertLost("40001", third::commit);
    assertStored("1", "1", "0", "0");
  }

  @Test
  void youngestGivesWayInADeadlockAndBothCommit() throws Exception {
    TestTransaction older = begin(alice, add(1));
    TestTransaction younger = begin(bob, add(2));
    older.send(add(2));

    assertThat(younger.send(add(1)).waits()).isTrue();
    older.answer();
    commit(older);
    younger.answer();
    commit(younger);

    assertStored("2", "2", "0", "0");
  }

  @Test
  void whoHasReadNothingGivesWayFirst() throws Exception {
    TestTransaction older = begin(alice, add(1));
    TestTransaction younger = begin(bob, read(2));
    older.send(add(2));

    younger.step(add(1));
    commit(younger);
    older.answer();
    commit(older);

    assertStored("2", "1", "0", "0");
  }

  @Test
  void lossInADeadlockMakesSuchTransactionsGoOneAtATime() throws Exception {
    TestTransaction older = begin(alice, read(1));
    TestTransaction younger = begin(bob, read(2));
    younger.send(add(1));
    older.step(add(2));
    commit(older);
    assertLost("40001", younger::answer);

    TestTransaction first = begin(alice, read(3));
    TestTransaction second = begin(bob).send(read(4));
    assertThat(second.waits()).isTrue();
    assertThat(begin(carol).send("SELECT count(*) FROM note").waits()).as("another kind").isFalse();
    first.rollback();
    assertThat(second.waits()).isFalse();
  }

  @Test
  void deadlockOfTwoCommitsThatCertificationDecidesAlsoLimitsTheProfile() throws Exception {
    commitEach(20, read(1), add(3));
    TestTransaction older = begin(alice, read(1), add(2));
    TestTransaction younger = begin(bob, read(2), add(1));
    younger.sendCommit();
    older.commit();
    younger.answer();
    cluster.deliverAll();
    assertThat(cluster.counter("lostAtCommit")).isEqualTo(1);

    begin(alice, read(3));

    assertThat(begin(bob).send(read(4)).waits()).isTrue();
    assertThat(cluster.counter("lostInDeadlocks")).isEqualTo(1);
  }

  @Test
  void scanDoesNotStarveBehindNewWriters() throws Exception {
    TestTransaction writer = begin(alice, add(1));
    TestTransaction scan = begin(bob).send("SELECT sum(v) FROM t");
    TestTransaction next = begin(carol, "INSERT INTO note VALUES (1)").send(add(2));

    assertThat(next.waits()).isTrue();
    commit(writer);
    assertThat(rowsOf(scan.answer())).containsExactly("1");
  }

  /** Clients that all take their rows in ascending order all commit, however they interleave. */
  @Test
  void crowdOnFewRowsLosesNothing() throws Exception {
    Random random = new Random(1);
    int[] added = new int[4];
    for (int round = 0; round < 100; round++) {
      Crowd crowd = new Crowd(cluster, random);
      for (SessionId session : sessions) {
        List<String> steps = new ArrayList<>();
        boolean reads = random.nextInt(3) == 0;
        for (int id : random.ints(3, 1, 5).sorted().toArray()) {
          steps.addAll(reads ? List.of(read(id), add(id), read(id)) : List.of(add(id)));
          added[id - 1]++;
        }
        crowd.add(session, steps);
      }
      assertThat(crowd.run()).as("lost in round %d", round).isZero();
    }
    assertStored(Arrays.stream(added).mapToObj(String::valueOf).toArray(String[]::new));
  }

  /** A step that has seen too much or too little shows another count or error at its commit. */
  @Test
  void crowdThatAddsAndRemovesFewRowsInOneOrderLosesNothing() throws Exception {
    given("CREATE TABLE few(id INTEGER PRIMARY KEY, v CHECK (v < 2))");
    Random random = new Random(1);
    for (int round = 0; round < 150; round++) {
      Crowd crowd = new Crowd(cluster, random);
      for (SessionId session : sessions.subList(0, 4)) {
        List<String> steps =
            random.ints(4, 1, 9).sorted().mapToObj(id -> anyChange(random, id)).toList();
        crowd.add(session, steps);
      }
      assertThat(crowd.run()).as("lost in round %d", round).isZero();
    }
    assertThat(cluster.counter("certified")).isEqualTo(600);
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

  @Test
  void searchWaitsOnlyForAnUpdateLockOnAnOverlappingPrefix() throws Exception {
    given("CREATE TABLE tag(name TEXT COLLATE NOCASE UNIQUE)");
    begin(alice, "SELECT * FROM tag WHERE name LIKE 'ab%'");

    assertThat(begin(bob).send("SELECT * FROM tag WHERE name LIKE 'cd%'").waits()).isFalse();
    assertThat(begin(carol).send("SELECT * FROM tag WHERE name LIKE 'A%'").waits()).isTrue();
  }
}
