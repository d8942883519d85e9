package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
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

/** No number or serial key is given out twice, whatever else its transaction has done. */
@Tag("slow")
final class NumbersOnceIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String NEXT = "SELECT nextval('ticket')";
  private static final String NEXT_KEY = "SELECT nextval('item_id_seq')";
  private static final String INSERT = "INSERT INTO item (n) VALUES (0) RETURNING id";
  private static final String IDS = "SELECT id FROM item ORDER BY id";
  private static final String TEMPORARY = "CREATE TEMP TABLE scratch (x int) ON COMMIT DROP";
  private static final String RESTART = "TRUNCATE item RESTART IDENTITY";

  private static final List<String> OF_TICKETS =
      List.of(
          NEXT,
          "INSERT INTO note VALUES (nextval('ticket')) RETURNING n",
          "DELETE FROM note WHERE n < 0; " + NEXT);

  private static final List<String> OF_KEYS =
      List.of(
          INSERT,
          NEXT_KEY,
          "INSERT INTO item (n) SELECT 1 RETURNING id",
          "DELETE FROM note WHERE n < 0; " + NEXT_KEY,
          "WITH c AS (SELECT n FROM item WHERE n = 1 ORDER BY id LIMIT 1 FOR UPDATE)"
              + " INSERT INTO item (n) SELECT 2 FROM c RETURNING id",
          "SELECT enrol()");

  private static LocalCluster cluster;

  private Connection auto;
  private Connection ann;
  private Connection bob;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 3);
    cluster.awaitLeader(TIMEOUT);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void connect() throws SQLException {
    auto = open(true);
    run(
        auto,
        """
        DROP TABLE IF EXISTS item, article, note, fresh CASCADE;
        DROP SEQUENCE IF EXISTS ticket;
        CREATE SEQUENCE ticket;
        CREATE TABLE item (id SERIAL PRIMARY KEY, n INT);
        CREATE TABLE note (n BIGINT);
        CREATE OR REPLACE FUNCTION enrol() RETURNS bigint LANGUAGE plpgsql AS $$
          DECLARE made bigint;
          BEGIN INSERT INTO item (n) VALUES (0) RETURNING id INTO made; RETURN made; END $$;
        CREATE OR REPLACE FUNCTION skip_to(n bigint) RETURNS bigint LANGUAGE plpgsql AS $$
          BEGIN PERFORM setval('ticket', n); RETURN nextval('ticket'); END $$
        """);
    ann = open(false);
    bob = open(false);
  }

  @AfterEach
  void disconnect() throws SQLException {
    ann.close();
    bob.close();
    auto.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TEMPORARY,
        "ALTER TABLE item ADD COLUMN extra INT",
        "ALTER TABLE item ALTER COLUMN n TYPE BIGINT",
        "SELECT last_value FROM ticket; SELECT last_value FROM item_id_seq",
        "SELECT setval('ticket', 50); SELECT setval('item_id_seq', 50)",
        "SAVEPOINT s; ALTER SEQUENCE ticket RESTART; " + RESTART + "; ROLLBACK TO s"
      })
  void rollbackFreesNoNumber(String before) throws SQLException {
    for (String sql : before.split("; ")) {
      run(ann, sql);
    }
    List<Long> tickets = runAll(ann, OF_TICKETS);
    List<Long> keys = runAll(ann, OF_KEYS);
    ann.rollback();

    tickets.addAll(runAll(auto, OF_TICKETS));
    keys.addAll(runAll(auto, OF_KEYS));

    assertThat(tickets).isEqualTo(from(tickets.getFirst(), 2 * OF_TICKETS.size()));
    assertThat(keys).isEqualTo(from(keys.getFirst(), 2 * OF_KEYS.size()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TEMPORARY,
        "SELECT last_value FROM ticket",
        "SELECT last_value FROM item_id_seq",
        "SELECT last_value FROM pg_sequences"
      })
  void othersTakeNumbersBesideATransactionThatCommits(String before) throws SQLException {
    run(ann, "INSERT INTO note VALUES (0)");
    run(ann, before);

    assertThat(runAll(ann, List.of(NEXT, INSERT))).containsExactly(1L, 1L);
    assertThat(runAll(auto, List.of(NEXT, INSERT))).containsExactly(2L, 2L);
    assertThat(runAll(ann, List.of(NEXT, INSERT))).containsExactly(3L, 3L);
    ann.commit();

    assertThat(run(auto, IDS)).containsExactly(1L, 2L, 3L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER TABLE item ADD COLUMN m INT; INSERT INTO item VALUES (DEFAULT, 1, 2) RETURNING id",
        "CREATE TABLE fresh (n INT); " + INSERT,
        "ALTER TABLE item RENAME TO article; INSERT INTO article (n) VALUES (1) RETURNING id"
      })
  void textWithDefinitionReservesItsKeys(String text) throws SQLException {
    assertThat(run(ann, text)).containsExactly(1L);
    ann.rollback();

    assertThat(run(ann, text)).containsExactly(2L);
    ann.commit();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        RESTART + "|" + INSERT,
        "DROP TABLE item CASCADE; CREATE TABLE item (id SERIAL PRIMARY KEY, n INT)|" + INSERT,
        "ALTER SEQUENCE ticket RESTART|" + NEXT,
        "DROP SEQUENCE ticket; CREATE SEQUENCE ticket|" + NEXT,
        "DELETE FROM item; SELECT setval('item_id_seq', 1, false)|" + INSERT
      })
  void sequenceBeginsAnewWithinTheTransaction(String restart, String next) throws SQLException {
    runAll(auto, List.of(next, next, next));

    run(ann, restart);
    assertThat(runAll(ann, List.of(next, next))).containsExactly(1L, 2L);
    ann.commit();

    assertThat(run(auto, next)).containsExactly(3L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "SELECT setval('ticket', 70)|" + NEXT,
        "SELECT setval('ticket', 71, false)|" + NEXT,
        "SELECT setval('ticket', nextval('ticket') + 69)|" + NEXT,
        "SELECT skip_to(69)|" + NEXT,
        "DO $$ BEGIN IF true THEN PERFORM setval('ticket', 70); END IF; END $$|" + NEXT,
        "INSERT INTO note VALUES (70); SELECT setval('item_id_seq', max(n)) FROM note|" + INSERT,
        TEMPORARY + "; SELECT setval('item_id_seq', 70)|" + INSERT
      })
  void setvalIsSeenAtOnceAndNotUndone(String set, String next) throws SQLException {
    run(ann, set);
    assertThat(run(auto, next)).containsExactly(71L);
    ann.rollback();
    assertThat(run(auto, next)).containsExactly(72L);
  }

  @Test
  void commitDoesNotRepeatSetval() throws SQLException {
    run(ann, "INSERT INTO note VALUES (1)");
    run(ann, "SELECT setval('ticket', 70)");
    assertThat(run(auto, NEXT)).containsExactly(71L);
    assertThat(run(ann, "SELECT currval('ticket')")).containsExactly(70L);
    ann.commit();

    assertThat(run(auto, NEXT)).containsExactly(72L);
  }

  @Test
  void writeStoresTheLastValueThatItHasRead() throws SQLException {
    run(ann, TEMPORARY);
    for (int i = 0; i < 20; i++) {
      run(ann, INSERT);
    }
    run(ann, "INSERT INTO note SELECT last_value FROM item_id_seq");
    run(ann, "SAVEPOINT s");
    assertThat(stateOf(ann, INSERT)).isEqualTo("0AL01");
    run(ann, "ROLLBACK TO s");
    ann.commit();

    assertThat(run(auto, "SELECT n FROM note")).containsExactly(20L);
  }

  @Test
  void routineReadsTheLastValueBetweenItsInserts() throws SQLException {
    run(
        ann,
        """
        DO $$ DECLARE last bigint; BEGIN
          FOR i IN 1..2 LOOP
            INSERT INTO item (n) VALUES (0);
            SELECT last_value INTO last FROM item_id_seq;
            INSERT INTO note VALUES (last);
          END LOOP;
        END $$
        """);
    ann.commit();

    assertThat(run(auto, "SELECT n FROM note ORDER BY n")).containsExactly(1L, 2L);
  }

  @Test
  void setvalInATriggerIsRefused() throws SQLException {
    run(
        auto,
        """
        CREATE OR REPLACE FUNCTION follow() RETURNS trigger LANGUAGE plpgsql AS $$
          BEGIN PERFORM setval('ticket', NEW.n); RETURN NEW; END $$;
        CREATE TRIGGER follows AFTER INSERT ON note FOR EACH ROW EXECUTE FUNCTION follow()
        """);

    assertThat(stateOf(ann, "INSERT INTO note VALUES (5)")).isEqualTo("0AL01");
  }

  @Test
  void numbersAcrossTheEndOfACycleAreReserved() throws SQLException {
    run(auto, "ALTER SEQUENCE ticket MAXVALUE 10 CYCLE RESTART WITH 9");
    String insert = "INSERT INTO note SELECT nextval('ticket') FROM generate_series(1, 4)";

    assertThat(run(ann, insert + " RETURNING n")).containsExactly(9L, 10L, 1L, 2L);
    ann.rollback();

    assertThat(run(auto, NEXT)).containsExactly(3L);
  }

  @Test
  void keysFollowOneThatTheSameTextHasRaised() throws SQLException {
    run(ann, "INSERT INTO item (n) VALUES (0); UPDATE item SET id = id + 1");

    assertThat(run(ann, INSERT)).containsExactly(3L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void restartWaitsForAnOpenInsert(boolean isAutocommit) throws Exception {
    Connection restarter = isAutocommit ? auto : bob;
    run(ann, INSERT);
    run(restarter, "SET lock_timeout = 50");
    assertThat(stateOf(restarter, RESTART)).isEqualTo("55P03");
    bob.rollback();
    run(restarter, "SET lock_timeout = 0");

    FutureTask<List<Long>> restart = begin(restarter, RESTART);
    assertThat(run(ann, INSERT)).containsExactly(2L);
    ann.commit();
    restart.get();
    bob.commit();

    assertThat(run(ann, INSERT)).containsExactly(1L);
    assertThat(run(ann, IDS)).containsExactly(1L);
  }

  @Test
  void insertWaitsForAnOpenRestart() throws Exception {
    run(ann, RESTART);
    assertThat(run(ann, INSERT)).containsExactly(1L);
    run(bob, "SET lock_timeout = 50");
    assertThat(stateOf(bob, INSERT)).isEqualTo("55P03");
    bob.rollback();

    FutureTask<List<Long>> insert = begin(bob, INSERT);
    ann.commit();

    assertThat(insert.get()).containsExactly(2L);
  }

  @Test
  void transactionThatOnlyTookANumberKeepsNoRestartWaitingAfterItsEnd() throws SQLException {
    run(ann, NEXT);
    ann.commit();
    run(bob, NEXT);
    bob.rollback();

    run(auto, "ALTER SEQUENCE ticket RESTART");
  }

  @Test
  void migrationSeldomRunsAgainAndLeavesNoGap() throws Exception {
    String leader = cluster.awaitLeader(TIMEOUT);
    long before = replayedSteps(leader);

    run(ann, "ALTER TABLE item ADD COLUMN extra INT");
    List<Long> keys = new ArrayList<>();
    for (int i = 0; i < 1_200; i++) {
      keys.addAll(run(ann, "INSERT INTO item (n) VALUES (nextval('ticket')) RETURNING id"));
    }
    ann.commit();

    assertThat(keys).isEqualTo(from(1, 1_200));
    assertThat(runAll(auto, List.of(INSERT, NEXT))).containsExactly(1_201L, 1_201L);
    assertThat(replayedSteps(leader) - before).isLessThan(10 * 1_200);
  }

  private static long replayedSteps(String leader) {
    return Long.parseLong(cluster.status(leader).values().get("transactions.replayedSteps"));
  }

  @Test
  void numbersAfterADefinitionAndSetvalOutlastAFailover() throws Exception {
    assertThat(run(bob, "SELECT skip_to(10)")).containsExactly(11L);
    run(ann, TEMPORARY);
    assertThat(runAll(ann, List.of(NEXT, INSERT))).containsExactly(12L, 1L);

    String leader = cluster.awaitLeader(TIMEOUT);
    cluster.kill(leader);
    try {
      assertThat(runAll(auto, List.of(NEXT, INSERT))).containsExactly(13L, 2L);
      assertThat(runAll(bob, List.of(NEXT, INSERT))).containsExactly(14L, 3L);
      bob.commit();
      ann.commit();
    } finally {
      cluster.start(leader);
    }

    assertThat(run(auto, IDS)).containsExactly(1L, 2L, 3L);
  }

  private static FutureTask<List<Long>> begin(Connection connection, String sql) {
    FutureTask<List<Long>> task = new FutureTask<>(() -> run(connection, sql));
    new Thread(task).start();
    return task;
  }

  private static List<Long> from(long first, int count) {
    return LongStream.range(first, first + count).boxed().toList();
  }

  private static Connection open(boolean autoCommit) throws SQLException {
    Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
    connection.setAutoCommit(autoCommit);
    return connection;
  }

  private static String stateOf(Connection connection, String sql) {
    return catchThrowableOfType(SQLException.class, () -> run(connection, sql)).getSQLState();
  }

  private static List<Long> runAll(Connection connection, List<String> texts) throws SQLException {
    List<Long> numbers = new ArrayList<>();
    for (String sql : texts) {
      numbers.addAll(run(connection, sql));
    }
    return numbers;
  }

  /** Returns the first column of all results. */
  private static List<Long> run(Connection connection, String sql) throws SQLException {
    List<Long> numbers = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      statement.setQueryTimeout(30);
      for (boolean hasRows = statement.execute(sql);
          hasRows || statement.getUpdateCount() >= 0;
          hasRows = statement.getMoreResults()) {
        for (ResultSet rows = statement.getResultSet(); hasRows && rows.next(); ) {
          numbers.add(rows.getLong(1));
        }
      }
    }
    return numbers;
  }
}
