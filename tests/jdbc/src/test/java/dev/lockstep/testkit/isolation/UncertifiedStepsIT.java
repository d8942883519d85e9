package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.outcome;
import static dev.lockstep.testkit.isolation.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a transaction at READ COMMITTED sees, and what its commit leaves uncertified. */
@Tag("slow")
final class UncertifiedStepsIT extends RowLocksFixture {
  // ---- each query sees the latest commits

  @ParameterizedTest
  @CsvSource({
    "false, false, SELECT pg_advisory_xact_lock(1), 11",
    "false, false, LOCK TABLE job, 11",
    "false, false, SELECT 1 FROM job FOR SHARE, 11",
    "false, true, SELECT pg_advisory_xact_lock(1), 11",
    "false, true, LOCK TABLE job, 11",
    "false, true, SELECT 1 FROM job FOR SHARE, 11",
    "false, true, SAVEPOINT s, 11",
    "true, false, SELECT pg_advisory_xact_lock(1), 11",
    "true, false, SELECT 1 FROM job FOR SHARE, 40001",
    "true, true, LOCK TABLE job, 40001",
    "true, true, SAVEPOINT s, 11"
  })
  void queryAfterALockIsNeverStale(boolean certified, boolean readOnly, String lock, String seen)
      throws SQLException {
    Connection reader = begin((certified ? CERTIFIED : PLAIN) + "&readOnly=" + readOnly);
    run(reader, lock);
    assertThat(run(reader, "SELECT sum(n) FROM item")).isEqualTo("3000");

    run(auto, "UPDATE item SET n = 11 WHERE id = 2");

    assertThat(outcome(reader, "SELECT n FROM item WHERE id = 2")).isEqualTo(seen);
    assertThat(outcome(reader, seen.equals("11") ? "commit" : "rollback")).isEqualTo("ok");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void certifiedReaderMovesOnIfItsEarlierResultsStand(boolean readOnly) throws SQLException {
    Connection reader = begin(CERTIFIED + "&readOnly=" + readOnly);
    run(reader, "LOCK TABLE job");
    run(reader, "SELECT priority, random() FROM job");

    run(auto, "UPDATE item SET n = 11 WHERE id = 2");

    assertThat(run(reader, "SELECT n FROM item WHERE id = 2")).isEqualTo("11");
    reader.commit();
  }

  // ---- plain queries are not certified

  @Test
  void twoTransactionsInsertAndCount() throws SQLException {
    List<Connection> both = List.of(begin(PLAIN), begin(PLAIN));
    for (Connection each : both) {
      run(each, CHILD + " RETURNING id");
      assertThat(run(each, CHILDREN)).isEqualTo("1");
    }

    for (Connection each : both) {
      each.commit();
    }

    assertThat(run(auto, CHILDREN)).isEqualTo("2");
  }

  @ParameterizedTest
  @CsvSource({"false, 9, ok", "true, 40001, 25P02"})
  void queryAfterAnAuditRowSeesALaterCommit(boolean certified, String seen, String then)
      throws SQLException {
    Connection page = begin(certified ? CERTIFIED : PLAIN);
    run(page, "INSERT INTO note VALUES ('view', 0)");
    assertThat(run(page, "SELECT n FROM item WHERE id = 1")).isEqualTo("10");

    run(auto, "UPDATE item SET n = 9 WHERE id = 1");

    assertThat(outcome(page, "SELECT n FROM item WHERE id = 1")).isEqualTo(seen);
    assertThat(outcome(page, "commit").equals("ok")).isEqualTo(then.equals("ok"));
  }

  @Test
  void randomValuesOfLaterWritesAreThoseThatTheClientSaw() throws SQLException {
    Connection writer = begin(PLAIN);
    run(writer, TOUCH);
    run(writer, "SELECT count(*), random() FROM job; SELECT 1 FROM tag");
    run(writer, "UPDATE tag SET n = floor(random() * 1000000) WHERE n = 0");
    String seen = run(writer, "SELECT n FROM tag ORDER BY name");

    writer.commit();

    assertThat(run(auto, "SELECT n FROM tag ORDER BY name")).isEqualTo(seen);
  }

  @Test
  void batchThatFailsLateIsLeftOut() throws SQLException {
    Connection writer = begin("&autosave=always");
    try (PreparedStatement batch = writer.prepareStatement("INSERT INTO job VALUES (?, 0)")) {
      for (int id : new int[] {2, 3, 1}) {
        batch.setInt(1, id);
        batch.addBatch();
      }
      assertThatThrownBy(batch::executeBatch).hasFieldOrPropertyWithValue("SQLState", "23505");
    }
    String seen =
        run(writer, "UPDATE job SET priority = floor(random() * 1000000) RETURNING priority");

    writer.commit();

    assertThat(run(auto, "SELECT priority FROM job")).isEqualTo(seen);
  }

  @Test
  void failedWriteNeedNotFailAgain() throws SQLException {
    Connection writer = begin(PLAIN);
    run(writer, "SAVEPOINT s");
    assertThat(outcome(writer, "INSERT INTO line (item) VALUES (999)")).isEqualTo("23503");
    run(writer, "ROLLBACK TO s");
    run(writer, CHILD);

    run(auto, "INSERT INTO item VALUES (999, 0, 'new')");
    writer.commit();

    assertThat(run(auto, "SELECT item FROM line")).isEqualTo("1");
  }

  // ---- writes and FOR UPDATE stay with their rows

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          UPDATE line SET seen = 1 WHERE item = 1 AND seen = 0             | 1 0
          UPDATE line SET seen = 1                                         | 1 0
          UPDATE line l SET seen = 1 FROM item i WHERE i.id = l.item       | 1 0
          UPDATE line SET seen = 1 WHERE item IN (SELECT id FROM item) RETURNING id | 1 0
          DELETE FROM line WHERE item = 1                                  | 0
          DELETE FROM line                                                 | 0
          UPDATE line SET seen = 1 WHERE item = 2                          | 0 0
          CALL see()                                                       | 1 0
          UPDATE watched SET n = 1 WHERE id = 1                            | 1 0
          SELECT id FROM line ORDER BY id LIMIT 50 FOR UPDATE              | 0 0
          SELECT l.id FROM line l JOIN job ON true FOR UPDATE OF l         | 0 0
          SELECT id FROM line FOR SHARE                                    | 0 0
          """)
  void laterRowIsLeftAlone(String statement, String seen) throws SQLException {
    run(auto, CHILD);
    Connection user = begin(PLAIN);
    run(user, statement);

    run(auto, CHILD);
    user.commit();

    assertThat(run(auto, "SELECT seen FROM line ORDER BY id")).isEqualTo(seen);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {"tag | 'c', 0", "pair | 'a', 2, 0", "note | 'a', 0"})
  void rowsWithOtherKeysStayListedToo(String table, String values) throws SQLException {
    Connection user = begin(PLAIN);
    run(user, "UPDATE %s SET n = 1 WHERE n = (SELECT min(n) FROM %1$s)".formatted(table));

    run(auto, "INSERT INTO " + table + " VALUES (" + values + ")");
    user.commit();

    assertThat(run(auto, "SELECT count(*) FROM " + table + " WHERE n = 0")).isEqualTo("1");
  }

  @Test
  void deleteOfAllRowsLeavesALaterRowAlone() throws Exception {
    Connection user = begin(PLAIN);
    assertThat(run(user, "DELETE FROM job")).isEqualTo("1");

    run(auto, "INSERT INTO job VALUES (2, 0)");
    Future<String> update = waiting(connect(PLAIN), "UPDATE job SET priority = 1 WHERE id = 1");
    user.commit();

    assertThat(update.get()).isEqualTo("0");
    assertThat(run(auto, "SELECT id FROM job")).isEqualTo("2");
  }

  @Test
  void twoTransactionsThatTruncateAndFillATableLeaveOneFilling() throws SQLException {
    List<Connection> both = List.of(begin(PLAIN), begin(PLAIN));
    for (Connection each : both) {
      run(each, "TRUNCATE line");
    }
    for (Connection each : both) {
      run(each, CHILD);
    }

    both.get(0).commit();

    assertThat(outcome(both.get(1), "commit")).isEqualTo("40001");
    assertThat(run(auto, CHILDREN)).isEqualTo("1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          tag   | VALUES ('a', 7) ON CONFLICT DO NOTHING
          tag   | VALUES ('a', 7), ('b', 7) ON CONFLICT (name) DO NOTHING RETURNING n
          tag   | SELECT 'a', 7 WHERE NOT EXISTS (SELECT 1 FROM tag WHERE name = 'a')
          label | (name) VALUES ('a') ON CONFLICT (name) DO NOTHING
          label | (name) VALUES ('a') ON CONFLICT (name) DO NOTHING RETURNING id
          label | (name) SELECT name FROM tag WHERE name = 'a' ON CONFLICT DO NOTHING
          label | SELECT id, 'z' FROM label ON CONFLICT (id) DO NOTHING
          """)
  void insertThatHasSkippedItsRowsInsertsNoneAtTheCommit(String table, String insert)
      throws SQLException {
    run(auto, "INSERT INTO label (name) VALUES ('a')");
    Connection user = begin(PLAIN);
    assertThat(run(user, "INSERT INTO " + table + " " + insert)).isIn("0", "");

    run(auto, "DELETE FROM " + table);
    String key = run(user, "INSERT INTO label (name) VALUES ('later') RETURNING id");
    user.commit();

    assertThat(run(auto, "SELECT id FROM label WHERE name = 'later'")).isEqualTo(key);
    assertThat(run(auto, "SELECT name FROM " + table + " WHERE name <> 'later'")).isEmpty();
  }

