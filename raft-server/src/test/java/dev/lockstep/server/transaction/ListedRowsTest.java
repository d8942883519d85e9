package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionStart;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A commit at READ COMMITTED stores the rows that its writes have produced, or runs its script. */
final class ListedRowsTest extends TransactionFixture {
  private static final String CONTENT =
      """
      SELECT json_array('item', id, n, pos, code, twice) FROM item UNION ALL
      SELECT json_array('part', id, item, code) FROM part UNION ALL
      SELECT json_array('link', item, part) FROM link UNION ALL
      SELECT json_array('tree', id, parent) FROM tree UNION ALL
      SELECT json_array('note', typeof(body), hex(body), n) FROM note WHERE n >= 0 UNION ALL
      SELECT json_array('event', n) FROM event WHERE n >= 0 UNION ALL
      SELECT json_array('pair', a, b) FROM pair UNION ALL
      SELECT json_array('watched', n) FROM watched ORDER BY 1
      """;

  @BeforeEach
  void createTables() {
    given(
        "CREATE TABLE item (id INTEGER PRIMARY KEY, n, pos UNIQUE, code UNIQUE, twice AS (2 * n))",
        "CREATE TABLE part (id TEXT PRIMARY KEY, item REFERENCES item ON DELETE CASCADE,"
            + " code REFERENCES item (code) ON UPDATE CASCADE ON DELETE SET NULL)",
        "CREATE TABLE link (item REFERENCES item ON DELETE CASCADE,"
            + " part REFERENCES part ON DELETE CASCADE)",
        "CREATE TABLE tree (id INTEGER PRIMARY KEY, parent REFERENCES tree)",
        "CREATE TABLE note (body, n)",
        "CREATE TABLE event (id INTEGER PRIMARY KEY, n)",
        "CREATE TABLE pair (a, b, PRIMARY KEY (a)) WITHOUT ROWID",
        "CREATE TABLE watched (n)",
        "CREATE TRIGGER noting AFTER INSERT ON watched BEGIN INSERT INTO note VALUES ('w', 9); END",
        "INSERT INTO item VALUES (1, 10, 1, 'a'), (2, 20, 2, 'b'), (3, 30, 3, 'c')",
        "INSERT INTO part VALUES ('p', 1, 'a'), ('q', 1, 'b'), ('r', 2, 'a')",
        "INSERT INTO link VALUES (1, 'p'), (1, 'r'), (2, 'q')",
        "INSERT INTO tree VALUES (1, NULL), (2, 1), (3, 2)",
        "INSERT INTO note VALUES ('old', 1), ('old', 1)");
  }

  private TestTransaction beginReadCommitted() {
    return cluster.begin(
        new TransactionStart(
            alice,
            cluster.clockMillis,
            1,
            TransactionMode.QUEUED,
            true,
            TransactionLimits.DEFAULT,
            Isolation.READ_COMMITTED,
            /* certifiesQueries= */ false));
  }

  private long scripts() {

    return cluster.counter("becameScripts");
  }

  /** Others insert rows after each step, so that the steps are replayed and get other rowids. */
  private void assertStoresWhatItsTextsDo(String script) throws Exception {
    String[] steps = script.split("; ");
    TestTransaction model = begin(bob, steps);
    List<String> expected = rowsOf(model.step(CONTENT));
    model.rollback();

    TestTransaction transaction = beginReadCommitted();
    for (String step : steps) {
      assertThat(transaction.step(step)).as(step).isInstanceOf(CommandResult.Executed.class);
      given("INSERT INTO note VALUES ('other', -1)", "INSERT INTO event (n) VALUES (-1)");
    }
    commitUntilDecided(transaction);

    assertThat(stored(CONTENT)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE item SET n = n + 1; UPDATE item SET n = n + 1 WHERE id = 1",
        "UPDATE item SET n = 0 WHERE id = 1; UPDATE item SET pos = 9 WHERE id = 1",
        "UPDATE item SET n = n WHERE id = 1",
        "UPDATE item SET pos = pos - 1",
        "DELETE FROM item WHERE id = 3; INSERT INTO item VALUES (3, 0, 3, 'c')",
        "INSERT INTO item VALUES (1, 5, 7, 'x'), (4, 5, 8, 'y') ON CONFLICT DO UPDATE SET n = 6",
        "DELETE FROM item WHERE id = 1",
        "DELETE FROM item",
        "UPDATE item SET code = upper(code)",
        "INSERT INTO part VALUES ('s', 3, 'c'); DELETE FROM item WHERE id = 3",
        "INSERT INTO tree VALUES (6, 5), (5, 4), (4, 3)",
        "DELETE FROM tree",
        "DELETE FROM note WHERE body = 'old'; INSERT INTO note VALUES ('new', 2)",
        "INSERT INTO note VALUES ('old', 1), ('b', 2); UPDATE note SET n = n + 1 WHERE n > 0",
        "INSERT INTO note VALUES ('a', 2); INSERT INTO note VALUES ('b', 3)",
        "INSERT INTO note VALUES (x'00ff', 1.5), (char(0, 65533), 2)",
        "INSERT INTO event (n) VALUES (1); INSERT INTO event (n) SELECT n FROM item",
        "SAVEPOINT s; UPDATE item SET n = 0; ROLLBACK TO s; UPDATE item SET n = n + 1"
      })
  void rowsAreListed(String script) throws Exception {
    boolean usesNewRowids = script.contains("; UPDATE note") || script.contains("'s', 3");

    assertStoresWhatItsTextsDo(script);

    // In SQLite's mode, a later statement may show the rowid of a new row.
    assertThat(scripts()).isEqualTo(usesNewRowids ? 1 : 0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO pair VALUES (1, 2)",
        "INSERT INTO watched VALUES (1)",
        "UPDATE item SET id = 4 WHERE id = 3",
        "REPLACE INTO item VALUES (4, 0, 3, 'd')",
        "UPDATE OR REPLACE item SET id = 2 WHERE id = 3",
        "INSERT INTO note VALUES (CAST(x'ff' AS TEXT), 1)",
        "INSERT INTO tree VALUES (4, 5), (5, 4)",
        "CREATE TABLE other (n)"
      })
  void whatCannotBeListedRunsAsAScript(String write) throws Exception {
    assertStoresWhatItsTextsDo(
        "UPDATE item SET n = n + 1; " + write + "; UPDATE item SET n = 2 * n");

    assertThat(scripts()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "INSERT INTO note SELECT 'x', i FROM numbers              | true",
        "INSERT INTO serial (n) SELECT i FROM numbers             | true",
        "INSERT INTO serial (n) SELECT i FROM numbers WHERE i < 0 | false",
        "INSERT OR IGNORE INTO serial (n) SELECT i / 2 FROM numbers | false",
        "REPLACE INTO event SELECT i / 2, i FROM numbers          | false",
        "INSERT INTO tree SELECT i + 3, min(i + 4, 2003) FROM numbers | false"
      })
  void onlyPlainInsertsAreCommittedInPlace(String insert, boolean isInPlace) throws Exception {
    given(
        "CREATE TABLE serial (id INTEGER PRIMARY KEY AUTOINCREMENT, n UNIQUE)",
        "CREATE TABLE numbers AS WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n"
            + " WHERE i < 2000) SELECT i FROM n");
    TestTransaction transaction = beginReadCommitted();
    transaction.step(insert);
    transaction.step("SELECT count(*) FROM item");

    commitUntilDecided(transaction);

    assertThat(cluster.counter("committedInPlace")).isEqualTo(isInPlace ? 1 : 0);
  }

