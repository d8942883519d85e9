package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks of queries whose rows the analysis cannot name. */
final class OpenRangeLocksTest extends TransactionFixture {
  /** More than those for which every new query takes update locks. */
  private static final int ROUNDS = 20;

  private static final String READ = "SELECT visits FROM person WHERE mail = printf('m%d', 1)";
  private static final String VISIT = "UPDATE person SET visits = visits + 1 WHERE id = 1";
  private static final String NOTE = "INSERT INTO note VALUES (0, 'seen')";

  @BeforeEach
  void createPeople() {
    given(
        "CREATE TABLE person(id INTEGER PRIMARY KEY, mail TEXT UNIQUE, visits)",
        "CREATE INDEX by_upper_mail ON person(upper(mail))",
        "CREATE TABLE note(person INT, body)",
        "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 100)"
            + " INSERT INTO person SELECT i, 'm' || i, 0 FROM n",
        "INSERT INTO note SELECT id, mail FROM person");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        READ,
        "SELECT visits FROM person WHERE upper(mail) = 'M1'",
        "SELECT visits FROM person WHERE id IN (SELECT value FROM json_each('[1]'))",
        "SELECT visits FROM note CROSS JOIN person ON id = person WHERE body = 'm1'"
      })
  void readModifyWriteTransactionsQueueAtTheirQuery(String query) throws Exception {
    assertPairsQueue(query, VISIT);

    assertThat(stored(READ)).containsExactly(String.valueOf(ROUNDS));
  }

  @Test
  void commitWaitsForAReaderThatWillWriteAnotherTable() throws Exception {
    for (int i = 0; i < ROUNDS; i++) {
      commit(begin(alice, READ, NOTE));
    }
    TestTransaction reader = begin(alice, READ);
    TestTransaction writer = begin(bob, VISIT).sendCommit();

    assertThat(writer.waits()).isTrue();
    reader.step(NOTE);
    reader.commit();
    writer.answer();
    cluster.deliverAll();

    assertThat(stored(READ)).containsExactly("1");
    assertThat(cluster.counter("lostAtCommit")).isZero();
  }

  @Test
  void commitPassesAReaderWhoseProfileHasNeverWritten() throws Exception {
    for (int i = 0; i < ROUNDS; i++) {
      begin(alice, READ).commit();
    }
    TestTransaction reader = begin(alice, READ);

    commit(begin(bob, VISIT));

    assertThat(rowsOf(reader.step(READ))).containsExactly("0");
  }

  @Test
  void fullTextSearchesBeforeAnInsertQueueAfterOneLoss() throws Exception {
    given("CREATE VIRTUAL TABLE page USING fts5(body)");
    String search = "SELECT count(*) FROM page WHERE page MATCH 'word'";
    String insert = "INSERT INTO page VALUES ('word')";
    commit(begin(alice, search, insert));
    TestTransaction loser = begin(bob, search);
    commit(begin(alice, search, insert));
    assertLost("40001", () -> loser.step(insert));

    assertPairsQueue(search, insert);
  }

  private void assertPairsQueue(String query, String write) throws Exception {
    for (int i = 0; i < ROUNDS; i += 2) {
      TestTransaction first = begin(alice, query);
      TestTransaction second = begin(bob).send(query);
      assertThat(second.waits()).as("after %d transactions", i).isTrue();
      first.step(write);
      commit(first);
      second.answer();
      second.step(write);
      commit(second);
    }
  }
}
