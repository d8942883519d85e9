package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sequence of a serial key and {@code currval()}, with several clients on three nodes. */
@Tag("slow")
final class SerialSequencesIT {
  private static final String NEXT = "SELECT nextval('parent_id_seq')";
  private static final String INSERT = "INSERT INTO parent (n) VALUES (0) RETURNING id";
  private static final String CURRENT = "SELECT currval('parent_id_seq')";

  @TempDir static Path directory;
  private static LocalCluster nodes;

  private Connection autocommit;
  private Connection transaction;

  @BeforeAll
  static void startNodes() throws Exception {
    nodes = LocalCluster.start(directory, 3);
    nodes.awaitLeader(Duration.ofMinutes(2));
    try (Connection connection = connect(true)) {}
  }

  @AfterAll
  static void stopNodes() {
    nodes.close();
  }

  @BeforeEach
  void createTables() throws SQLException {
    autocommit = connect(true);
    transaction = connect(false);
    run(autocommit, "DROP TABLE IF EXISTS parent, child, s");
    run(autocommit, "CREATE TABLE parent (id SERIAL PRIMARY KEY, n INT)");
    run(autocommit, "CREATE TABLE child (id SERIAL PRIMARY KEY, n INT)");
    run(autocommit, "CREATE SEQUENCE s START WITH 100");
  }

  @AfterEach
  void disconnect() throws SQLException {
    transaction.close();
    autocommit.close();
  }

  @Test
  void nextvalSkipsTheKeysOfOpenTransactionsAndSurvivesRollback() throws SQLException {
    assertThat(run(transaction, INSERT)).containsExactly(1L);
    assertThat(run(autocommit, NEXT)).containsExactly(2L);
    assertThat(run(transaction, NEXT)).containsExactly(3L);
    transaction.commit();
    assertThat(run(transaction, NEXT)).containsExactly(4L);
    transaction.rollback();
    assertThat(run(autocommit, INSERT)).containsExactly(5L);
  }

  @Test
  void openTransactionsShareACycle() throws SQLException {
    run(autocommit, "ALTER SEQUENCE s MAXVALUE 102 CYCLE");
    String insert = "INSERT INTO child (n) VALUES (nextval('s')) RETURNING n";

    try (Connection other = connect(false)) {
      assertThat(run(transaction, insert)).containsExactly(100L);
      assertThat(run(other, insert)).containsExactly(101L);
      assertThat(run(transaction, "SELECT nextval('s')")).containsExactly(102L);
      assertThat(run(other, "SELECT nextval('s')")).containsExactly(1L);
      other.commit();
      transaction.commit();
    }
    assertThat(run(autocommit, "SELECT n FROM child ORDER BY n")).containsExactly(100L, 101L);
  }

  @Test
  void nextvalFollowsTheOwnInserts() throws SQLException {
    run(transaction, "INSERT INTO parent (n) VALUES (0)");
    assertThat(run(transaction, CURRENT)).containsExactly(1L);
    assertThat(run(transaction, NEXT)).containsExactly(2L);
    assertThat(run(transaction, CURRENT)).containsExactly(2L);
    transaction.commit();
  }

  @Test
  void concurrentClientsGetDistinctNumbers() throws Exception {
    List<FutureTask<List<Long>>> clients = new ArrayList<>();
    for (String sql : List.of(NEXT, INSERT)) {
      clients.add(new FutureTask<>(() -> takeMany(sql, true)));
      clients.add(new FutureTask<>(() -> takeMany(sql, false)));
    }
    clients.forEach(client -> new Thread(client).start());
    List<Long> numbers = new ArrayList<>();
    for (FutureTask<List<Long>> client : clients) {
      numbers.addAll(client.get());
    }
    assertThat(numbers).hasSizeGreaterThanOrEqualTo(150).doesNotHaveDuplicates();
  }

