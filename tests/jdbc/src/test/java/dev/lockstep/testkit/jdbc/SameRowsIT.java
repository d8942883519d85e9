package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.ProcessCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Statements as object mappers send them. No rows are lent, so a needless wait ends in an error.
 */
@Timeout(180)
@Tag("slow")
final class SameRowsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir private Path directory;
  private ProcessCluster cluster;
  private final ExecutorService thread = Executors.newSingleThreadExecutor();

  @BeforeEach
  void start() throws Exception {
    cluster =
        ProcessCluster.start(
            directory,
            1,
            "--transaction-lend-after-millis",
            "600000",
            "--transaction-turn-millis",
            "600000");
    cluster.awaitLeader(PATIENCE);
    loadClasses();
  }

  /** Loading classes can cost so much processor time that a first transaction counts as long. */
  private void loadClasses() throws SQLException {
    try (Connection connection = connect(true);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE warm (id INTEGER PRIMARY KEY, v TEXT UNIQUE)");
      statement.execute("INSERT INTO warm VALUES (1, 'a')");
      connection.setAutoCommit(false);
      statement.executeUpdate("UPDATE warm SET v = 'b' WHERE id = 1");
      assertThat(text(statement, "SELECT v FROM warm")).isEqualTo("b");
      connection.commit();
    }
  }

  @AfterEach
  void stop() {
    thread.shutdownNow();
    cluster.close();
  }

  private Connection connect(boolean autoCommit) throws SQLException {
    Connection connection =
        DriverManager.getConnection(cluster.jdbcUrl() + "?isolation=serializable&autosave=always");
    connection.setAutoCommit(autoCommit);
    return connection;
  }

  private static String store(int id, String mail) {
    return "UPDATE person SET mail = '" + mail + "', version = version + 1 WHERE id = " + id;
  }

  private static String text(Statement statement, String query) throws SQLException {
    try (ResultSet rows = statement.executeQuery(query)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }

  private static void awaitWaiting(Statement observer, String row) {
    String query = "SELECT max(waits_on) FROM lockstep.transactions";
    await().atMost(PATIENCE).until(() -> row.equals(text(observer, query)));
  }

  @Test
  void transactionWaitsOnlyForTheKeyThatAnotherHasGivenUp() throws Exception {
    try (Connection observing = connect(true);
        Connection giving = connect(false);
        Connection taking = connect(false);
        Statement observer = observing.createStatement();
        Statement giver = giving.createStatement();
        Statement taker = taking.createStatement()) {
      observer.execute(
          """
          CREATE TABLE person (id INTEGER PRIMARY KEY, mail TEXT UNIQUE, version INT);
          CREATE TABLE phone (id INTEGER PRIMARY KEY, person INT REFERENCES person ON DELETE CASCADE);
          CREATE INDEX phone_person ON phone (person);
          INSERT INTO person VALUES (1, 'a', 0), (2, 'b', 0), (3, 'c', 0);
          INSERT INTO phone VALUES (1, 1), (2, 2), (3, 3);
          """);
      giver.executeUpdate(store(1, "x"));
      giver.executeUpdate("UPDATE phone SET person = 1 WHERE id = 1");
      taker.executeUpdate(store(2, "b"));
      taker.executeUpdate("DELETE FROM person WHERE mail = 'c'");
      assertThat(
              text(
                  taker,
                  "SELECT mail FROM phone h JOIN person p ON p.id = h.person WHERE h.id = 2"))
          .isEqualTo("b");

      Future<Integer> cancelled = thread.submit(() -> taker.executeUpdate(store(2, "a")));
      awaitWaiting(observer, "person (mail) [a]");
      taker.cancel();
      assertThatThrownBy(cancelled::get).cause().hasFieldOrPropertyWithValue("SQLState", "57014");

      Future<Integer> taken = thread.submit(() -> taker.executeUpdate(store(2, "a")));
      awaitWaiting(observer, "person (mail) [a]");
      giving.commit();
      assertThat(taken.get()).isOne();
      taking.commit();

      assertThat(text(observer, "SELECT group_concat(mail || version ORDER BY id) FROM person"))
          .isEqualTo("x1,a2");
      assertThat(text(observer, "SELECT count(*) FROM phone")).isEqualTo("2");
    }
  }
}
