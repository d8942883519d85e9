package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.LeaderAndFollower.TestTransaction;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transactions that come to the same row by different keys. The clock stands still. */
final class SeveralKeysTest {
  @TempDir Path directory;
  private LeaderAndFollower cluster;
  private final List<SessionId> sessions = new ArrayList<>();

  @BeforeEach
  void open() throws Exception {
    cluster = new LeaderAndFollower(directory);
    for (int i = 1; i <= 5; i++) {
      sessions.add(cluster.openSession(i));
    }
    for (String sql :
        List.of(
            "CREATE TABLE t(id INTEGER PRIMARY KEY, name TEXT UNIQUE, team INT, v)",
            "CREATE INDEX t_team ON t(team)",
            "INSERT INTO t VALUES (1, 'a', 1, 0), (2, 'b', 1, 0), (3, 'c', 2, 0)",
            "CREATE TABLE team(id INTEGER PRIMARY KEY, head INT REFERENCES t ON DELETE CASCADE)",
            "CREATE INDEX team_head ON team(head)",
            "CREATE TABLE note(id INTEGER PRIMARY KEY, v)",
            "CREATE TABLE other(id INTEGER PRIMARY KEY)")) {
      cluster.execute(sessions.get(0), sql);
    }
    // So that nobody is alone.
    begin(4, "INSERT INTO other VALUES (1)");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static String add(String condition) {
    return "UPDATE t SET v = v + 1 WHERE " + condition;
  }

  private static String rename(int id, String name) {
    return "UPDATE t SET name = '" + name + "', v = v + 1 WHERE id = " + id;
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

  private void assertStored(String... rows) throws Exception {
    cluster.deliverAll();
    assertThat(cluster.leader.query("SELECT name || v FROM t ORDER BY id")).containsExactly(rows);
    assertThat(cluster.counter("lostAtCommit")).isZero();
    assertThat(cluster.counter("deadlocks")).isZero();
    cluster.assertEqual();
  }

  @Test
  void updatesThatAssignAUniqueColumnRunSideBySide() throws Exception {
    TestTransaction same = begin(0, rename(1, "a"));
    TestTransaction changed = begin(1, rename(2, "x"));

    begin(2, add("name = 'c'")).commit();
    changed.commit();
    same.commit();

    assertStored("a1", "x1", "c1");
  }

  @Test
  void whoWantsAKeyThatAnotherHasGivenUpWaitsAndGetsIt() throws Exception {
    TestTransaction giver = begin(0, rename(1, "x"));
    TestTransaction taker = ask(begin(1), rename(2, "a"));
    assertThat(taker.hasTurn()).isFalse();
    assertThat(cluster.registry().views().get(2).waitsOn()).isEqualTo("t (name) [a]");

    giver.commit();
    taker.run(rename(2, "a"));
    taker.commit();

    assertStored("x1", "a1", "c0");
  }

  @Test
  void ofTwoThatLookUpTheSameRowOneLetsGo() throws Exception {
    TestTransaction byId = ask(begin(0), add("id = 1"));
    TestTransaction byName = ask(begin(1), add("name = 'a'"));

    assertThat(byId.hasTurn()).isFalse();
    byName.run(add("name = 'a'"));
    byName.commit();
    byId.run(add("id = 1"));
    byId.commit();

    assertStored("a2", "b0", "c0");
  }

  @Test
  void whoHasWaitedLooksAgain() throws Exception {
    TestTransaction byId = ask(begin(0), add("id = 1"));
    String renaming = "UPDATE t SET name = 'x' WHERE name = 'a'";
    TestTransaction byName = ask(begin(1), renaming);
    assertThat(byId.hasTurn()).isFalse();
    byName.run(renaming);
    byName.commit();

    byId.run(add("id = 1"));

    assertThat(ask(begin(2), "SELECT v FROM t WHERE name = 'x'").hasTurn()).isFalse();
  }

  @Test
  void lookupSeesAProposedKeyAlsoWhenTheStepsMustRunAgain() throws Exception {
    TestTransaction older = begin(0, add("id = 3"));
    cluster.execute(sessions.get(3), "INSERT INTO other VALUES (2)");
    begin(1, rename(1, "x")).commit();

    ask(older, rename(1, "y")).run(rename(1, "y"));

    assertThat(ask(begin(2), "INSERT INTO t VALUES (4, 'x', 4, 0)").hasTurn()).isFalse();
  }

  @Test
  void requestThatEndsBeforeItsLookupKeepsNothing() throws Exception {
    TestTransaction cancelled = ask(begin(0), add("id = 1"));
    TestTransaction next = ask(begin(1), add("id = 1"));
    assertThat(next.hasTurn()).isFalse();

    cancelled.provisional.requestEnded();

    assertThat(next.hasTurn()).isTrue();
  }

  @Test
  void queryOfAGroupKeepsOnlyItsMembersWaiting() throws Exception {
    TestTransaction reader = begin(0, "SELECT sum(v) FROM t WHERE team = 1");
    String joining = "UPDATE t SET team = 1 WHERE id = 3";

    begin(1, add("id = 3"), "INSERT INTO t VALUES (4, 'd', 2, 0)").commit();
    TestTransaction joiner = ask(begin(2), joining);

    assertThat(joiner.hasTurn()).isFalse();
    reader.provisional.rollback();
    joiner.run(joining);
    joiner.commit();
    assertStored("a0", "b0", "c1", "d0");
  }

  @Test
  void joinFollowsWhatAProposedCommitHasChangedOnItsWay() throws Exception {
    cluster.execute(sessions.get(0), "INSERT INTO team VALUES (1, 2)");
    begin(0, "UPDATE team SET head = 3 WHERE id = 1").commit();

    begin(
        1,
        "SELECT h.v FROM t JOIN team ON team.id = t.team JOIN t h ON h.id = head WHERE t.id = 1");

    assertThat(ask(begin(2), add("id = 3")).hasTurn()).isFalse();
  }

  @Test
  void stepSeesItsOwnChangeUnderAKeyThatAnAutocommitWriteHasGiven() throws Exception {
    TestTransaction own = begin(0, add("id = 1"));
    cluster.execute(sessions.get(1), "UPDATE t SET name = 'x' WHERE id = 1");
    ask(own, add("id = 2")).run(add("id = 2"));
    String query = "SELECT v FROM t WHERE name = 'x'";

    ask(own, query).run(query);
    own.commit();

    assertStored("x1", "b1", "c0");
  }

  @Test
  void stepSeesItsOwnRowUnderARowidThatAnAutocommitWriteHasFreed() throws Exception {
    cluster.execute(sessions.get(0), "INSERT INTO note VALUES (1, 0)");
    TestTransaction own = begin(0, "INSERT INTO note (v) VALUES (7)");
    cluster.execute(sessions.get(1), "DELETE FROM note");
    ask(own, add("id = 2")).run(add("id = 2"));
    String query = "SELECT v FROM note WHERE id = 1";

    ask(own, query).run(query);
    own.commit();

    assertStored("a0", "b1", "c0");
  }

  @Test
  void whoHasChangedAGroupGivesWayLast() throws Exception {
    TestTransaction older = begin(0, add("id = 1"));
    TestTransaction younger = begin(1, add("team = 2"));

    ask(older, add("id = 3"));

    assertThat(ask(younger, add("id = 1")).hasTurn()).isTrue();
  }

  @Test
  void changeOfALargeGroupGoesOneAtATimeLikeAScan() throws Exception {
    for (int i = 100; i < 170; i++) {
      cluster.execute(sessions.get(0), "INSERT INTO t (id, team) VALUES (" + i + ", 9)");
      begin(0, add("team = " + i), "UPDATE note SET v = 1 WHERE id = " + i).commit();
      cluster.deliverAll();
    }

    begin(0, add("team = 9"));

    assertThat(ask(begin(1), "SELECT count(*) FROM note").hasTurn()).isFalse();
  }

  @Test
  void appendedRowKeepsNobodyFromTheRowsBeforeIt() throws Exception {
    cluster.execute(sessions.get(0), "INSERT INTO note VALUES (1, 0)");
    begin(0, "INSERT INTO note (v) VALUES (0)");

    assertThat(ask(begin(1), "UPDATE note SET v = 1 WHERE id = 1").hasTurn()).isTrue();
    assertThat(ask(begin(2), "UPDATE note SET v = 1 WHERE id = 2").hasTurn()).isFalse();
  }

  @Test
  void appendedRowMayGetTheRowidOfOneThatIsRolledBack() throws Exception {
    TestTransaction gone = begin(0, "INSERT INTO note (v) VALUES (0)");
    begin(1, "INSERT INTO note (v) VALUES (0)");

    gone.provisional.rollback();

    assertThat(ask(begin(2), "UPDATE note SET v = 1 WHERE id = 1").hasTurn()).isFalse();
  }

  /** A step that stood on too much or too little shows another count or error at its commit. */
  @Test
  void crowdThatMovesRowsBetweenKeysLosesOnlyInDeadlocks() throws Exception {
    Random random = new Random(1);
    int roundsWithoutDeadlock = 0;
    for (int round = 0; round < 600; round++) {
      long deadlocks = cluster.counter("deadlocks");
      long lostAtCommit = cluster.counter("lostAtCommit");
      Map<TestTransaction, Deque<String>> open = new LinkedHashMap<>();
      for (int client = 0; client < 4; client++) {
        Deque<String> steps = new ArrayDeque<>();
        random.ints(1 + random.nextInt(3), 0, 13).forEach(kind -> steps.add(any(kind, random)));
        open.put(ask(begin(client), steps.peek()), steps);
      }
      boolean lost = false;
      while (!open.isEmpty()) {
        lost |= !advanceOne(open, random);
        cluster.deliver(random.nextInt(8) == 0 ? random.nextInt(cluster.proposed() + 1) : 0);
      }
      cluster.deliverAll();
      cluster.execute(sessions.get(0), "DELETE FROM note WHERE id > 2");
      if (cluster.counter("deadlocks") == deadlocks) {
        roundsWithoutDeadlock++;
        assertThat(lost).as("round %d", round).isFalse();
        assertThat(cluster.counter("lostAtCommit")).as("round %d", round).isEqualTo(lostAtCommit);
      }
    }

    assertThat(roundsWithoutDeadlock).isGreaterThan(300);
    cluster.assertEqual();
  }

  private static String any(int kind, Random random) {
    int id = random.nextInt(12);
    int team = random.nextInt(8);
    String name = "'" + random.nextInt(12) + "'";
    return switch (kind) {
      case 0, 1 -> "INSERT INTO t VALUES (%d, %s, %d, 0)".formatted(id, name, team);
      case 2 -> "DELETE FROM t WHERE name = " + name;
      case 3 -> "UPDATE t SET name = %s, team = %d WHERE id = %d".formatted(name, team, id);
      case 4 -> "UPDATE t SET id = %d WHERE name = %s".formatted(id, name);
      case 5 -> add("team = " + team);
      case 6 -> "SELECT * FROM t WHERE name = " + name;
      case 7 -> "REPLACE INTO team VALUES (%d, %d)".formatted(team, id);
      case 8 ->
          "SELECT * FROM t JOIN team ON team.id = t.team JOIN t h ON h.id = head WHERE t.id = "
              + id;
      case 9 -> "INSERT INTO note (v) VALUES (%d)".formatted(id);
      case 10 -> "DELETE FROM note WHERE id = %d AND v > 2".formatted(id % 4);
      case 11 -> "SELECT * FROM note WHERE id = " + id % 4;
      default -> "SELECT * FROM t WHERE team = " + team;
    };
  }

  /** Returns false if the one whose turn it was is lost. */
  private boolean advanceOne(Map<TestTransaction, Deque<String>> open, Random random) {
    List<TestTransaction> ready = new ArrayList<>();
    // One that lets go after its lookup may free another that was asked before.
    for (int i = 0; i < open.size() && ready.isEmpty(); i++) {
      open.keySet().stream().filter(TestTransaction::hasTurn).forEach(ready::add);
    }
    TestTransaction next = ready.get(random.nextInt(ready.size()));
    Deque<String> steps = open.get(next);
    try {
      if (steps.isEmpty()) {
        open.remove(next);
        next.commit();
      } else {
        next.run(steps.poll());
        next.requestFor(steps.isEmpty() ? Intent.COMMIT : cluster.intentOf(steps.peek()));
      }
      return true;
    } catch (TransactionLostException e) {
      assertThat(e.sqlState()).isEqualTo("40001");
      open.remove(next);
      return false;
    }
  }
}