  private static List<Long> takeMany(String sql, boolean autoCommit) throws SQLException {
    List<Long> numbers = new ArrayList<>();
    try (Connection connection = connect(autoCommit)) {
      for (int i = 0; i < 50; i++) {
        try {
          List<Long> taken = run(connection, sql);
          if (!autoCommit) {
            connection.commit();
          }
          numbers.addAll(taken);
        } catch (SQLException e) {
          // An autocommit insert that was in the log already can take a transaction's key.
          assertThat(e.getSQLState()).isEqualTo("40001");
          connection.rollback();
        }
      }
    }
    return numbers;
  }

  @Test
  void currvalIgnoresOtherClients() throws SQLException {
    run(transaction, "SELECT nextval('s')");
    run(autocommit, "SELECT nextval('s')");
    assertThat(run(transaction, "SELECT currval('s')")).containsExactly(100L);
    run(transaction, INSERT);
    run(autocommit, INSERT);
    run(transaction, "INSERT INTO child (n) VALUES (lastval()), (currval('s'))");
    run(transaction, "INSERT INTO child (n) VALUES (currval('parent_id_seq'))");
    run(transaction, "INSERT INTO child (n) VALUES (nextval('s')), (currval('s'))");
    run(transaction, "SELECT nextval('s')");
    run(transaction, "INSERT INTO child (n) VALUES (lastval())");
    assertThat(run(transaction, "SELECT setval('s', ?)", 7)).containsExactly(7L);
    run(transaction, "INSERT INTO child (n) VALUES (currval('s'))");
    transaction.commit();
    assertThat(run(autocommit, "SELECT n FROM child ORDER BY id"))
        .containsExactly(1L, 100L, 1L, 102L, 102L, 103L, 7L);
  }

  @Test
  void currvalFailsWhenItCannotKnowTheNumber() throws SQLException {
    run(autocommit, INSERT);
    run(transaction, INSERT);
    transaction.commit();
    // This key equals the one that the other client has just taken.
    run(autocommit, "INSERT INTO child (rowid, n) VALUES (2, 0)");
    assertThatThrownBy(() -> run(autocommit, CURRENT)).hasMessageContaining("own transaction");
  }

  @Test
  void currvalIsNeverStaleAfterFailover() throws Exception {
    run(transaction, "INSERT INTO child (n) VALUES (nextval('s'))");
    run(transaction, "SELECT nextval('s')");
    failOver();

    assertMustRetry("SELECT currval('s')");
  }

  @Test
  void nextvalSkipsTheKeyOfATransactionThatIsYetToResume() throws Exception {
    assertThat(run(transaction, INSERT)).containsExactly(1L);
    failOver();
    assertThat(run(autocommit, NEXT)).containsExactly(2L);

    assertThat(run(transaction, INSERT)).containsExactly(3L);
    transaction.commit();
  }

  @Test
  void currvalIsRefusedIfTriggerTakesKeys() throws SQLException {
    run(
        autocommit,
        "CREATE TRIGGER adopt AFTER INSERT ON child BEGIN INSERT INTO parent (n) VALUES (1); END");
    run(transaction, INSERT);

    assertThatThrownBy(() -> run(transaction, CURRENT)).hasMessageContaining("a trigger");
  }

  private static void failOver() throws Exception {
    String leader = nodes.awaitLeader(Duration.ofMinutes(2));
    nodes.kill(leader);
    nodes.awaitLeader(Duration.ofMinutes(2));
    nodes.start(leader);
  }

  private void assertMustRetry(String sql) {
    assertThatThrownBy(() -> run(transaction, sql))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("40001"));
  }

  private static Connection connect(boolean autoCommit) throws SQLException {
    Connection connection =
        DriverManager.getConnection(nodes.jdbcUrl() + "?isolation=serializable&autosave=always");
    connection.setAutoCommit(autoCommit);
    return connection;
  }

  private static List<Long> run(Connection connection, String sql, long... parameters)
      throws SQLException {
    List<Long> numbers = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setLong(i + 1, parameters[i]);
      }
      try (ResultSet rows = statement.execute() ? statement.getResultSet() : null) {
        while (rows != null && rows.next()) {
          numbers.add(rows.getLong(1));
        }
      }
    }
    return numbers;
  }
}
