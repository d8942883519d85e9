package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.keys.KeyedStep;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A short transaction replays only the steps that a new one needs. It must show what a long one
 * shows, which has all its steps in place, and what a follower finds when it certifies the commit.
 */
final class PartialReplayTest extends TransactionFixture {
  @BeforeEach
  void createTables() {
    given(
        "CREATE TABLE item(id INTEGER PRIMARY KEY, name TEXT UNIQUE, v CHECK (v < 9), r DEFAULT"
            + " (random()))",
        "CREATE TABLE line(id INTEGER PRIMARY KEY AUTOINCREMENT, item REFERENCES item ON DELETE"
            + " CASCADE)",
        "CREATE TABLE audit(name, v)",
        "CREATE TABLE tag(id INTEGER PRIMARY KEY AUTOINCREMENT, name UNIQUE)",
        "INSERT INTO tag(name) VALUES ('a')",
        "CREATE TABLE coded(id INTEGER PRIMARY KEY, v, code AS ('C' || id) STORED)",
        "CREATE INDEX by_code ON coded(code)",
        "INSERT INTO coded(id) VALUES (1), (5)",
        "CREATE TABLE total(k TEXT PRIMARY KEY, n) WITHOUT ROWID",
        """
        CREATE TRIGGER audited AFTER UPDATE OF v ON item BEGIN
          INSERT INTO audit VALUES (new.name, new.v);
          INSERT INTO total VALUES (coalesce(new.name, ''), 1) ON CONFLICT DO UPDATE SET n = n + 1;
        END\
        """,
        "INSERT INTO item(id, name, v) VALUES (1, 'a', 0), (2, 'b', 0), (5, 'c', 0)");
  }

