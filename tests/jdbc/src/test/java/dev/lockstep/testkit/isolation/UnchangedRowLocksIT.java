package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.outcome;
import static dev.lockstep.testkit.isolation.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows that a statement locks or waits for at READ COMMITTED without changing them. */
@Tag("slow")
final class UnchangedRowLocksIT extends RowLocksFixture {
  @BeforeAll
  static void createMore() throws SQLException {
    run(
        auto,
        """
        CREATE TABLE person (id INT PRIMARY KEY, mail TEXT, seat INT, active BOOLEAN, n INT);
        CREATE UNIQUE INDEX ON person (lower(mail));
        CREATE UNIQUE INDEX ON person (seat) WHERE active;
        CREATE TABLE guest (mail TEXT);
        CREATE UNIQUE INDEX ON guest (lower(mail));
        CREATE TABLE reply (id INT PRIMARY KEY, person INT REFERENCES person);
        CREATE TABLE booking (id INT PRIMARY KEY, during INT4RANGE, n INT,
          EXCLUDE USING gist (during WITH &&));
        CREATE VIEW items AS SELECT * FROM item;
        CREATE VIEW tagged (label, b, a) AS
          SELECT t.name, p.b, p.a FROM tag t JOIN (SELECT * FROM pair) p ON p.a = t.name;
        CREATE VIEW totals AS SELECT item AS id, count(*) AS n FROM line GROUP BY item;
        CREATE TABLE entry (id INT PRIMARY KEY, n INT);
        CREATE FUNCTION enter() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          INSERT INTO job VALUES (NEW.n, 0)
            ON CONFLICT (id) DO UPDATE SET priority = 0 WHERE job.priority > 5;
          RETURN NEW; END $$;
        CREATE TRIGGER entering AFTER INSERT ON entry FOR EACH ROW EXECUTE FUNCTION enter();
        CREATE PROCEDURE bump_next(which INT) LANGUAGE plpgsql
          AS $$ BEGIN CALL bump(which); which := which + 1; CALL bump(which); END $$;
        CREATE PROCEDURE keep_job() LANGUAGE plpgsql AS $$ BEGIN INSERT INTO job VALUES (1, 0)
          ON CONFLICT (id) DO UPDATE SET priority = 0 WHERE job.priority > 5; END $$
        """);
  }

