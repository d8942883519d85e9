package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.outcome;
import static dev.lockstep.testkit.isolation.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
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
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An exclusion constraint under concurrent writers, on three nodes. */
@Tag("slow")
final class ExclusionIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final String BOOK = "INSERT INTO booking (room, starts, ends) VALUES ";
  private static final int CLIENTS = 6;
  private static final int BOOKINGS_PER_CLIENT = 40;
  private static final ExecutorService THREADS = Executors.newCachedThreadPool();

  @TempDir static Path data;
  private static LocalCluster cluster;
  private static Connection auto;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.start(data, 3);
    auto = connect(true);
    run(
        auto,
        """
        CREATE TABLE booking (id BIGSERIAL PRIMARY KEY, room INT, starts INT, ends INT,
          cancelled BOOLEAN DEFAULT false,
          EXCLUDE USING gist (room WITH =, int4range(starts, ends) WITH &&) WHERE (NOT cancelled))
        """);
  }

  @AfterAll
  static void stop() throws SQLException {
    THREADS.shutdownNow();
    try {
      auto.close();
    } finally {
      cluster.close();
    }
  }

  @BeforeEach
  void fill() throws SQLException {
    run(auto, "DELETE FROM booking");
    run(auto, "INSERT INTO booking VALUES (-1, 1, 50, 60, false), (-2, 1, 15, 16, true)");
  }

  private static Connection connect(boolean autoCommit) throws SQLException {
    Connection connection = DriverManager.getConnection(cluster.jdbcUrl() + Sql.OPTIONS);
    connection.setAutoCommit(autoCommit);
    return connection;
  }

  private static String status(String name) throws Exception {
    return Objects.requireNonNull(cluster.status(cluster.awaitLeader(PATIENCE)).values().get(name));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        BOOK + "(1, 19, 30)                             | commit   | 23P01",
        BOOK + "(1, 19, 30)                             | rollback | 1",
        BOOK + "(1, 0, 11) ON CONFLICT DO NOTHING       | commit   | 0",
        "UPDATE booking SET starts = 19 WHERE id = -1       | commit   | 23P01",
        "UPDATE booking SET cancelled = false WHERE id = -2 | commit   | 23P01"
      })
  void secondOfTwoOverlappingWritersWaitsForTheFirst(String write, String end, String expected)
      throws Exception {
    for (boolean autoCommit : new boolean[] {false, true}) {
      fill();
      try (Connection first = connect(false);
          Connection second = connect(autoCommit)) {
        run(first, BOOK + "(1, 10, 20)");
        Future<String> result = THREADS.submit(() -> outcome(second, write));
        await()
            .atMost(PATIENCE)
            .until(() -> result.isDone() || status("transactions.waiting").equals("1"));
        assertThat(result.isDone() ? result.get() : "waits").isEqualTo("waits");

        assertThat(outcome(first, end)).isEqualTo("ok");

        assertThat(result.get()).as("autocommit %s", autoCommit).isEqualTo(expected);
      }
    }
  }

  @Test
  void olderTransactionWaitsForAYoungerOne() throws Exception {
    try (Connection older = connect(false);
        Connection younger = connect(false)) {
      run(older, BOOK + "(2, 10, 20)");
      run(younger, BOOK + "(1, 10, 20)");
      Future<String> result = THREADS.submit(() -> outcome(older, BOOK + "(1, 19, 30)"));
      await()
          .atMost(PATIENCE)
          .until(() -> result.isDone() || status("transactions.waiting").equals("1"));

      assertThat(outcome(younger, "commit")).isEqualTo("ok");

      assertThat(result.get()).isEqualTo("23P01");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        BOOK + "(1, 20, 30)",
        BOOK + "(2, 10, 20)",
        BOOK + "(1, 15, 15)",
        "UPDATE booking SET starts = 20 WHERE id = -1",
        "UPDATE booking SET ends = 17 WHERE id = -2"
      })
  void writerWithoutAConflictNeitherWaitsNorFails(String write) throws Exception {
    for (boolean autoCommit : new boolean[] {false, true}) {
      fill();
      try (Connection first = connect(false);
          Connection second = connect(autoCommit)) {
        run(first, BOOK + "(1, 10, 20)");
        String waits = waits();

        assertThat(outcome(second, write)).isEqualTo("1");
        assertThat(autoCommit ? "ok" : outcome(second, "commit")).isEqualTo("ok");

        assertThat(waits()).isEqualTo(waits);
        assertThat(outcome(first, "commit")).isEqualTo("ok");
      }
    }
  }

  private static String waits() throws Exception {
    return "row %s, write %s, commit %s"
        .formatted(
            status("transactions.waits.row"),
            status("transactions.waits.write"),
            status("transactions.waits.commit"));
  }

  @Test
  void clientsWithoutARetryLoopGetOnlyViolations() throws Exception {
    run(auto, "DELETE FROM booking");
    List<Callable<List<String>>> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      int number = i;
      clients.add(() -> book(new Random(number), number % 3 == 0));
    }
    List<String> outcomes = new ArrayList<>();
    for (Future<List<String>> client : THREADS.invokeAll(clients)) {
      outcomes.addAll(client.get());
    }

    assertThat(outcomes).containsOnly("booked", "23P01");
    assertThat(run(auto, "SELECT count(*) FROM booking"))
        .isEqualTo(String.valueOf(outcomes.stream().filter("booked"::equals).count()));
    assertThat(
            run(
                auto,
                "SELECT a.id FROM booking a JOIN booking b ON a.id < b.id AND a.room = b.room"
                    + " AND a.starts < b.ends AND b.starts < a.ends"))
        .isEmpty();
  }

  /** All clients move along the same times, so they keep meeting uncommitted bookings. */
  private static List<String> book(Random random, boolean autoCommit) throws SQLException {
    List<String> outcomes = new ArrayList<>();
    try (Connection connection = connect(autoCommit);
        PreparedStatement insert = connection.prepareStatement(BOOK + "(?, ?, ?)")) {
      for (int i = 0; i < BOOKINGS_PER_CLIENT; i++) {
        int starts = 10 * i + random.nextInt(10);
        insert.setInt(1, random.nextInt(2));
        insert.setInt(2, starts);
        insert.setInt(3, starts + 1 + random.nextInt(5));
        try {
          insert.executeUpdate();
          if (!autoCommit) {
            connection.commit();
          }
          outcomes.add("booked");
        } catch (SQLException e) {
          outcomes.add(e.getSQLState());
          if (!autoCommit) {
            connection.rollback();
          }
        }
      }
    }
    return outcomes;
  }
}
