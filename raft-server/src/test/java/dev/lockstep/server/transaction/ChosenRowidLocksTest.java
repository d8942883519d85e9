package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.keys.KeyedStep;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions that let SQLite choose rowids take turns only if they can see them. */
final class ChosenRowidLocksTest extends TransactionFixture {
  @BeforeEach
  void createTables() {
    given(
        "CREATE TABLE cart(id INTEGER PRIMARY KEY, v)",
        "CREATE TABLE line(id INTEGER PRIMARY KEY, cart INT REFERENCES cart, v)",
        "CREATE INDEX by_cart ON line(cart)",
        "INSERT INTO cart VALUES (1, 0), (2, 0)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " RETURNING id, v"})
  void auditedUpdatesRunSideBySide(String returning) throws Exception {
    given(
        "CREATE TRIGGER audit AFTER UPDATE ON cart"
            + " BEGIN INSERT INTO line(cart, v) VALUES (new.id, new.v); END");
    TestTransaction first = begin(alice, "UPDATE cart SET v = 5 WHERE id = 1" + returning);

    commit(begin(bob, "UPDATE cart SET v = 5 WHERE id = 2" + returning));
    commit(first);

    assertThat(stored("SELECT cart FROM line ORDER BY id")).containsExactly("2", "1");
  }

  @Test
  void conflictingUpsertsRunSideBySideButHoldBackOneThatReturnsANewKey() throws Exception {
    given(
        "CREATE TABLE tag(id INTEGER PRIMARY KEY AUTOINCREMENT, name UNIQUE, uses DEFAULT 0)",
        "INSERT INTO tag(name) VALUES ('a'), ('b')");
    String upsert =
        "INSERT INTO tag(name) VALUES ('%s') ON CONFLICT DO UPDATE SET uses = 1 RETURNING id";
    TestTransaction first = begin(alice, upsert.formatted("a"));
    commit(begin(bob, upsert.formatted("b")));
    commit(begin(bob, "DELETE FROM tag WHERE name < 'a'", "DELETE FROM tag WHERE id > 2"));

    TestTransaction creator = begin(carol).send(upsert.formatted("c"));
    assertThat(creator.waits()).isTrue();
    commit(first);

    assertThat(rowsOf(creator.answer())).containsExactly("5");
    commit(creator);
  }

  @Test
  void undeclaredRowidHoldsInsertsBackOnlyIfItIsReturned() throws Exception {
    given("CREATE TABLE tag(name TEXT PRIMARY KEY, oid)");
    TestTransaction first = begin(alice, "INSERT INTO tag VALUES ('a', 0) RETURNING name, oid");
    commit(begin(bob, "INSERT INTO tag VALUES ('b', 0)"));
    commit(first);

    TestTransaction seeing = begin(alice, "INSERT INTO tag VALUES ('c', 0) RETURNING rowid");

    assertThat(begin(bob).send("INSERT INTO tag VALUES ('d', 0)").waits()).isTrue();
    commit(seeing);
  }

  @Test
  void keysAreDrawnDespiteATriggerOnUpdates() throws Exception {
    given("CREATE TRIGGER audit AFTER UPDATE ON cart BEGIN INSERT INTO line(v) VALUES (1); END");
    String insert = "INSERT INTO cart(v) VALUES (?) RETURNING id";

    assertThat(sendWithDrawnKey(begin(alice), insert, 0L).firstKey()).isEqualTo(3);
    assertThat(sendWithDrawnKey(begin(bob), insert, 0L).firstKey()).isEqualTo(4);
  }

  @Test
  void streamOfInsertsDoesNotStarveOneThatDrawsItsKey() throws Exception {
    TestTransaction first = begin(alice, insert(1));
    TestTransaction drawing = begin(bob);
    KeyedStep step = sendWithDrawnKey(drawing, "INSERT INTO line(cart) VALUES (?)", 2L);
    TestTransaction second = begin(carol, insert(1));
    commit(first);

    TestTransaction third = begin(alice).send(insert(1));
    assertThat(third.waits()).isTrue();
    commit(second);

    assertThat(countOf(drawing.answer())).isOne();
    assertThat(step.firstKey()).isEqualTo(3);
    assertThat(countOf(third.answer())).isOne();
    commit(drawing);
    commit(third);
    assertThat(stored("SELECT cart FROM line ORDER BY id")).containsExactly("1", "1", "2", "1");
  }

  @Test
  void secondDrawnKeyDoesNotCostTheFirstBesideAnOlderInsert() throws Exception {
    String sql = "INSERT INTO line(cart) VALUES (?)";
    TestTransaction older = begin(alice, "UPDATE cart SET v = 1 WHERE id = 1");
    TestTransaction drawing = begin(bob);
    sendWithDrawnKey(drawing, sql, 2L);
    older.step(insert(1));
    older.sendCommit();

    sendWithDrawnKey(drawing, sql, 2L);
    assertThat(countOf(drawing.answer())).isOne();
    commit(drawing);
    assertThat(older.waits()).isFalse();
    cluster.deliverAll();

    assertThat(stored("SELECT cart FROM line ORDER BY id")).containsExactly("2", "2", "1");
  }

  @Test
  void countedInsertsRunSideBySide() throws Exception {
    onInsertSetCartTo("v + new.v");
    TestTransaction first = begin(alice, insert(1));

    commit(begin(bob, insert(2)));
    commit(first);

    assertThat(stored("SELECT v FROM cart")).containsExactly("5", "5");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"new.id", "new.rowid + 0", "(SELECT max(id) FROM line WHERE cart = new.cart)"})
  void insertsTakeTurnsIfATriggerCopiesTheirKey(String value) throws Exception {
    onInsertSetCartTo(value);

    assertNextInsertWaitsFor(begin(alice, insert(1)));

    assertThat(stored("SELECT v FROM cart")).containsExactly("1", "2");
  }

  @Test
  void sumsOfSeparateCartsRunSideBySide() throws Exception {
    TestTransaction first = begin(alice, insert(1), sum(1));

    commit(begin(bob, insert(2), sum(2)));

    assertThat(rowsOf(first.step(sum(1)))).containsExactly("5");
    commit(first);
  }

  @Test
  void sumsOfTheSameCartTakeTurns() throws Exception {
    // Go past the transactions in which every new query takes update locks.
    for (int i = 0; i < 20; i++) {
      commit(begin(alice, insert(2), sum(2)));
    }

    assertNextInsertWaitsFor(begin(alice, insert(2), sum(2)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM line WHERE cart = 1",
        "SELECT max(id) FROM line WHERE cart = 1",
        "SELECT v FROM line WHERE cart = 1 AND id < 2",
        "SELECT last_insert_rowid()"
      })
  void queryThatDependsOnTheKeyKeepsOtherInsertsOut(String query) throws Exception {
    assertNextInsertWaitsFor(begin(alice, insert(1), query));
  }

  @Test
  void keyCanShowThroughAnUpdate() throws Exception {
    assertNextInsertWaitsFor(
        begin(alice, insert(1), "UPDATE line SET v = id WHERE cart = 1", sum(1)));
  }

  @Test
  void keyCanShowThroughAGeneratedColumn() throws Exception {
    given(
        "DROP TABLE line",
        "CREATE TABLE line(id INTEGER PRIMARY KEY, cart INT UNIQUE, v, code AS (-id) STORED)");

    assertNextInsertWaitsFor(begin(alice, insert(1), "SELECT code FROM line WHERE cart = 1"));
  }

  @Test
  void keyCanShowThroughAnotherTable() throws Exception {
    assertNextInsertWaitsFor(
        begin(
            alice,
            insert(1),
            "UPDATE cart SET v = (SELECT max(id) FROM line WHERE cart = 1) WHERE id = 1",
            "SELECT v FROM cart WHERE id = 1"));
  }

  @Test
  void keyCanShowThroughAnIndexedExpression() throws Exception {
    given("DROP INDEX by_cart", "CREATE INDEX by_code ON line(cart, 'N' || id)");

    assertNextInsertWaitsFor(begin(alice, insert(1), "SELECT 'N' || id FROM line WHERE cart = 1"));
  }

  private void assertNextInsertWaitsFor(TestTransaction first) throws Exception {
    TestTransaction second = begin(bob).send(insert(2));
    assertThat(second.waits()).isTrue();
    commit(first);
    second.answer();
    commit(second);
  }

  private void onInsertSetCartTo(String value) {
    given(
        "CREATE TRIGGER noted AFTER INSERT ON line BEGIN UPDATE cart SET v = "
            + value
            + " WHERE id = new.cart; END");
  }

  private static String insert(int cart) {
    return "INSERT INTO line(cart, v) VALUES (" + cart + ", 5)";
  }

  private static String sum(int cart) {
    return "SELECT sum(v) FROM line WHERE cart = " + cart;
  }
}