  @BeforeEach
  void fillMore() throws SQLException {
    run(
        auto,
        """
        DELETE FROM reply; DELETE FROM person; DELETE FROM booking; DELETE FROM guest;
        DELETE FROM entry; INSERT INTO label (name) VALUES ('z');
        INSERT INTO person VALUES (1, 'Ann', 1, true, 0), (2, 'Bob', 2, true, 0),
          (3, 'Cy', 3, true, 0);
        INSERT INTO reply VALUES (2, 2), (3, 3); INSERT INTO booking VALUES (1, '[1,5)', 0)
        """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          INSERT INTO tag VALUES ('a', 1), ('c', 1) ON CONFLICT (name) DO UPDATE SET n = 1 WHERE tag.n > 5 | UPDATE tag SET n = 2 WHERE name = 'a' | 1
          INSERT INTO item AS i SELECT id, 0 FROM item WHERE id < 200 ON CONFLICT (id) DO UPDATE SET n = 1 WHERE i.id = 1 | UPDATE item SET n = 2 WHERE id = 199 | 1
          INSERT INTO watched VALUES (1, 0) ON CONFLICT (id) DO UPDATE SET n = 0 WHERE watched.n < 0 | DELETE FROM watched | 1
          INSERT INTO label (name) VALUES ('a'), ('z') ON CONFLICT (name) DO UPDATE SET name = 'c' WHERE label.id < 0 | DELETE FROM label WHERE name = 'z' | 1
          INSERT INTO label (name) VALUES ('z') ON CONFLICT (name) DO UPDATE SET name = 'c' WHERE label.id < 0 | DELETE FROM label | 1
          INSERT INTO entry VALUES (1, 1)                 | UPDATE job SET priority = 6                       | 1
          WITH kept AS (INSERT INTO job VALUES (1, 0) ON CONFLICT (id) DO UPDATE SET priority = 0 WHERE job.priority > 5 RETURNING id) SELECT count(*) FROM kept | UPDATE job SET priority = 6 | 1
          INSERT INTO person VALUES (9, 'ANN') ON CONFLICT (lower(mail)) DO UPDATE SET n = 1 WHERE person.n > 5 | UPDATE person SET n = 2 WHERE id = 1 | 1
          SELECT v.n FROM job JOIN items v ON v.id = job.id FOR UPDATE | UPDATE item SET n = 0 WHERE id = 1 | 1
          SELECT v.n FROM job JOIN items v USING (id) FOR SHARE OF v | UPDATE item SET n = 0 WHERE id = 1 | 1
          SELECT * FROM items WHERE id = 7 FOR UPDATE     | UPDATE item SET n = 0 WHERE id = 7                | 1
          SELECT * FROM job, (SELECT name AS k FROM tag) t WHERE k = 'b' FOR UPDATE | DELETE FROM tag WHERE name = 'b' | 1
          SELECT * FROM job, (SELECT name FROM tag) WHERE name = 'b' FOR UPDATE | DELETE FROM tag WHERE name = 'b' | 1
          SELECT * FROM job, (SELECT id, n FROM item) i(a, b) WHERE a = 7 FOR UPDATE | DELETE FROM item WHERE id = 7 | 1
          SELECT * FROM job, item i(a) WHERE a = 7 FOR UPDATE | DELETE FROM item WHERE id = 7                 | 1
          SELECT label FROM tagged FOR UPDATE             | UPDATE pair SET n = 1                             | 1
          SELECT 1 FROM item WHERE id = 8 FOR UPDATE      | CALL bump_next(7)                                 | -?\\d
          CALL keep_job()                                 | UPDATE job SET priority = 6                       | 1
          DELETE FROM reply WHERE id = 2                  | DELETE FROM person WHERE id = 2                   | 1
          UPDATE reply SET person = 3 WHERE id = 2        | DELETE FROM person WHERE id = 2                   | 1
          DELETE FROM booking                             | INSERT INTO booking VALUES (2, '[2,3)')           | 1
          UPDATE booking SET during = '[7,9)'             | INSERT INTO booking VALUES (2, '[2,3)') ON CONFLICT DO NOTHING | 1
          DELETE FROM person WHERE id = 1                 | INSERT INTO person VALUES (9, 'ANN')              | 1
          UPDATE person SET mail = 'Eve' WHERE id = 1     | UPDATE person SET mail = 'ann' WHERE id = 2       | 1
          UPDATE person SET active = false WHERE id = 1   | INSERT INTO person VALUES (9, 'Eve', 1, true)     | 1
          DELETE FROM person WHERE id = 1                 | INSERT INTO person VALUES (9, 'ANN') ON CONFLICT DO NOTHING | 1
          DELETE FROM tag WHERE name = 'a'                | INSERT INTO tag VALUES ('a', 1), ('c', 1) ON CONFLICT DO NOTHING | 2
          DELETE FROM item WHERE id = 1                   | INSERT INTO item SELECT id, 0 FROM job            | 1
          INSERT INTO guest VALUES ('Ann')                | INSERT INTO guest VALUES ('ANN')                  | 23505
          """)
  void writeWaits(String held, String write, String result) throws Exception {
    for (boolean autoCommit : List.of(true, false)) {
      Connection holder = begin(PLAIN);
      Connection writer = autoCommit ? connect(PLAIN) : begin(PLAIN);
      run(holder, held);

      Future<String> waiter = waiting(writer, write);
      holder.commit();

      assertThat(waiter.get()).matches(result);
      writer.close();
      fill();
      fillMore();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          INSERT INTO item SELECT id, 0 FROM item WHERE id < 200 ON CONFLICT (id) DO UPDATE SET n = 1 WHERE item.n < 0 | UPDATE item SET n = 2 WHERE id = 200 | 1
          INSERT INTO item VALUES (1, 0), (2, 0) ON CONFLICT (id) DO UPDATE SET n = 1 WHERE item.n < 0 | INSERT INTO line (item) VALUES (1) | 1
          INSERT INTO tag VALUES ('a', 1), ('c', 1) ON CONFLICT DO NOTHING | UPDATE tag SET n = 2 WHERE name = 'a' | 1
          MERGE INTO tag USING (VALUES ('a')) s(name) ON tag.name = s.name WHEN NOT MATCHED THEN INSERT VALUES (s.name, 0) | UPDATE tag SET n = 2 WHERE name = 'a' | 1
          SELECT v.n FROM job JOIN items v ON v.id = job.id FOR UPDATE | UPDATE item SET n = 0 WHERE id = 2 | 1
          SELECT v.n FROM job JOIN items v ON v.id = job.id FOR UPDATE OF job | UPDATE item SET n = 0 WHERE id = 1 | 1
          SELECT 1 FROM job LEFT JOIN totals USING (id) FOR UPDATE OF job | UPDATE item SET n = 0 WHERE id = 1 | 1
          SELECT 1 FROM job LEFT JOIN items v ON v.id = -job.id, generate_series(1, 2) g, unnest(ARRAY[1]) u, (VALUES (1)) w(a) FOR UPDATE | UPDATE item SET n = 0 | 300
          WITH i AS (SELECT id FROM item) SELECT 1 FROM job JOIN i USING (id) FOR UPDATE | UPDATE item SET n = 0 WHERE id = 1 | 1
          SELECT * FROM job, (SELECT name FROM tag) WHERE name = 'b' FOR UPDATE | DELETE FROM tag WHERE name = 'a' | 1
          DELETE FROM reply WHERE id = 3                  | DELETE FROM person WHERE id = 2                   | 23503
          UPDATE booking SET n = 1                        | INSERT INTO booking VALUES (2, '[2,3)')           | 23P01
          UPDATE person SET n = 1 WHERE id = 1            | INSERT INTO person VALUES (9, 'ANN')              | 23505
          DELETE FROM person WHERE id = 1                 | INSERT INTO person VALUES (9, 'BOB') ON CONFLICT DO NOTHING | 0
          """)
  void writeGoesOn(String held, String write, String result) throws SQLException {
    for (boolean autoCommit : List.of(true, false)) {
      Connection holder = begin(PLAIN);
      Connection writer = autoCommit ? connect(PLAIN) : begin(PLAIN);
      run(holder, held);

      assertThat(outcome(writer, write)).isEqualTo(result);

      writer.close();
      holder.close();
      fill();
      fillMore();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "totals",
        "(SELECT n FROM item) i",
        "(SELECT id + 0 AS id FROM item) i",
        "(SELECT * FROM note) i",
        "(SELECT id FROM item LIMIT 1) i",
        "(SELECT id FROM item UNION ALL SELECT id FROM job) i",
        "LATERAL (SELECT id FROM item WHERE item.id > job.id ORDER BY id LIMIT 1) i"
      })
  void forUpdateOfRowsThatCannotBeNamedIsRefused(String source) throws SQLException {
    assertThatThrownBy(() -> run(begin(PLAIN), "SELECT 1 FROM job, " + source + " FOR UPDATE"))
        .isInstanceOf(SQLFeatureNotSupportedException.class)
        .hasMessageContaining("FOR UPDATE OF");
  }

  @Test
  void forUpdateOfAnOwnRowWaitsForThoseWhoShareItsKey() throws Exception {
    Connection owner = begin(PLAIN);
    run(owner, "SELECT n FROM item WHERE id = 1 FOR NO KEY UPDATE");
    Connection child = begin(PLAIN);
    run(child, CHILD);

    Future<String> stronger = waiting(owner, "SELECT n FROM item WHERE id = 1 FOR UPDATE");
    child.commit();

    assertThat(stronger.get()).isEqualTo("10");
  }

  @Test
  void skipLockedPassesTheRowsOfAView() throws SQLException {
    String first = "SELECT id FROM items ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";

    assertThat(run(begin(PLAIN), first)).isEqualTo("1");
    assertThat(run(begin(PLAIN), first)).isEqualTo("2");
  }

  @Test
  void autocommitInsertWithTriggerWaitsForTheDeletionOfItsConflict() throws Exception {
    run(
        auto,
        """
        CREATE TABLE shelved (id INT UNIQUE, shelf INT, PRIMARY KEY (shelf, id));
        CREATE TRIGGER noting AFTER INSERT ON shelved FOR EACH ROW EXECUTE FUNCTION noted();
        INSERT INTO shelved VALUES (3, 2)
        """);
    Connection holder = begin(PLAIN);
    run(holder, "DELETE FROM shelved WHERE id = 3");

    Future<String> insert =
        waiting(connect(PLAIN), "INSERT INTO shelved VALUES (3, 3) ON CONFLICT (id) DO NOTHING");
    holder.commit();

    assertThat(insert.get()).isEqualTo("1");
  }

  @Test
  void slowAutocommitInsertWaitsForItsLastParent() throws Exception {
    Connection holder = begin(PLAIN);
    run(holder, "SELECT 1 FROM item WHERE id = 2 FOR UPDATE");

    Future<String> insert =
        waiting(
            connect(PLAIN),
            "INSERT INTO line (item) SELECT 1 + i / 30000 FROM generate_series(1, 30000) i");
    assertThat(run(holder, "SELECT count(*) FROM line")).isEqualTo("0");
    run(holder, "UPDATE item SET n = 0 WHERE id = 2");
    holder.commit();

    assertThat(insert.get()).isEqualTo("30000");
  }

  @Test
  void autocommitWritesThatPickTheirRowsLateFailNoTransaction() throws Exception {
    run(begin(PLAIN), "SELECT 1 FROM item WHERE id = 300 FOR UPDATE");
    List<Future<?>> writers = new ArrayList<>();
    for (String row :
        List.of(
            "(SELECT 1 + floor(random() * 3)::int)",
            "(SELECT id FROM item WHERE id <= 3 ORDER BY n, id LIMIT 1)")) {
      Connection writer = connect(PLAIN);
      writers.add(
          threads.submit(() -> {
            for (int i = 0; i < 30; i++) {
              assertThat(run(writer, "UPDATE item SET n = n + 1 WHERE id = " + row)).isEqualTo("1");
            }
            return null;
          }));
    }
    Connection counter = begin(PLAIN);
    for (int i = 0; i < 30; i++) {
      int n = Integer.parseInt(run(counter, "SELECT n FROM item WHERE id = 2 FOR UPDATE"));
      run(counter, "UPDATE item SET n = " + (n + 1) + " WHERE id = 2");
      counter.commit();
    }
    for (Future<?> writer : writers) {
      writer.get();
    }

    assertThat(run(auto, "SELECT sum(n) FROM item WHERE id <= 3")).isEqualTo("120");
  }

  @Test
  void autocommitBatchBesideALockedRowHasItsCountsAndIsAtomic() throws SQLException {
    run(begin(PLAIN), "SELECT 1 FROM item WHERE id = 300 FOR UPDATE");
    String rename = "UPDATE item SET name = ? WHERE id = (SELECT min(id) FROM item WHERE id >= ?)";
    try (PreparedStatement batch = connect(PLAIN).prepareStatement(rename)) {
      addRenames(batch, "x", "y");
      assertThat(batch.executeBatch()).containsExactly(1, 1);

      addRenames(batch, "z", "z");
      assertThatThrownBy(batch::executeBatch).hasFieldOrPropertyWithValue("SQLState", "23505");
    }

    assertThat(run(auto, "SELECT name FROM item WHERE id = 1")).isEqualTo("x");
  }

  private static void addRenames(PreparedStatement batch, String... names) throws SQLException {
    for (int i = 0; i < names.length; i++) {
      batch.setString(1, names[i]);
      batch.setInt(2, i + 1);
      batch.addBatch();
    }
  }
}
