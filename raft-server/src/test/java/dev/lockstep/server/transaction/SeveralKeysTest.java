package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.TestTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Transactions that come to the same row by different keys. */
final class SeveralKeysTest extends TransactionFixture {
  @BeforeEach
  void createTables() {
    given(
        "CREATE TABLE t(id INTEGER PRIMARY KEY, name TEXT UNIQUE, team INT, v)",
        "CREATE INDEX t_team ON t(team)",
        "INSERT INTO t VALUES (1, 'a', 1, 0), (2, 'b', 1, 0), (3, 'c', 2, 0)",
        "CREATE TABLE team(id INTEGER PRIMARY KEY, head INT REFERENCES t ON DELETE CASCADE)",
        "CREATE INDEX team_head ON team(head)",
        "CREATE TABLE note(id INTEGER PRIMARY KEY, v)");
  }

  private static String add(String condition) {
    return "UPDATE t SET v = v + 1 WHERE " + condition;
  }

  private static String rename(int id, String name) {
    return "UPDATE t SET name = '" + name + "', v = v + 1 WHERE id = " + id;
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
    TestTransaction same = begin(alice, rename(1, "a"));
    TestTransaction changed = begin(bob, rename(2, "x"));
    begin(carol, add("name = 'c'")).commit();
    changed.commit();
    same.commit();

    assertStored("a1", "x1", "c1");
  }

  @Test
  void whoWantsAKeyThatAnotherHasGivenUpWaitsAndGetsIt() throws Exception {
    TestTransaction giver = begin(alice, rename(1, "x"));
    TestTransaction taker = begin(bob).send(rename(2, "a"));
    assertThat(taker.waits()).isTrue();

    commit(giver);
    taker.answer();
    commit(taker);

    assertStored("x1", "a1", "c0");
  }

  @Test
  void writesThatNameOneRowByDifferentKeysQueue() throws Exception {
    TestTransaction byName = begin(alice, add("name = 'a'"));
    TestTransaction byId = begin(bob).send(add("id = 1"));
    assertThat(byId.waits()).isTrue();

    commit(byName);
    byId.answer();
    commit(byId);

    assertStored("a2", "b0", "c0");
  }

  @Test
  void whoHasWaitedLocksTheRowUnderItsNewKey() throws Exception {
    TestTransaction byName = begin(alice, "UPDATE t SET name = 'x', v = 5 WHERE name = 'a'");
    TestTransaction byId = begin(bob).send(add("id = 1"));
    commit(byName);
    byId.answer();

    assertThat(begin(carol).send("SELECT v FROM t WHERE name = 'x'").waits()).isTrue();
  }

  @Test
  void insertWaitsForAKeyThatAnotherMayGiveUp() throws Exception {
    commit(begin(bob, rename(1, "x")));
    begin(alice, rename(1, "y"));

    assertThat(begin(carol).send("INSERT INTO t VALUES (4, 'x', 4, 0)").waits()).isTrue();
  }

  @Test
  void queryOfAGroupKeepsOnlyItsMembersWaiting() throws Exception {
    TestTransaction reader = begin(alice, "SELECT sum(v) FROM t WHERE team = 1");
    commit(begin(bob, add("id = 3"), "INSERT INTO t VALUES (4, 'd', 2, 0)"));
    TestTransaction joiner = begin(carol).send("UPDATE t SET team = 1 WHERE id = 3");
    assertThat(joiner.waits()).isTrue();

    reader.rollback();
    joiner.answer();
    commit(joiner);

    assertStored("a0", "b0", "c1", "d0");
  }

  @Test
  void joinLocksTheRowsToWhichItLeads() throws Exception {
    given("INSERT INTO team VALUES (1, 3)");
    begin(
        alice,
        "SELECT h.v FROM t JOIN team ON team.id = t.team JOIN t h ON h.id = head WHERE t.id = 1");

    assertThat(begin(bob).send(add("id = 2")).waits()).isFalse();
    assertThat(begin(carol).send(add("id = 3")).waits()).isTrue();
  }

  @Test
  void stepSeesItsOwnChangeUnderAKeyThatAnAutocommitWriteHasGiven() throws Exception {
    TestTransaction own = begin(alice, add("id = 1"));
    given("UPDATE t SET name = 'x' WHERE id = 1");
    own.step(add("id = 2"));

    assertThat(rowsOf(own.step("SELECT v FROM t WHERE name = 'x'"))).containsExactly("1");
    commit(own);
    assertStored("x1", "b1", "c0");
  }

