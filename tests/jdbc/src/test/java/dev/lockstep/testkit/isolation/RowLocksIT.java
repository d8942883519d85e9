package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.outcome;
import static dev.lockstep.testkit.isolation.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fixed schedules at READ COMMITTED: who waits for a row, what the commit leaves uncertified, and
 * what it certifies after all when a lock is broken.
 */
@Tag("slow")
final class RowLocksIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String NEW = "&dialect=postgresql15";
  private static final String RELEASED = "&dialect=postgresql";
  private static final String SERIALIZABLE = NEW + "&isolation=serializable";

  private static final String TOUCH = "UPDATE item SET n = n WHERE id = 1";
  private static final String CHILDREN = "SELECT count(*) FROM line WHERE item = 1";
  private static final String CHILD = "INSERT INTO line (item) VALUES (1)";
  private static final String MOST_URGENT =
      "DELETE FROM job WHERE id = (SELECT id FROM job ORDER BY priority LIMIT 1)";

  @TempDir static Path data;
  private static LocalCluster cluster;

  /** A connection of the new dialect in autocommit mode. */
  private static Connection auto;

  private final List<Connection> opened = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.start(data, 3);
    auto = DriverManager.getConnection(cluster.jdbcUrl() + Sql.OPTIONS + NEW);
    run(
        auto,
        """
        CREATE TABLE item (id INT PRIMARY KEY, n INT, name TEXT UNIQUE);
        CREATE TABLE line (id BIGSERIAL PRIMARY KEY, item INT REFERENCES item, seen INT DEFAULT 0);
        CREATE INDEX ON line (item);
        CREATE TABLE job (id INT PRIMARY KEY, priority INT);
        CREATE TABLE tag (name TEXT PRIMARY KEY, n INT);
        CREATE TABLE pair (a TEXT, b INT, n INT, PRIMARY KEY (a, b));
        CREATE TABLE note (body TEXT, n INT);
        CREATE TABLE watched (id INT PRIMARY KEY, n INT);
        CREATE FUNCTION noted() RETURNS trigger LANGUAGE plpgsql
          AS $$ BEGIN UPDATE line SET seen = 1 WHERE seen = 0; RETURN NEW; END $$;
        CREATE TRIGGER noting AFTER UPDATE ON watched FOR EACH ROW EXECUTE FUNCTION noted();
        CREATE PROCEDURE see() LANGUAGE plpgsql
          AS $$ BEGIN UPDATE line SET seen = 1 WHERE seen = 0; END $$;
        CREATE PROCEDURE book(which INT) LANGUAGE plpgsql AS $$ BEGIN
          PERFORM 1 FROM item WHERE id = which FOR NO KEY UPDATE;
          IF NOT EXISTS (SELECT 1 FROM line WHERE item = which) THEN
            INSERT INTO line (item) VALUES (which);
          END IF; END $$;
        CREATE PROCEDURE attach() LANGUAGE plpgsql AS $$ BEGIN
          PERFORM 1 FROM item WHERE id = 1 FOR SHARE; INSERT INTO line (item) VALUES (1); END $$;
        CREATE PROCEDURE urgent() LANGUAGE plpgsql AS $$ DECLARE which INT; BEGIN
          SELECT id INTO which FROM item ORDER BY n, id DESC LIMIT 1;
          UPDATE item SET name = NULL WHERE id = which; INSERT INTO line (item) VALUES (which);
          END $$;
        CREATE PROCEDURE bill() LANGUAGE plpgsql AS $$ DECLARE due INT; BEGIN
          SELECT count(*) INTO due FROM line WHERE seen = 0;
          UPDATE line SET seen = 1 WHERE seen = 0; INSERT INTO note VALUES ('bill', due); END $$;
        CREATE PROCEDURE bump(which INT) LANGUAGE plpgsql
          AS $$ BEGIN UPDATE item SET n = n + 1 WHERE id = which; END $$
        """);
  }

  @AfterAll
  static void stop() throws SQLException {
    try {
      auto.close();
    } finally {
      cluster.close();
    }
  }

  @BeforeEach
  void fill() throws SQLException {
    run(
        auto,
        """
        DELETE FROM line; DELETE FROM item; DELETE FROM job; DELETE FROM tag; DELETE FROM pair;
        DELETE FROM note; DELETE FROM watched;
        INSERT INTO item SELECT i, 10, 'n' || i FROM generate_series(1, 300) i;
        INSERT INTO job VALUES (1, 5); INSERT INTO tag VALUES ('a', 0), ('b', 0);
        INSERT INTO pair VALUES ('a', 1, 0); INSERT INTO note VALUES ('a', 0);
        INSERT INTO watched VALUES (1, 0)
        """);
  }

  @AfterEach
  void close() throws SQLException {
    for (Connection connection : opened) {
      connection.close();
    }
    threads.shutdownNow();
  }

  private Connection connect(String properties) throws SQLException {
    opened.add(DriverManager.getConnection(cluster.jdbcUrl() + Sql.OPTIONS + properties));
    return opened.get(opened.size() - 1);
  }

  private Connection begin(String properties) throws SQLException {
    Connection connection = connect(properties);
    connection.setAutoCommit(false);
    return connection;
  }

  /** Starts a statement, and returns once it waits for a lock. */
  private Future<String> waiting(Connection connection, String sql) throws Exception {
    Future<String> result = threads.submit(() -> outcome(connection, sql));
    String leader = cluster.awaitLeader(PATIENCE);
    await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .until(
            () ->
                result.isDone()
                    || cluster.status(leader).values().get("transactions.waiting").equals("1"));
    assertThat(result.isDone() ? result.get() : "waits").as(sql).isEqualTo("waits");
    return result;
  }

  // ---- each query sees the latest commits

  @ParameterizedTest
  @CsvSource({
    "postgresql15, false, SELECT pg_advisory_xact_lock(1), 11",
    "postgresql15, false, LOCK TABLE job, 11",
    "postgresql15, false, SELECT 1 FROM job FOR SHARE, 11",
    "postgresql15, true, SELECT pg_advisory_xact_lock(1), 11",
    "postgresql15, true, LOCK TABLE job, 11",
    "postgresql15, true, SELECT 1 FROM job FOR SHARE, 11",
    "postgresql15, true, SAVEPOINT s, 11",
    "postgresql, false, SELECT pg_advisory_xact_lock(1), 40001",
    "postgresql, false, SELECT 1 FROM job FOR SHARE, 40001",
    "postgresql, true, LOCK TABLE job, 40001",
    "postgresql, true, SAVEPOINT s, 11"
  })
  void queryAfterALockIsNeverStale(String dialect, boolean readOnly, String lock, String seen)
      throws SQLException {
    Connection reader = begin("&dialect=" + dialect + "&readOnly=" + readOnly);
    run(reader, lock);
    assertThat(run(reader, "SELECT sum(n) FROM item")).isEqualTo("3000");

    run(auto, "UPDATE item SET n = 11 WHERE id = 2");

    assertThat(outcome(reader, "SELECT n FROM item WHERE id = 2")).isEqualTo(seen);
    assertThat(outcome(reader, seen.equals("11") ? "commit" : "rollback")).isEqualTo("ok");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void releasedReaderMovesOnIfItsEarlierResultsStand(boolean readOnly) throws SQLException {
    Connection reader = begin(RELEASED + "&readOnly=" + readOnly);
    run(reader, "LOCK TABLE job");
    run(reader, "SELECT priority, random() FROM job");

    run(auto, "UPDATE item SET n = 11 WHERE id = 2");

    assertThat(run(reader, "SELECT n FROM item WHERE id = 2")).isEqualTo("11");
    reader.commit();
  }

  // ---- plain queries are not certified

  @Test
  void twoTransactionsInsertAndCount() throws SQLException {
    List<Connection> both = List.of(begin(NEW), begin(NEW));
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
  @CsvSource({"postgresql15, 9, ok", "postgresql, 40001, 25P02"})
  void queryAfterAnAuditRowSeesALaterCommit(String dialect, String seen, String then)
      throws SQLException {
    Connection page = begin("&dialect=" + dialect);
    run(page, "INSERT INTO note VALUES ('view', 0)");
    assertThat(run(page, "SELECT n FROM item WHERE id = 1")).isEqualTo("10");

    run(auto, "UPDATE item SET n = 9 WHERE id = 1");

    assertThat(outcome(page, "SELECT n FROM item WHERE id = 1")).isEqualTo(seen);
    assertThat(outcome(page, "commit").equals("ok")).isEqualTo(then.equals("ok"));
  }

  @Test
  void randomValuesOfLaterWritesAreThoseThatTheClientSaw() throws SQLException {
    Connection writer = begin(NEW);
    run(writer, TOUCH);
    run(writer, "SELECT count(*), random() FROM job; SELECT 1 FROM tag");
    run(writer, "UPDATE tag SET n = floor(random() * 1000000) WHERE n = 0");
    String seen = run(writer, "SELECT n FROM tag ORDER BY name");

    writer.commit();

    assertThat(run(auto, "SELECT n FROM tag ORDER BY name")).isEqualTo(seen);
  }

  @Test
  void batchThatFailsLateIsLeftOut() throws SQLException {
    Connection writer = begin(NEW + "&autosave=always");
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
    Connection writer = begin(NEW);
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
    Connection user = begin(NEW);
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
    Connection user = begin(NEW);
    run(user, "UPDATE %s SET n = 1 WHERE n = (SELECT min(n) FROM %1$s)".formatted(table));

    run(auto, "INSERT INTO " + table + " VALUES (" + values + ")");
    user.commit();

    assertThat(run(auto, "SELECT count(*) FROM " + table + " WHERE n = 0")).isEqualTo("1");
  }

  @Test
  void routineWritesTheRowsThatItHasCounted() throws SQLException {
    run(auto, CHILD);
    Connection user = begin(NEW);
    run(user, "CALL bill()");

    run(auto, CHILD);
    user.commit();

    assertThat(run(auto, "SELECT n FROM note WHERE body = 'bill'"))
        .isEqualTo(run(auto, "SELECT sum(seen) FROM line"));
  }

  @Test
  void batchStaysWithItsRows() throws SQLException {
    run(auto, "INSERT INTO line (item) VALUES (1), (2)");
    Connection user = begin(NEW);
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
    Connection user = begin(RELEASED);
    run(user, statement);

    run(auto, CHILD);

    assertThat(outcome(user, "commit")).isEqualTo("40001");
  }

  @Test
  void deleteKeepsTheJobThatArrivesLater() throws SQLException {
    Connection worker = begin(NEW);
    run(worker, MOST_URGENT);

    run(auto, "INSERT INTO job VALUES (2, 1)");
    worker.commit();

    assertThat(run(auto, "SELECT id FROM job")).isEqualTo("2");
  }

  // ---- who waits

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
          SELECT n FROM item WHERE id = 7 FOR KEY SHARE   | DELETE FROM item WHERE id = 7            | 1
          UPDATE tag SET n = 1 WHERE name = 'a'           | UPDATE tag SET n = n + 1 WHERE name = 'a' RETURNING n | 2
          INSERT INTO line (item) VALUES (7)              | DELETE FROM item WHERE id = 7            | 23503
          INSERT INTO line (item) SELECT id FROM item     | DELETE FROM item WHERE id = 299          | 23503
          DELETE FROM item WHERE id = 7                   | INSERT INTO line (item) VALUES (7)       | 23503
          INSERT INTO job VALUES (2, 0)                   | INSERT INTO job VALUES (2, 1) ON CONFLICT DO NOTHING | 0
          INSERT INTO tag VALUES ('c', 0)                 | INSERT INTO tag SELECT 'c', id FROM job  | 23505
          """)
  void writeWaitsForTheRow(String held, String write, String result) throws Exception {
    for (String dialect : List.of(NEW, RELEASED)) {
      for (boolean autoCommit : List.of(true, false)) {
        Connection holder = begin(dialect);
        Connection writer = autoCommit ? connect(dialect) : begin(dialect);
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
          UPDATE job SET priority = 0 WHERE id = 2            | INSERT INTO job VALUES (2, 2)
          INSERT INTO tag VALUES ('c', 0); UPDATE tag SET n = 1 WHERE name = 'c' | INSERT INTO tag VALUES ('d', 0); UPDATE tag SET n = 1 WHERE name = 'd'
          """)
  void writeOfOtherRowsOrColumnsGoesOn(String held, String write) throws SQLException {
    for (boolean autoCommit : List.of(true, false)) {
      Connection holder = begin(NEW);
      Connection writer = autoCommit ? connect(NEW) : begin(NEW);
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
    Connection holder = begin(NEW);
    run(holder, "SELECT 1 FROM item WHERE id IN (1, 2) FOR UPDATE");
    Connection mapper = autoCommit ? connect(NEW) : begin(NEW);

    assertThat(run(mapper, "UPDATE line SET item = 1, seen = 1")).isEqualTo("1");
    Future<String> move = waiting(mapper, "UPDATE line SET item = 2, seen = 1");
    holder.commit();

    assertThat(move.get()).isEqualTo("1");
  }

  @Test
  void largeBatchLocksItsParents() throws Exception {
    Connection holder = begin(NEW);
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
    run(begin(NEW), "SELECT n FROM item WHERE id = 1 FOR SHARE");
    run(begin(NEW), "INSERT INTO line (item) VALUES (2)");
    String first = "SELECT id FROM item ORDER BY id LIMIT 1 FOR %s SKIP LOCKED";
    Connection worker = begin(NEW);

    assertThat(run(worker, first.formatted("SHARE"))).isEqualTo("1");
    assertThat(run(worker, first.formatted("UPDATE"))).isEqualTo("3");
    assertThat(run(worker, first.formatted("NO KEY UPDATE"))).isEqualTo("2");
    assertThat(outcome(begin(NEW), "SELECT n FROM item WHERE id = 3 FOR SHARE NOWAIT"))
        .isEqualTo("55P03");
  }

  @Test
  void counterBesideAutocommitUpdatesNeverConflicts() throws Exception {
    String raise = "UPDATE item SET n = n + 1 WHERE id = 1";
    Connection lone = connect(NEW);
    Future<?> beside =
        threads.submit(
            () -> {
              for (int i = 0; i < 100; i++) {
                run(lone, raise);
              }
              return null;
            });
    Connection counter = begin(NEW);
    for (int i = 0; i < 100; i++) {
      run(counter, raise + " RETURNING n");
      counter.commit();
    }
    beside.get();

    assertThat(run(auto, "SELECT n FROM item WHERE id = 1")).isEqualTo("210");
  }

  // ---- broken locks

  /** Begins a transaction that has locked the parent, found no child, and added one. */
  private Connection withOnlyChild() throws SQLException {
    Connection first = begin(NEW);
    run(first, TOUCH);
    assertThat(run(first, CHILDREN)).isEqualTo("0");
    run(first, CHILD);
    return first;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void serializableWriterThatPassesTheLockMakesItCertify(boolean autoCommit) throws SQLException {
    Connection first = withOnlyChild();
    Connection passer = autoCommit ? connect(SERIALIZABLE) : begin(SERIALIZABLE);

    run(passer, TOUCH + "; " + CHILD);
    if (!autoCommit) {
      passer.commit();
    }

    assertThat(outcome(first, "commit")).isEqualTo("40001");
    assertThat(run(auto, CHILDREN)).isEqualTo("1");
  }

  @Test
  void autocommitCallWaitsForTheRowOfItsForUpdate() throws Exception {
    Connection first = withOnlyChild();
    run(auto, "CALL book(2)");

    Future<String> call = waiting(auto, "CALL book(1)");
    first.commit();
    call.get();

    assertThat(run(auto, CHILDREN)).isEqualTo("1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          serializable   | true  | CALL book(1)
          serializable   | false | CALL book(1)
          serializable   | false | SELECT 1 FROM item WHERE id = 1 FOR UPDATE; %s
          serializable   | false | SELECT 1 FROM item WHERE id = 1 FOR SHARE; %s
          read_committed | true  | CALL attach()
          read_committed | false | CALL attach()
          read_committed | false | LOCK TABLE item; %s
          read_committed | true  | VACUUM; %s
          """)
  void whatDoesNotWaitForTheLockBreaksIt(String level, boolean autoCommit, String statements)
      throws SQLException {
    String url = level.equals("serializable") ? SERIALIZABLE : NEW;
    Connection passer = autoCommit ? connect(url) : begin(url);
    List<String> parts = List.of(statements.formatted(CHILD).split("; "));
    // A serializable FOR UPDATE would wait for the row, but keeps no writer from it.
    int early = autoCommit ? 0 : 1;
    for (String part : parts.subList(0, early)) {
      run(passer, part);
    }
    Connection first = begin(NEW);
    run(first, "UPDATE item SET n = 0 WHERE id = 1");
    run(first, CHILDREN);

    for (String part : parts.subList(early, parts.size())) {
      run(passer, part);
    }
    if (!autoCommit) {
      passer.commit();
    }

    assertThat(outcome(first, "commit")).isEqualTo("40001");
  }

  @ParameterizedTest
  @ValueSource(strings = {"LOCK TABLE item, job", "DO $$ BEGIN LOCK item, job; END $$"})
  void readerSeesNoChangeOfItsLockedTables(String lock) throws SQLException {
    Connection reader = begin(NEW);
    run(reader, lock);
    run(reader, "SELECT sum(n) FROM item");

    run(auto, "UPDATE item SET n = 9 WHERE id = 1; UPDATE job SET priority = 6");

    assertThat(outcome(reader, "SELECT priority FROM job")).isEqualTo("40001");
  }

  @ParameterizedTest
  @ValueSource(strings = {NEW, RELEASED})
  void callThatPicksAnotherRowAtItsCommitBreaksItsLock(String dialect) throws SQLException {
    Connection caller = begin(dialect);
    run(caller, "CALL urgent()");
    run(auto, "UPDATE item SET n = 0 WHERE id = 1");
    Connection first = withOnlyChild();

    caller.commit();

    assertThat(outcome(first, "commit")).isEqualTo("40001");
    assertThat(run(auto, CHILDREN)).isEqualTo("1");
  }

  @Test
  void serializableWriterOfOtherRowsBreaksNothing() throws SQLException {
    Connection first = withOnlyChild();

    run(connect(SERIALIZABLE), "UPDATE item SET n = 0 WHERE id = 2; " + CHILD);

    assertThat(outcome(first, "commit")).isEqualTo("ok");
  }

  @Test
  void deadlockMakesBothCertify() throws Exception {
    String touchSecond = "UPDATE item SET n = n WHERE id = 2";
    Connection first = withOnlyChild();
    Connection second = begin(NEW);
    run(second, touchSecond);

    Future<String> one = waiting(first, touchSecond);
    Future<String> firstEnd = threads.submit(() -> one.get() + outcome(first, "commit"));
    run(second, TOUCH);
    boolean isFree = run(second, CHILDREN).equals("0");
    if (isFree) {
      run(second, CHILD);
    }
    outcome(second, "commit");
    firstEnd.get();

    assertThat(run(auto, CHILDREN)).isEqualTo("1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT pg_advisory_xact_lock(1)",
        "LOCK TABLE line",
        "DO $$ BEGIN LOCK TABLE line; END $$",
        "SELECT count(*) FROM job FOR SHARE",
        "INSERT INTO note SELECT 'x', i FROM generate_series(1, 10001) i; UPDATE note SET n = 0"
      })
  void otherMeansThanRowLocksAreCertified(String lock) throws SQLException {
    Connection first = withOnlyChild();
    run(first, lock);

    run(auto, CHILD);

    assertThat(outcome(first, "commit")).isEqualTo("40001");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"DELETE FROM note", "DELETE FROM note WHERE 1 = 1", "UPDATE note SET n = 1"})
  void certifiedWriteOfAnEmptyTableConflictsOnlyWithANewRow(String write) throws SQLException {
    run(auto, "DELETE FROM note");
    Connection user = begin(NEW);
    run(user, write);
    run(user, "LOCK TABLE line");
    assertThat(outcome(user, "commit")).isEqualTo("ok");

    run(user, write);
    run(user, "LOCK TABLE line");
    run(connect(SERIALIZABLE), "INSERT INTO note VALUES ('new', 0)");

    assertThat(outcome(user, "commit")).isEqualTo("40001");
    assertThat(run(auto, "SELECT n FROM note")).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"job.id = 2", "job.id = 1 AND priority = 9"})
  void certifiedJoinThatFindsNothingConflictsOnlyWithANewRow(String condition) throws SQLException {
    String write = "UPDATE job SET priority = n FROM item WHERE item.id = 1 AND " + condition;
    Connection user = begin(NEW);
    run(user, write);
    run(user, "LOCK TABLE line");
    assertThat(outcome(user, "commit")).isEqualTo("ok");

    run(user, write);
    run(user, "LOCK TABLE line");
    run(connect(SERIALIZABLE), "UPDATE job SET priority = 9; INSERT INTO job VALUES (2, 9)");

    assertThat(outcome(user, "commit")).isEqualTo("40001");
    assertThat(run(auto, "SELECT max(priority) FROM job")).isEqualTo("9");
  }

  @ParameterizedTest
  @ValueSource(strings = {"n = ?", "id = -?"})
  void writeThatReturnsAParameterCommits(String condition) throws SQLException {
    Connection user = begin(NEW);
    try (PreparedStatement write =
        user.prepareStatement("UPDATE item SET n = 0 WHERE " + condition + " RETURNING ?")) {
      write.setInt(1, 10);
      write.setString(2, "label");
      write.execute();
    }

    assertThat(outcome(user, "commit")).isEqualTo("ok");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE item SET n = 0 FROM (%s) AS drawn WHERE item.id = drawn.id",
        "WITH drawn AS (%s) UPDATE item SET n = 0 FROM drawn WHERE item.id = drawn.id"
      })
  void writeThatJoinsRandomRowsCommits(String write) throws SQLException {
    Connection user = begin(NEW);
    run(user, "SELECT pg_advisory_xact_lock(1)");
    run(user, write.formatted("SELECT id FROM item ORDER BY random() LIMIT 5"));

    assertThat(outcome(user, "commit")).isEqualTo("ok");
    assertThat(run(auto, "SELECT count(*) FROM item WHERE n = 0")).isEqualTo("5");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO tag SELECT 'copy', n FROM item WHERE id = 1",
        "UPDATE tag SET n = (SELECT n FROM item WHERE id = 1)"
      })
  void copiedValueThatWasReadCannotChangeAtTheCommit(String copy) throws SQLException {
    Connection user = begin(NEW);
    run(user, copy);
    run(user, "SELECT sum(n) FROM tag");

    run(auto, "UPDATE item SET n = n + 1 WHERE id = 1");

    assertThat(outcome(user, "commit")).isEqualTo("40001");
  }

  @Test
  void rowidThatNamesAnotherRowGivesAConflict() throws SQLException {
    Connection user = begin(NEW);
    run(user, "UPDATE note SET n = 1 WHERE n = 0");

    run(connect(SERIALIZABLE), "DELETE FROM note; INSERT INTO note VALUES ('other', 0)");

    assertThat(outcome(user, "commit")).isEqualTo("40001");
    assertThat(run(auto, "SELECT n FROM note")).isEqualTo("0");
  }

  @Test
  void failoverCertifiesWhatTheLocksHadProtected() throws Exception {
    Connection parent = withOnlyChild();
    Connection worker = begin(NEW);
    run(worker, MOST_URGENT);
    Connection undisturbed = begin(NEW);
    run(undisturbed, "UPDATE tag SET n = 1 WHERE n = (SELECT min(n) FROM tag)");
    run(undisturbed, "SELECT count(*) FROM pair FOR SHARE");
    run(undisturbed, "SELECT * FROM note FOR UPDATE");

    String leader = cluster.awaitLeader(PATIENCE);
    cluster.kill(leader);
    try {
      withOnlyChild().commit();
      run(auto, "INSERT INTO job VALUES (2, 1)");

      assertThat(outcome(parent, "commit")).isEqualTo("40001");
      assertThat(outcome(worker, "commit")).isEqualTo("40001");
      assertThat(outcome(undisturbed, "commit")).isEqualTo("ok");
      assertThat(run(auto, CHILDREN)).isEqualTo("1");
      assertThat(run(auto, "SELECT count(*) FROM job")).isEqualTo("2");
      assertThat(run(auto, "SELECT sum(n) FROM tag")).isEqualTo("2");
    } finally {
      cluster.start(leader);
    }
  }
}