  @Test
  void insertWithACountOfZeroKeepsWhatItsTriggerHasWritten() throws SQLException {
    run(auto, "CREATE VIEW jobs AS SELECT id FROM job");
    run(
        auto,
        "CREATE TRIGGER adding INSTEAD OF INSERT ON jobs"
            + " BEGIN INSERT INTO job VALUES (NEW.id, 0); END");
    Connection user = begin(PLAIN);

    assertThat(run(user, "INSERT INTO jobs VALUES (2)")).isEqualTo("0");
    user.commit();

    assertThat(run(auto, "SELECT id FROM job ORDER BY id")).isEqualTo("1 2");
  }

  @ParameterizedTest
  @CsvSource({"SELECT 1, ok", "LOCK TABLE job, 40001"})
  void skippedBatchIsCertifiedOnlyWithTheOtherSteps(String next, String end) throws SQLException {
    Connection user = begin(PLAIN);
    try (PreparedStatement batch =
        user.prepareStatement("INSERT INTO tag VALUES (?, 7) ON CONFLICT DO NOTHING")) {
      for (String name : List.of("a", "b")) {
        batch.setString(1, name);
        batch.addBatch();
      }
      assertThat(batch.executeBatch()).containsExactly(0, 0);
    }
    run(user, next);

    run(auto, "DELETE FROM tag");

    assertThat(outcome(user, "commit")).isEqualTo(end);
    assertThat(run(auto, "SELECT name FROM tag")).isEmpty();
  }