  @Test
  void stepSeesItsOwnRowUnderARowidThatAnAutocommitWriteHasFreed() throws Exception {
    given("INSERT INTO note VALUES (1, 0)");
    TestTransaction own = begin(alice, "INSERT INTO note (v) VALUES (7)");
    given("DELETE FROM note");
    own.step(add("id = 2"));

    assertThat(rowsOf(own.step("SELECT v FROM note WHERE id = 1"))).containsExactly("7");
    commit(own);
  }

  @Test
  void whoHasSeenItsRowidNeverSeesItChange() throws Exception {
    given("INSERT INTO note VALUES (1, 0)");
    String query = "SELECT v FROM note WHERE id = 2";
    TestTransaction own = begin(alice, "INSERT INTO note (v) VALUES (7)");
    assertThat(rowsOf(own.step(query))).containsExactly("7");

    given("DELETE FROM note WHERE id = 1");

    assertLost("40001", () -> own.step(query));
    assertThat(cluster.counter("missedDependencies")).isZero();
  }

  @Test
  void appendedRowKeepsNobodyFromTheRowsBeforeIt() throws Exception {
    given("INSERT INTO note VALUES (1, 0)");
    begin(alice, "INSERT INTO note (v) VALUES (0)");

    assertThat(begin(bob).send("UPDATE note SET v = 1 WHERE id = 1").waits()).isFalse();
    assertThat(begin(carol).send("UPDATE note SET v = 1 WHERE id = 2").waits()).isTrue();
  }

  @Test
  void appendedRowMayGetTheRowidOfOneThatIsRolledBack() throws Exception {
    TestTransaction gone = begin(alice, "INSERT INTO note (v) VALUES (0)");
    begin(bob, "INSERT INTO note (v) VALUES (0)");
    gone.rollback();

    assertThat(begin(carol).send("UPDATE note SET v = 1 WHERE id = 1").waits()).isTrue();
  }

  @Test
  void rowidsThatSqliteChoosesAreThoseOfTheLogsOrder() throws Exception {
    TestTransaction first = begin(alice, "INSERT INTO note (v) VALUES (10)");
    begin(bob, "INSERT INTO note (v) VALUES (20)").commit();
    commit(first);

    assertThat(stored("SELECT v FROM note ORDER BY id")).containsExactly("20", "10");
  }

  /** A step that has seen too much or too little shows another count or error at its commit. */
  @Test
  @Tag("slow")
  void crowdThatMovesRowsBetweenKeysLosesOnlyInDeadlocks() throws Exception {
    Random random = new Random(1);
    int roundsWithoutDeadlock = 0;
    for (int round = 0; round < 600; round++) {
      long deadlocks = cluster.counter("deadlocks");
      long lostAtCommit = cluster.counter("lostAtCommit");
      Crowd crowd = new Crowd(cluster, random);
      List<List<String>> scripts = new ArrayList<>();
      for (SessionId session : sessions.subList(0, 4)) {
        scripts.add(
            random.ints(1 + random.nextInt(3), 0, 13).mapToObj(kind -> any(kind, random)).toList());
        crowd.add(session, scripts.get(scripts.size() - 1));
      }
      long lost = crowd.run() + cluster.counter("lostAtCommit") - lostAtCommit;
      assertThat(cluster.counter("missedDependencies"))
          .as("round %d of %s", round, scripts)
          .isZero();
      given("DELETE FROM note WHERE id > 2");
      if (cluster.counter("deadlocks") == deadlocks && locksAllThatItReads(scripts)) {
        roundsWithoutDeadlock++;
        assertThat(lost).as("lost in round %d of %s", round, scripts).isZero();
      }
    }
    assertThat(roundsWithoutDeadlock).isGreaterThan(300);
    cluster.assertEqual();
  }

  /**
   * No lock covers the last row of a table, on which an own rowid depends, nor the children that a
   * write looks for under the old key of their parent.
   */
  private static boolean locksAllThatItReads(List<List<String>> scripts) {
    String all = scripts.toString();
    return !(all.contains("SET id") && all.contains("INTO team"))
        && scripts.stream()
            .noneMatch(script -> script.toString().matches(".*INTO note.*FROM note.*"));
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
}
