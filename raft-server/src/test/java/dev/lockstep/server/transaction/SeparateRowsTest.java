package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Common queries lock the rows that they find, and no others. */
final class SeparateRowsTest extends TransactionFixture {
  @BeforeEach
  void createPeople() {
    given(
        "CREATE TABLE person(id BIGINT PRIMARY KEY, tenant INT, badge INT, desk INT, team INT,"
            + " login INT, state TEXT, v, UNIQUE (tenant, badge), UNIQUE (tenant, desk))",
        "CREATE INDEX by_team ON person(team)",
        "CREATE UNIQUE INDEX by_login ON person(login) WHERE state = 'Live' -- not deleted",
        "INSERT INTO person VALUES (1, 0, 1, 1, 1, 1, 'Live', 0), (2, 0, 2, 2, 2, 2, 'Live', 0)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT v FROM person WHERE id IN (#, #0)",
        "SELECT v FROM person WHERE id = lower(trim(' #'))",
        "SELECT v FROM person WHERE id = '0' || #",
        "SELECT v FROM person WHERE (tenant, badge) IN ((0, #), (0, #0))",
        "SELECT v FROM person WHERE id = #0 OR team = #",
        "SELECT c.v FROM person a LEFT JOIN person b ON b.id = a.team LEFT JOIN person c ON c.id ="
            + " b.team WHERE a.id = #",
        "SELECT b.v FROM person a JOIN person b ON b.team = a.id WHERE a.login = # AND a.state ="
            + " 'Live'"
      })
  void onlyTheReaderOfTheSameRowWaits(String query) throws Exception {
    begin(alice, query.replace("#", "1"), change(1));

    commit(begin(bob, query.replace("#", "2"), change(2)));

    assertThat(begin(carol).send(query.replace("#", "1")).waits()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"k", "k, k COLLATE NOCASE"})
  void updateChangesTheOldKeysOfATableWithoutRowid(String key) throws Exception {
    given(
        "CREATE TABLE t(a, b, v, k, PRIMARY KEY (" + key + ")) WITHOUT ROWID",
        "CREATE INDEX by_a ON t(a)",
        "CREATE INDEX by_b ON t(b)",
        "INSERT INTO t VALUES (1, 1, 1, 1)");
    TestTransaction moving = begin(alice, "UPDATE t SET a = 5 WHERE b = 1");

    assertThat(rowsOf(moving.step("SELECT a FROM t WHERE a = 1"))).isEmpty();
    moving.step("UPDATE t SET b = 5 WHERE k = 1");
    assertThat(rowsOf(moving.step("SELECT b FROM t WHERE b = 1"))).isEmpty();
    commit(moving);
  }

  @Test
  void conditionThatOnlyAnIndexAcceptsFailsNoWrite() throws Exception {
    given("CREATE INDEX unseen ON person(desk) WHERE other.person.v = 0");

    commit(
        begin(
            alice,
            "DELETE FROM person WHERE id = (SELECT id FROM person WHERE v = 0 ORDER BY desk LIMIT"
                + " 1)"));

    assertThat(stored("SELECT id FROM person")).containsExactly("2");
  }

  @Test
  void searchForNullLocksItsRows() throws Exception {
    given("UPDATE person SET team = NULL WHERE id = 1");
    begin(alice, change(1));

    assertThat(begin(bob).send("SELECT v FROM person WHERE team IS NULL").waits()).isTrue();
  }

  @Test
  void keysThatShareOnlyTheTenantDoNotConflict() throws Exception {
    String byBadge = "SELECT v FROM person WHERE tenant = 0 AND badge = 1";
    begin(alice, byBadge);

    commit(begin(bob, "SELECT v FROM person WHERE tenant = 0 AND desk = 2", change(2)));

    assertThat(begin(carol).send(byBadge).waits()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO pet VALUES (#, 1) ON CONFLICT DO NOTHING",
        "UPDATE pet SET owner = 1 WHERE id = #0"
      })
  void writeOfNoRowLocksItsKeyButNotItsParent(String write) throws Exception {
    given(
        "CREATE TABLE pet(id INTEGER PRIMARY KEY, owner REFERENCES person)",
        "INSERT INTO pet VALUES (1, 1), (2, 1)");
    begin(alice, write.replace("#", "1"));

    commit(begin(bob, write.replace("#", "2"), change(1)));
    assertThat(begin(carol).send(write.replace("#", "1")).waits()).isTrue();
  }

  @Test
  void upsertThatUsesUpNoKeyLeavesTheCounterFree() throws Exception {
    given(
        "CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, v)",
        "INSERT INTO t VALUES (1, 0), (2, 0)");
    begin(
        alice,
        "WITH r(i) AS MATERIALIZED (SELECT abs(id) FROM t WHERE id = 1) INSERT INTO t SELECT i, 1"
            + " FROM r WHERE true ON CONFLICT DO UPDATE SET v = 1");

    commit(begin(bob, "INSERT INTO t (v) VALUES (0) RETURNING id"));
  }

  @Test
  void analysisOfAStatementIsNoPause() throws Exception {
    TestTransaction first = begin(alice, change(1));
    first.provisional.beginAnalysis();
    cluster.pass(2_000);
    TestTransaction second = begin(bob).send(change(1));
    assertThat(second.waits()).isTrue();

    first.provisional.endAnalysis();
    cluster.pass(2_000);
    assertThat(second.waits()).isFalse();
  }

  private static String change(int id) {
    return "UPDATE person SET v = 1 WHERE id = " + id;
  }
}
