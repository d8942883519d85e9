package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.outcome;
import static dev.lockstep.testkit.isolation.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who waits for a locked row at READ COMMITTED, and who goes on. */
@Tag("slow")
final class RowLocksIT extends RowLocksFixture {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          UPDATE item SET n = 100                         | UPDATE item SET n = n - 1 WHERE id = 7 RETURNING n | 99
          UPDATE item SET n = 100 WHERE id > 0            | UPDATE item SET n = n - 1 WHERE name = 'n7' RETURNING n | 99
          DELETE FROM item WHERE n = 10                   | INSERT INTO item VALUES (999, 0, 'n7')   | 1
          SELECT n FROM item WHERE id = 7 FOR UPDATE      | UPDATE item SET n = 0 WHERE n = 10       | 300
          SELECT n FROM item WHERE id = 7 FOR UPDATE      | CALL bump(7)                             |
          SELECT n FROM item WHERE id = 7 FOR UPDATE      | INSERT INTO line (item) VALUES (7)       | 1
          SELECT n FROM item WHERE id = 7 FOR SHARE       | UPDATE item SET n = 0 WHERE id = 7       | 1
          WITH shared AS (SELECT n FROM item WHERE id = 7 FOR SHARE) SELECT n FROM shared | UPDATE item SET n = 0 WHERE id = 7 | 1
          SELECT pinned(7)                                | UPDATE item SET n = 0 WHERE id = 7       | 1
          SELECT n FROM item WHERE id = 7 FOR KEY SHARE   | DELETE FROM item WHERE id = 7            | 1
          UPDATE tag SET n = 1 WHERE name = 'a'           | UPDATE tag SET n = n + 1 WHERE name = 'a' RETURNING n | 2
          INSERT INTO line (item) VALUES (7)              | DELETE FROM item WHERE id = 7            | 23503
          INSERT INTO line (item) SELECT id FROM item     | DELETE FROM item WHERE id = 299          | 23503
          DELETE FROM item WHERE id = 7                   | INSERT INTO line (item) VALUES (7)       | 23503
          INSERT INTO job VALUES (2, 0)                   | INSERT INTO job VALUES (2, 1) ON CONFLICT DO NOTHING | 0
          INSERT INTO job VALUES (1, 0) ON CONFLICT (id) DO UPDATE SET priority = 0 WHERE job.priority > 5 | UPDATE job SET priority = priority + 1 RETURNING priority | 6
          INSERT INTO tag VALUES ('a', 1) ON CONFLICT (name) DO UPDATE SET n = 1 WHERE tag.n > 5 | DELETE FROM tag WHERE name = 'a' | 1
          INSERT INTO tag VALUES ('c', 0)                 | INSERT INTO tag SELECT 'c', id FROM job  | 23505
          """)
  void writeWaitsForTheRow(String held, String write, String result) throws Exception {
    for (String properties : List.of(PLAIN, CERTIFIED)) {
      for (boolean autoCommit : List.of(true, false)) {
        Connection holder = begin(properties);
        Connection writer = autoCommit ? connect(properties) : begin(properties);
        run(holder, held);

        Future<String> waiter = waiting(writer, write);
        holder.commit();

        assertThat(waiter.get()).matches(result == null ? "-?\\d" : result);
        writer.close();
        fill();
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          UPDATE item SET n = 0 WHERE id % 2 = 0              | UPDATE item SET n = 1 WHERE id = 7
          UPDATE item SET n = 0 WHERE id = 8                  | UPDATE item SET n = 1 WHERE id % 2 = 1
          UPDATE item SET n = 0 WHERE id = 8                  | CALL bump(7)
          UPDATE item SET n = 0                               | INSERT INTO item VALUES (999, 0, 'x')
          UPDATE item SET n = 0 WHERE id = 7                  | INSERT INTO line (item) VALUES (7)
          SELECT n FROM item WHERE id = 7 FOR NO KEY UPDATE   | INSERT INTO line (item) VALUES (7)
          INSERT INTO line (item) VALUES (7)                  | UPDATE item SET n = 1 WHERE id = 7
          SELECT id FROM item WHERE id = 7 FOR KEY SHARE      | UPDATE item SET n = 1 WHERE id = 7
          SELECT n FROM item WHERE id = 7 FOR SHARE           | SELECT n FROM item FOR SHARE NOWAIT
          INSERT INTO job VALUES (1, 0) ON CONFLICT DO NOTHING | UPDATE job SET priority = 6
          INSERT INTO tag VALUES ('a', 1) ON CONFLICT (name) DO UPDATE SET n = 1 WHERE tag.n > 5 | UPDATE tag SET n = 2 WHERE name = 'b'
          UPDATE job SET priority = 0 WHERE id = 2            | INSERT INTO job VALUES (2, 2)
          INSERT INTO tag VALUES ('c', 0); UPDATE tag SET n = 1 WHERE name = 'c' | INSERT INTO tag VALUES ('d', 0); UPDATE tag SET n = 1 WHERE name = 'd'
          """)
  void writeOfOtherRowsOrColumnsGoesOn(String held, String write) throws SQLException {
    for (boolean autoCommit : List.of(true, false)) {
      Connection holder = begin(PLAIN);
      Connection writer = autoCommit ? connect(PLAIN) : begin(PLAIN);
      for (String part : held.split(";")) {
        run(holder, part);
      }

      for (String part : write.split(";")) {
        run(writer, part);
      }
      if (!autoCommit) {
        writer.commit();
      }

      holder.commit();
      fill();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyANewValueOfAForeignKeyLocksItsParent(boolean autoCommit) throws Exception {
    run(auto, CHILD);
    Connection holder = begin(PLAIN);
    run(holder, "SELECT 1 FROM item WHERE id IN (1, 2) FOR UPDATE");
    Connection mapper = autoCommit ? connect(PLAIN) : begin(PLAIN);

    assertThat(run(mapper, "UPDATE line SET item = 1, seen = 1")).isEqualTo("1");
    Future<String> move = waiting(mapper, "UPDATE line SET item = 2, seen = 1");
    holder.commit();

    assertThat(move.get()).isEqualTo("1");
  }

  @Test
  void largeBatchLocksItsParents() throws Exception {
    Connection holder = begin(PLAIN);
    try (PreparedStatement batch = holder.prepareStatement("INSERT INTO line (item) VALUES (?)")) {
      for (int item = 1; item <= 300; item += 2) {
        batch.setInt(1, item);
        batch.addBatch();
      }
      batch.executeBatch();
    }

    assertThat(run(auto, "DELETE FROM item WHERE id = 200")).isEqualTo("1");
    Future<String> delete = waiting(auto, "DELETE FROM item WHERE id = 201");
    holder.commit();

    assertThat(delete.get()).isEqualTo("23503");
  }

  @Test
  void skipLockedAndNowaitRespectTheStrengths() throws SQLException {
    run(begin(PLAIN), "SELECT n FROM item WHERE id = 1 FOR SHARE");
    run(begin(PLAIN), "INSERT INTO line (item) VALUES (2)");
    String first = "SELECT id FROM item ORDER BY id LIMIT 1 FOR %s SKIP LOCKED";
    Connection worker = begin(PLAIN);

    assertThat(run(worker, first.formatted("SHARE"))).isEqualTo("1");
    assertThat(run(worker, first.formatted("UPDATE"))).isEqualTo("3");
    assertThat(run(worker, first.formatted("NO KEY UPDATE"))).isEqualTo("2");
    assertThat(outcome(begin(PLAIN), "SELECT n FROM item WHERE id = 3 FOR SHARE NOWAIT"))
        .isEqualTo("55P03");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE job SET priority = 0 WHERE id IN (%s) RETURNING id",
        "DELETE FROM job WHERE id = (%s) RETURNING id",
        "WITH next AS (%s) SELECT id FROM next",
        "WITH next AS (%s) UPDATE job SET priority = 0 FROM next WHERE job.id = next.id"
            + " RETURNING job.id",
        "WITH gone AS (DELETE FROM job WHERE id IN (%s) RETURNING id)"
            + " INSERT INTO line (item) SELECT id FROM gone RETURNING item"
      })
  void autocommitWriteSkipsALockedRowOrFailsAtOnce(String claim) throws SQLException {
    String next = claim.formatted("SELECT id FROM job ORDER BY id LIMIT 1 FOR UPDATE %s");
    run(auto, "INSERT INTO job VALUES (2, 5)");
    Connection holder = begin(PLAIN);
    run(holder, "SELECT id FROM job WHERE id = 1 FOR UPDATE");
    Connection worker = connect(PLAIN);

    assertThatThrownBy(() -> run(worker, next.formatted("NOWAIT")))
        .hasFieldOrPropertyWithValue("SQLState", "55P03")
        .hasMessageNotContaining("waited");
    assertThat(run(worker, next.formatted("SKIP LOCKED"))).isEqualTo("2");

    assertThat(run(holder, "DELETE FROM job WHERE id = 1 AND priority = 5")).isEqualTo("1");
    holder.commit();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UPDATE", "SHARE"})
  void autocommitQueryRespectsALockedRowAndKeepsNoLock(String strength) throws Exception {
    String jobs = "SELECT priority FROM job ORDER BY id FOR " + strength;
    run(auto, "INSERT INTO job VALUES (2, 7)");
    Connection holder = begin(PLAIN);
    run(holder, "UPDATE job SET priority = 6 WHERE id = 1");
    Connection reader = connect(PLAIN);

    assertThat(outcome(reader, jobs + " NOWAIT")).isEqualTo("55P03");
    assertThat(run(reader, jobs + " SKIP LOCKED")).isEqualTo("7");
    Future<String> query = waiting(reader, jobs);
    holder.commit();

    assertThat(Sql.rows(query.get())).containsExactly("6", "7");
    assertThat(run(holder, "SELECT id FROM job WHERE id = 2 FOR UPDATE NOWAIT")).isEqualTo("2");
  }

  @Test
  void readOnlyConnectionCannotLockInAutocommitMode() throws SQLException {
    Connection reader = connect(PLAIN);
    reader.setReadOnly(true);

    assertThat(outcome(reader, "SELECT id FROM job FOR UPDATE")).isEqualTo("25006");
  }

  @Test
  void autocommitWorkersClaimEachFreeJobOnce() throws Exception {
    String claim =
        """
        UPDATE item SET n = n + 1 WHERE id IN
          (SELECT id FROM item WHERE n = 10 ORDER BY id LIMIT 5 FOR UPDATE SKIP LOCKED) RETURNING id
        """;
    Connection holder = begin(PLAIN);
    run(holder, "SELECT id FROM item WHERE id = 100 FOR UPDATE");
    List<Future<List<String>>> workers = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      Connection worker = connect(PLAIN);
      workers.add(threads.submit(() -> claimAll(worker, claim)));
    }
    List<String> claimed = new ArrayList<>();
    for (Future<List<String>> worker : workers) {
      claimed.addAll(worker.get());
    }
    holder.commit();

    assertThat(claimed).hasSize(299).doesNotHaveDuplicates().doesNotContain("100");
    assertThat(run(auto, "SELECT id FROM item WHERE n <> 11")).isEqualTo("100");
  }

  private static List<String> claimAll(Connection worker, String claim) throws SQLException {
    List<String> claimed = new ArrayList<>();
    for (String ids = run(worker, claim); !ids.isEmpty(); ids = run(worker, claim)) {
      claimed.addAll(Sql.rows(ids));
    }
    return claimed;
  }

  @Test
  void autocommitWriteThatSkipsStillWaitsForItsOtherRows() throws Exception {
    Connection holder = begin(PLAIN);
    run(holder, "UPDATE item SET n = 20 WHERE id = 1");

    Future<String> write =
        waiting(
            connect(PLAIN),
            "WITH next AS (SELECT id FROM job FOR UPDATE SKIP LOCKED)"
                + " UPDATE item SET n = n + 1 WHERE id IN (SELECT id FROM next) RETURNING n");
    holder.commit();

    assertThat(write.get()).isEqualTo("21");
  }

  @Test
  void autocommitWriteWithTooManyRowsToSkipWaits() throws Exception {
    run(auto, "INSERT INTO job SELECT i, 5 FROM generate_series(2, 100002) i");
    Connection holder = begin(PLAIN);
    run(holder, "SELECT id FROM job WHERE id = 1 FOR UPDATE");

    Future<String> purge =
        waiting(
            connect(PLAIN),
            "DELETE FROM job WHERE id IN (SELECT id FROM job FOR UPDATE SKIP LOCKED)");
    holder.commit();

    assertThat(purge.get()).isEqualTo("100002");
  }

  @Test
  void slowLogShowsALongWaitForARowAsWaitingAndNotAsAnError() throws Exception {
    Connection holder = begin(PLAIN);
    run(holder, "SELECT n FROM tag FOR UPDATE");
    // The connection has no session before this write.
    Future<String> write = waiting(connect(PLAIN), "UPDATE tag AS slow SET n = 1");
    Connection reader = begin(PLAIN);
    Future<String> query = threads.submit(() -> run(reader, "SELECT n FROM tag slow FOR UPDATE"));
    String logged =
        "SELECT DISTINCT sqlstate, waiting_millis > 0 FROM lockstep.slow_statements WHERE text LIKE"
            + " ";
    await().atMost(PATIENCE).until(() -> !run(auto, logged + "'%tag slow%'").isEmpty());

    holder.commit();
    query.get();
    reader.commit();
    assertThat(write.get()).isEqualTo("2");

    await().atMost(PATIENCE).until(() -> !run(auto, logged + "'%tag AS slow%'").isEmpty());
    assertThat(run(auto, logged + "'%tag %slow%'")).isEqualTo("null=1");
  }

  @Test
  void counterBesideAutocommitUpdatesNeverConflicts() throws Exception {
    String raise = "UPDATE item SET n = n + 1 WHERE id = 1";
    Connection lone = connect(PLAIN);
    Future<?> beside =
        threads.submit(() -> {
          for (int i = 0; i < 100; i++) {
            run(lone, raise);
          }
          return null;
        });
    Connection counter = begin(PLAIN);
    for (int i = 0; i < 100; i++) {
      run(counter, raise + " RETURNING n");
      counter.commit();
    }
    beside.get();

    assertThat(run(auto, "SELECT n FROM item WHERE id = 1")).isEqualTo("210");
  }
}
