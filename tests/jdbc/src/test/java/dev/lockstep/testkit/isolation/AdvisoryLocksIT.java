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
import java.sql.ResultSet;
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

/** What a write checks of its advisory locks, shared locks, and a lock for each row. */
@Tag("slow")
final class AdvisoryLocksIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir static Path data;
  private static LocalCluster cluster;

  private final List<Connection> opened = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private Connection one;
  private Connection other;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.start(data, 1);
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl())) {
      run(
          connection,
          """
          CREATE TABLE job (id INTEGER PRIMARY KEY, name TEXT);
          INSERT INTO job SELECT i, 'job ' || i FROM generate_series(1, 250) i;
          CREATE TABLE event (id INTEGER)
          """);
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void open() throws SQLException {
    one = connect();
    other = connect();
    run(other, "DELETE FROM event");
  }

  @AfterEach
  void close() throws SQLException {
    for (Connection connection : opened) {
      connection.close();
    }
    threads.shutdownNow();
  }

  private Connection connect() throws SQLException {
    opened.add(DriverManager.getConnection(cluster.jdbcUrl()));
    return opened.getLast();
  }

  private static boolean ask(Connection connection, String call) throws SQLException {
    return run(connection, "SELECT " + call + "::text").equals("true");
  }

  /** Starts a call, and returns when it is the given number in the queues. */
  private Future<String> waitFor(Connection connection, String call, int waiters) {
    Future<String> outcome = threads.submit(() -> outcome(connection, "SELECT " + call));
    await()
        .atMost(PATIENCE)
        .until(() -> cluster.status("n1").values().get("locks.waiting").equals("" + waiters));
    return outcome;
  }

  private static List<String> rows(Connection connection, String sql, Object... values)
      throws SQLException {
    List<String> rows = new ArrayList<>();
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        query.setObject(i + 1, values[i]);
      }
      try (ResultSet row = query.executeQuery()) {
        while (row.next()) {
          List<String> cells = new ArrayList<>();
          for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            cells.add(row.getString(i));
          }
          rows.add(String.join("|", cells));
        }
      }
    }
    return rows;
  }

  @ParameterizedTest
  @ValueSource(strings = {"pg_advisory_lock", "pg_advisory_xact_lock"})
  void queriesUnderALockAreNotCertified(String function) throws SQLException {
    one.setAutoCommit(false);
    run(one, "SELECT " + function + "(1)");
    assertThat(run(one, "SELECT count(*) FROM event")).isEqualTo("0");
    run(other, "INSERT INTO event VALUES (1)");
    run(one, "INSERT INTO event VALUES (2)");
    assertThat(run(one, "SELECT count(*) FROM event")).isEqualTo("2");
    run(other, "INSERT INTO event VALUES (3)");

    assertThat(outcome(one, "commit")).isEqualTo("ok");
  }

  @Test
  void beforeFormat7QueriesUnderALockAreCertified(@TempDir Path directory) throws Exception {
    try (LocalCluster old = LocalCluster.start(directory, 1, config -> config.withFormatMax(6));
        Connection holder =
            DriverManager.getConnection(old.jdbcUrl() + "?isolation=readCommitted");
        Connection writer = DriverManager.getConnection(old.jdbcUrl())) {
      run(writer, "CREATE TABLE event (id INTEGER)");
      assertThat(outcome(writer, "SELECT pg_advisory_lock_shared(1)")).startsWith("0A");
      holder.setAutoCommit(false);
      for (String lock : List.of("pg_advisory_xact_lock(1)", "pg_advisory_lock(1)", "1")) {
        run(holder, "SELECT " + lock);
        run(holder, "SELECT count(*) FROM event");
        run(writer, "INSERT INTO event VALUES (1)");

        assertThatThrownBy(
                () -> {
                  run(holder, "INSERT INTO event VALUES (2)");
                  holder.commit();
                })
            .hasFieldOrPropertyWithValue("SQLState", "40001")
            .hasMessageNotContaining("isolation=");
        holder.rollback();
      }
    }
  }

  @Test
  void queryAfterALockSeesThePreviousHoldersCommit() throws SQLException {
    one.setAutoCommit(false);
    run(one, "UPDATE job SET name = name WHERE id = 1");
    assertThat(run(one, "SELECT count(*) FROM event")).isEqualTo("0");
    run(other, "SELECT pg_advisory_xact_lock(1); INSERT INTO event VALUES (1)");

    run(one, "SELECT pg_advisory_xact_lock(1)");

    assertThat(run(one, "SELECT count(*) FROM event")).isEqualTo("1");
    assertThat(outcome(one, "commit")).isEqualTo("ok");
  }

  /** The driver does not notice lockstep_unlock, so that has the effect of an expiry. */
  @ParameterizedTest
  @CsvSource({
    "pg_advisory_lock, advisory:1, 1, true",
    "pg_advisory_lock, advisory:1, 1, false",
    "pg_advisory_lock, advisory:1, 20000, true",
    "pg_advisory_lock, advisory:1, 20000, false",
    "pg_advisory_lock_shared, advisory:1:shared, 1, false"
  })
  void writeWhoseLockIsLostIsNotStored(String function, String name, int rows, boolean autocommit)
      throws SQLException {
    String write = "INSERT INTO event SELECT i FROM generate_series(1, " + rows + ") i";
    run(one, "SELECT " + function + "(1)");
    run(one, "SELECT lockstep_unlock('" + name + "')");
    if (!autocommit) {
      one.setAutoCommit(false);
      run(one, write);
    }

    assertThatThrownBy(
            () -> {
              if (autocommit) {
                run(one, write);
              } else {
                one.commit();
              }
            })
        .hasFieldOrPropertyWithValue("SQLState", "08006")
        .hasMessageContaining("has lost its lock " + name);
    assertThat(one.isClosed()).isTrue();
    assertThat(run(other, "SELECT count(*) FROM event")).isEqualTo("0");
  }

  @Test
  void transactionDoesNotOutliveALostLockThatItReleases() throws SQLException {
    run(one, "SELECT pg_advisory_lock(1)");
    run(one, "SELECT lockstep_unlock('advisory:1')");
    one.setAutoCommit(false);
    run(one, "INSERT INTO event VALUES (1)");

    assertThat(outcome(one, "SELECT pg_advisory_unlock(1)")).isEqualTo("08006");
    assertThat(one.isClosed()).isTrue();
  }

  @Test
  void sharedLockConflictsOnlyWithAnotherSessionsExclusiveLock() throws SQLException {
    assertThat(ask(one, "pg_try_advisory_lock_shared(1)")).isTrue();
    assertThat(ask(other, "pg_try_advisory_lock_shared(1)")).isTrue();
    assertThat(ask(one, "pg_try_advisory_lock(1)")).isFalse();
    assertThat(ask(other, "pg_advisory_unlock(1)")).isFalse();
    assertThat(ask(other, "pg_advisory_unlock_shared(1)")).isTrue();

    assertThat(ask(one, "pg_try_advisory_lock(1)")).isTrue();
    assertThat(ask(other, "pg_try_advisory_xact_lock_shared(1)")).isFalse();
    assertThat(ask(one, "pg_advisory_unlock(1)")).isTrue();
    assertThat(ask(other, "pg_try_advisory_xact_lock_shared(1)")).isTrue();
    assertThat(ask(other, "pg_try_advisory_xact_lock(1)")).isFalse();
    one.close();
    assertThat(ask(other, "pg_try_advisory_xact_lock(1)")).isTrue();
  }

  @Test
  void sharedRequestsQueueBehindAnExclusiveOne() throws Exception {
    run(one, "SELECT pg_advisory_lock_shared(1)");
    Future<String> exclusive = waitFor(other, "pg_advisory_lock(1)", 1);
    assertThat(ask(connect(), "pg_try_advisory_lock_shared(1)")).isFalse();
    Future<String> second = waitFor(connect(), "pg_advisory_lock_shared(1)", 2);
    Future<String> third = waitFor(connect(), "pg_advisory_lock_shared(1)", 3);

    run(one, "SELECT pg_advisory_unlock_all()");
    assertThat(exclusive.get()).isNotEqualTo("40P01");
    assertThat(second).isNotDone();

    assertThat(ask(other, "pg_advisory_unlock(1)")).isTrue();
    assertThat(List.of(second.get(), third.get())).containsOnly(exclusive.get());
  }

  @Test
  void sharedRequestPassesAnExclusiveOneThatWaitsForIt() throws Exception {
    Connection third = connect();
    run(one, "SELECT pg_advisory_lock_shared(1)");
    run(third, "SELECT pg_advisory_lock(2)");
    Future<String> exclusive = waitFor(other, "pg_advisory_lock(1)", 1);
    Future<String> shared = waitFor(third, "pg_advisory_xact_lock_shared(1)", 2);
    Future<String> last = threads.submit(() -> outcome(one, "SELECT pg_advisory_lock(2)"));

    assertThat(shared.get()).isNotIn("40P01", "55P03");
    third.close();
    assertThat(last.get()).isEqualTo(shared.get());
    one.close();
    assertThat(exclusive.get()).isEqualTo(shared.get());
  }

  @Test
  void twoSharersThatWantTheExclusiveLockAreDeadlocked() throws Exception {
    for (Connection each : List.of(one, other)) {
      each.setAutoCommit(false);
      run(each, "SELECT pg_advisory_xact_lock_shared(1)");
    }
    Future<String> first = waitFor(one, "pg_advisory_xact_lock(1)", 1);
    String second = outcome(other, "SELECT pg_advisory_xact_lock(1)");

    assertThat(List.of(first.get(), second)).containsOnlyOnce("40P01").doesNotContain("55P03");
  }

  @Test
  void conditionLocksNoMoreRowsThanItsLimit() throws SQLException {
    String claim =
        "SELECT * FROM job WHERE id BETWEEN ? AND ? AND pg_try_advisory_xact_lock(?, id)"
            + " AND name <> ? ORDER BY id LIMIT ?";
    one.setAutoCommit(false);
    other.setAutoCommit(false);

    assertThat(rows(one, claim, 2, 250, 7, "job 3", 120)).hasSize(120).startsWith("2|job 2");
    assertThat(rows(other, claim, 2, 250, 7, "", 2)).containsExactly("3|job 3", "123|job 123");
    assertThat(run(connect(), "SELECT count(*) FROM lockstep.locks")).isEqualTo("122");

    one.commit();
    assertThat(rows(one, "SELECT id FROM job WHERE pg_try_advisory_lock(7, id) ORDER BY 1 LIMIT 3"))
        .containsExactly("1", "2", "4");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SELECT pg_try_advisory_lock(?) AS id | bool",
        "SELECT pg_try_advisory_lock(id) AS id, name FROM job WHERE name = ? | bool",
        "SELECT id FROM job WHERE pg_try_advisory_lock(?, id) LIMIT 1 | int4"
      })
  void queryWithALockIsDescribed(String sql, String type) throws SQLException {
    try (PreparedStatement query = one.prepareStatement(sql)) {
      assertThat(query.getMetaData().getColumnLabel(1)).isEqualTo("id");
      assertThat(query.getMetaData().getColumnTypeName(1)).isEqualTo(type);
      query.setObject(1, sql.contains("name") ? "job 1" : 1);
      try (ResultSet rows = query.executeQuery()) {
        assertThat(rows.getMetaData().isNullable(1)).isEqualTo(query.getMetaData().isNullable(1));
      }
    }
  }

  @Test
  void columnLocksEachRowOfTheResult() throws SQLException {
    assertThat(rows(one, "SELECT pg_advisory_lock(id) FROM job WHERE id IN (?, 3)", 1))
        .containsExactly("", "");

    assertThat(
            rows(
                other,
                "SELECT id, pg_try_advisory_lock(id) AS got, upper(name) FROM job"
                    + " ORDER BY 1 LIMIT 3"))
        .containsExactly("1|f|JOB 1", "2|t|JOB 2", "3|f|JOB 3");
    assertThat(rows(one, "SELECT pg_try_advisory_lock(4) WHERE false")).isEmpty();
    assertThat(run(one, "SELECT count(*) FROM lockstep.locks")).isEqualTo("3");
  }
}