  static Stream<List<String>> scripts() {
    return Stream.of(
        List.of(
            "INSERT OR IGNORE INTO tag(name) VALUES ('a')",
            "INSERT OR IGNORE INTO tag(name) VALUES ('a')",
            "INSERT INTO tag(name) VALUES ('b') RETURNING id"),
        List.of(
            "DELETE FROM coded WHERE id = 5",
            "INSERT INTO coded(v) VALUES (7)",
            "SELECT v FROM coded WHERE code = 'C2'"),
        List.of(
            "INSERT INTO item(name) VALUES ('x')",
            "INSERT INTO item(name) VALUES ('y')",
            "SELECT id FROM item WHERE name = 'y'"),
        List.of(
            "INSERT INTO item(name) VALUES ('x')",
            "INSERT INTO item(name) VALUES ('y') RETURNING id"),
        List.of(
            "DELETE FROM item WHERE id = 5",
            "INSERT INTO item(name) VALUES ('x')",
            "SELECT name FROM item WHERE id = 3"),
        List.of(
            "INSERT INTO item(id) VALUES (20)",
            "INSERT INTO item(name) VALUES ('x')",
            "SELECT name FROM item WHERE id = 21"),
        List.of(
            "INSERT INTO line(item) VALUES (1)",
            "DELETE FROM item WHERE id = 1",
            "INSERT INTO line(item) VALUES (2) RETURNING id"),
        List.of(
            "INSERT INTO audit VALUES ('x', 0)",
            "UPDATE item SET v = 1 WHERE id = 2",
            "SELECT name FROM audit WHERE rowid = 2",
            "SELECT n FROM total WHERE k = 'b'"),
        List.of(
            "SELECT random()",
            "UPDATE item SET r = random() WHERE id = 1",
            "UPDATE item SET r = random() WHERE id = 2",
            "SELECT r, random() FROM item WHERE id = 2"),
        List.of(
            "UPDATE item SET v = 8 WHERE id = 2",
            "UPDATE item SET v = v + 1",
            "SELECT v FROM item WHERE id = 1",
            "SELECT count(*) FROM audit"),
        List.of(
            "UPDATE item SET v = 1 WHERE id = 1",
            "DELETE FROM item WHERE id = 9",
            "SELECT changes()"),
        List.of(
            "UPDATE item SET v = 1 WHERE id = 1",
            "SAVEPOINT b",
            "UPDATE item SET v = v + 2",
            "ROLLBACK TO b",
            "SELECT changes()",
            "SELECT v FROM item WHERE id = 1",
            "ROLLBACK TO a",
            "SELECT v FROM item WHERE id = 1"));
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void showsWhatAFullReplayShows(List<String> script) throws Exception {
    assertLikeFullReplay(script);
    cluster.assertEqual();
  }

  @Test
  void randomScriptsShowWhatAFullReplayShows() throws Exception {
    Random random = new Random(1);
    for (int round = 0; round < 300; round++) {
      assertLikeFullReplay(Stream.generate(() -> anyStatement(random)).limit(9).toList());
      given("DELETE FROM item WHERE id > 8", "DELETE FROM audit WHERE rowid > 1");
    }
    cluster.assertEqual();
  }

  @Test
  void manyHarmlessChangesAbortNobody() throws Exception {
    commit(afterManyHarmlessChanges());

    assertThat(stored("SELECT k FROM total")).containsExactly("a");
  }

  @Test
  void changeOfAResultIsFoundAfterManyHarmlessChanges() throws Exception {
    TestTransaction transaction = afterManyHarmlessChanges();
    given("UPDATE note SET v = 1");

    assertLost("40001", () -> transaction.step("INSERT INTO total VALUES ('b', 1)"));
  }

  private TestTransaction afterManyHarmlessChanges() throws Exception {
    given("CREATE TABLE note(v)", "INSERT INTO note VALUES (0)");
    TestTransaction transaction =
        begin(
            alice, "SELECT r FROM item", "SELECT v FROM note", "INSERT INTO total VALUES ('a', 1)");
    String absentKeys =
        IntStream.range(100, 300).mapToObj(String::valueOf).collect(Collectors.joining(","));
    for (int i = 0; i < 10; i++) {
      given("UPDATE item SET r = 1 WHERE id IN (" + absentKeys + ")");
    }
    return transaction;
  }

  private static String anyStatement(Random random) {
    List<String> forms =
        List.of(
            "SAVEPOINT a",
            "SAVEPOINT a",
            "ROLLBACK TO a",
            "ROLLBACK TO a",
            "INSERT INTO item(name, v) VALUES ('@', 0)",
            "INSERT INTO item(name, v) VALUES ('@', 0) RETURNING id, r",
            "INSERT INTO item(id, name, v) VALUES (#, '@', 0)",
            "REPLACE INTO item(id, name, v) VALUES (#, '@', 1)",
            "INSERT INTO line(item) VALUES (#)",
            "INSERT OR IGNORE INTO tag(name) VALUES ('@')",
            "INSERT INTO tag(name) VALUES ('@') ON CONFLICT DO NOTHING RETURNING id",
            "DELETE FROM tag WHERE name = '@'",
            "SELECT id FROM tag WHERE name = '@'",
            "UPDATE item SET v = v + 4 WHERE name = '@'",
            "UPDATE item SET id = # WHERE name = '@'",
            "UPDATE item SET name = '@', r = random() WHERE id = #",
            "DELETE FROM item WHERE id = #",
            "DELETE FROM item WHERE name = '@'",
            "SELECT * FROM item WHERE id = #",
            "SELECT * FROM item WHERE name = '@'",
            "SELECT max(id) FROM item",
            "SELECT id FROM line WHERE item = #",
            "SELECT * FROM audit WHERE rowid = 2",
            "SELECT n FROM total WHERE k = '@'");
    return forms
        .get(random.nextInt(forms.size()))
        .replace("#", String.valueOf(1 + random.nextInt(9)))
        .replace('@', (char) ('a' + random.nextInt(8)));
  }

  /** Both begin with one statement that shows nothing, so that they draw the same numbers. */
  private void assertLikeFullReplay(List<String> script) throws Exception {
    TestTransaction full = beginLong(alice);
    full.step("SAVEPOINT a");
    for (String sql : script) {
      full.step(sql);
    }
    full.rollback();

    TestTransaction partial = cluster.begin(full.start);
    partial.step("SELECT 1");
    partial.step("SAVEPOINT a");
    for (int i = 1; i <= script.size(); i++) {
      if (Math.floorMod(script.hashCode() + i, 4) > 0) {
        // Another transaction undoes what this one has left on the writer.
        beginOptimistic(bob, "DELETE FROM total WHERE k = 'none'").rollback();
      }
      partial.step(script.get(i - 1));
      assertThat(partial.script.get(i + 1).seen())
          .as("step %d of %s", i, script)
          .isEqualTo(full.script.get(i + 1).seen());
    }
    if (partial.commit()) {
      cluster.deliverAll();
      assertThat(partial.committed()).as("commit of %s", script).isEqualTo(Done.INSTANCE);
    }
  }

  @Test
  void stepReplaysOnlyTheWritesThatItNeeds() throws Exception {
    TestTransaction transaction =
        begin(alice, "UPDATE item SET r = 1 WHERE id = 1", "UPDATE item SET r = 2 WHERE id = 2");
    given("INSERT INTO audit VALUES ('x', 0)");

    transaction.step("SELECT r FROM item WHERE id = 5");
    transaction.step("SELECT v FROM item WHERE id = 2");
    assertThat(cluster.counter("replayedSteps")).isZero();
    assertThat(rowsOf(transaction.step("SELECT r FROM item WHERE id = 2"))).containsExactly("2");
    assertThat(cluster.counter("replayedSteps")).isEqualTo(1);
  }

  @Test
  void drawnKeysFollowEachOtherAndStayWhenOthersInsert() throws Exception {
    given("CREATE TABLE plain(id INTEGER PRIMARY KEY, name)", "INSERT INTO plain VALUES (5, 'c')");
    TestTransaction first = begin(alice);
    TestTransaction second = begin(bob);

    assertThat(insertWithDrawnKey(first, "x")).isEqualTo(6);
    assertThat(insertWithDrawnKey(second, "y")).isEqualTo(7);
    assertThat(insertWithDrawnKey(first, "z")).isEqualTo(8);
    commit(second);

    assertThat(rowsOf(first.step("SELECT name FROM plain WHERE id = 6"))).containsExactly("x");
    commit(first);
    assertThat(stored("SELECT name FROM plain WHERE id > 5")).containsExactly("x", "y", "z");
  }

  private long insertWithDrawnKey(TestTransaction transaction, String name) throws Exception {
    KeyedStep step = sendWithDrawnKey(transaction, "INSERT INTO plain(name) VALUES (?)", name);
    assertThat(countOf(transaction.answer())).isEqualTo(1);
    return step.firstKey();
  }
}