  @Test
  void deleteOfAllRowsLeavesALaterRowAlone() throws Exception {
    TestTransaction transaction = beginReadCommitted();
    transaction.step("DELETE FROM note");
    given("INSERT INTO note VALUES ('late', 0)");

    assertThat(commitUntilDecided(transaction)).isEqualTo(1);
    assertThat(stored("SELECT body FROM note")).containsExactly("late");
  }

  /** The fixture's autocommit writes know nothing of locks, and so miss them. */
  @Test
  void missedLockOnAWrittenRowLosesNoUpdate() throws Exception {
    TestTransaction transaction = beginReadCommitted();
    transaction.step("UPDATE item SET n = n + 1 WHERE id = 1");
    given("UPDATE item SET n = n + 5 WHERE id = 1");

    assertThat(commitUntilDecided(transaction)).isEqualTo(2);
    assertThat(stored("SELECT n FROM item WHERE id = 1")).containsExactly("16");
  }

  @Test
  void missedLockOnARowForUpdateIsAConflict() throws Exception {
    TestTransaction transaction = beginReadCommitted();
    transaction.step("SELECT n FROM item WHERE id = 1 FOR UPDATE");
    given("UPDATE item SET n = 0 WHERE id = 1");
    transaction.step("UPDATE item SET n = 11 WHERE id = 1");

    assertLost("40001", () -> commitUntilDecided(transaction));
    assertThat(stored("SELECT n FROM item WHERE id = 1")).containsExactly("0");
  }

  @Test
  void cascadeToAnUnlistedRowReturnsTheEntry() throws Exception {
    TestTransaction transaction = beginReadCommitted();
    transaction.step("DELETE FROM item WHERE id = 3");
    transaction.step("SELECT count(*) FROM part WHERE id = 'kept'");
    given("INSERT INTO part VALUES ('late', 3, NULL)", "INSERT INTO part VALUES ('kept', 1, NULL)");

    assertLost("40001", () -> commitUntilDecided(transaction));
    assertThat(stored("SELECT id FROM part WHERE item = 3")).containsExactly("late");
  }

  @Test
  void newColumnKeepsTheRowsAndANewTriggerSeesThem() throws Exception {
    TestTransaction first = beginReadCommitted();
    first.step("UPDATE item SET n = (SELECT count(*) FROM note) WHERE id = 1");
    given("ALTER TABLE item ADD COLUMN extra DEFAULT 7", "DELETE FROM note");
    first.step("UPDATE item SET extra = extra + 1 WHERE id = 1");
    commitUntilDecided(first);

    assertThat(stored("SELECT n || '|' || extra FROM item WHERE id = 1")).containsExactly("2|8");
    assertThat(scripts()).isZero();

    TestTransaction second = beginReadCommitted();
    second.step("UPDATE item SET n = 0 WHERE id = 1");
    given(
        "CREATE TRIGGER late AFTER UPDATE ON item BEGIN INSERT INTO note VALUES ('seen', 0); END");
    commitUntilDecided(second);

    assertThat(stored("SELECT body FROM note")).containsExactly("seen");
  }

  @Test
  void sessionLearnsTheRowidThatTheCommitHasChosen() throws Exception {
    TestTransaction transaction = beginReadCommitted();
    transaction.step("INSERT INTO event (n) VALUES (1), (2)");
    transaction.step("UPDATE item SET n = 0");
    given("INSERT INTO event (n) VALUES (-1)");
    commitUntilDecided(transaction);

    assertThat(scripts()).isZero();
    assertThat(rowsOf(begin(alice).step("SELECT last_insert_rowid(), changes(), total_changes()")))
        .containsExactly("3|3|5");
  }
}