  @Test
  void routineWritesTheRowsThatItHasCounted() throws SQLException {
    run(auto, CHILD);
    Connection user = begin(PLAIN);
    run(user, "CALL bill()");

    run(auto, CHILD);
    user.commit();

    assertThat(run(auto, "SELECT n FROM note WHERE body = 'bill'"))
        .isEqualTo(run(auto, "SELECT sum(seen) FROM line"));
  }

  @Test
  void batchStaysWithItsRows() throws SQLException {
    run(auto, "INSERT INTO line (item) VALUES (1), (2)");
    Connection user = begin(PLAIN);
    try (PreparedStatement batch =
        user.prepareStatement("UPDATE line SET seen = ? WHERE item = ? AND seen = 0")) {
      for (int item = 1; item <= 2; item++) {
        batch.setInt(1, item);
        batch.setInt(2, item);
        batch.addBatch();
      }
      batch.executeBatch();
    }

    run(auto, CHILD);
    user.commit();

    assertThat(run(auto, "SELECT seen FROM line ORDER BY id")).isEqualTo("1 2 0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UPDATE line SET seen = 1", "SELECT id FROM line FOR UPDATE"})
  void releasedUrlStillCertifiesTheSearch(String statement) throws SQLException {
    run(auto, CHILD);
    Connection user = begin(CERTIFIED);
    run(user, statement);

    run(auto, CHILD);

    assertThat(outcome(user, "commit")).isEqualTo("40001");
  }

  @Test
  void deleteKeepsTheJobThatArrivesLater() throws SQLException {
    Connection worker = begin(PLAIN);
    run(worker, MOST_URGENT);

    run(auto, "INSERT INTO job VALUES (2, 1)");
    worker.commit();

    assertThat(run(auto, "SELECT id FROM job")).isEqualTo("2");
  }
}
