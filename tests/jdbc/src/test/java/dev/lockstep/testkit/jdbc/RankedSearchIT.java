package dev.lockstep.testkit.jdbc;

import static dev.lockstep.testkit.jdbc.Clients.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ranked full-text searches in transactions that write. Only the leader validates them. */
@Tag("slow")
final class RankedSearchIT {
  @TempDir static Path directory;
  private static LocalCluster cluster;
  private final Clients clients = new Clients(cluster);

  @BeforeAll
  static void startNodes() throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 3);
  }

  @AfterAll
  static void stopNodes() {
    cluster.close();
  }

  @AfterEach
  void disconnect() throws SQLException {
    clients.close();
  }

  private static final String SEARCH = "SELECT rowid, rank FROM note('rent') ORDER BY rank";

  @BeforeEach
  void createTables() throws SQLException {
    clients.autocommit(
        """
        DROP TABLE IF EXISTS note;
        DROP TABLE IF EXISTS visit;
        CREATE VIRTUAL TABLE note USING fts5(body);
        CREATE TABLE visit (token);
        INSERT INTO note (rowid, body) VALUES (1, 'the rent is due today'), (2, 'rent')\
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {SEARCH, "SELECT rowid FROM note('rent') ORDER BY bm25(note)"})
  void aTransactionSearchesAndLogs(String search) throws SQLException {
    Connection connection = clients.begin();
    assertThat(run(connection, search)).containsExactly("2", "1");
    // random() depends on the number of statements before it, also in the log.
    List<String> token = run(connection, "INSERT INTO visit VALUES (random()) RETURNING token");
    clients.autocommit(
        "INSERT INTO note (body) VALUES ('other'); DELETE FROM note WHERE rowid = 3");
    connection.commit();

    assertThat(clients.autocommit("SELECT token FROM visit")).isEqualTo(token);
  }

  @Test
  void aSearchSeesTheWritesOfItsTransaction() throws SQLException {
    Connection connection = clients.begin();
    String insert = "INSERT INTO note (rowid, body) VALUES (3, 'rent a car')";
    run(connection, insert);
    assertThat(run(connection, SEARCH)).containsExactly("2", "3", "1");
    connection.rollback();
    assertThat(clients.autocommit(SEARCH)).containsExactly("2", "1");

    run(connection, insert);
    run(connection, SEARCH);
    connection.commit();

    assertThat(clients.autocommit(SEARCH)).containsExactly("2", "3", "1");
  }

  @Test
  void theCommitFailsIfTheSearchWouldShowSomethingElse() throws SQLException {
    Connection connection = clients.begin();
    run(connection, SEARCH);
    run(connection, "INSERT INTO visit VALUES (1)");
    clients.autocommit("DELETE FROM note WHERE rowid = 2");

    assertThatThrownBy(connection::commit).hasFieldOrPropertyWithValue("SQLState", "40001");
    assertThat(clients.autocommit("SELECT token FROM visit")).isEmpty();
  }

  /** Each transaction adds a note that holds the number of notes it has found. */
  @Test
  void noWriteComesBetweenValidationAndCommit() throws Exception {
    AtomicBoolean writing = new AtomicBoolean(true);
    Connection other = clients.begin();
    other.setAutoCommit(true);
    FutureTask<Void> writes =
        new FutureTask<>(() -> {
          for (int i = 0; i < 150 && writing.get(); i++) {
            run(other, "INSERT INTO note VALUES ('rent')");
          }
          return null;
        });
    new Thread(writes, "writer").start();
    Connection connection = clients.begin();
    for (int commits = 0; commits < 10; ) {
      try {
        int found = run(connection, SEARCH).size();
        run(connection, "INSERT INTO note VALUES ('rent " + found + "')");
        connection.commit();
        commits++;
      } catch (SQLTransactionRollbackException conflict) {
        connection.rollback();
      }
    }
    writing.set(false);
    writes.get();

    assertThat(
            clients.autocommit(
                "SELECT body = 'rent ' || (rowid - 1) FROM note WHERE body LIKE 'rent %'"))
        .hasSize(10)
        .containsOnly("1");
  }

  @Test
  void theNextLeaderCommitsItAndNoReplicaRunsTheSearch() throws Exception {
    Queue<String> applied = new ConcurrentLinkedQueue<>();
    for (String id : cluster.running()) {
      cluster.tamper(
          id,
          command -> {
            if (command instanceof TransactionCommand commit) {
              commit.steps().forEach(step -> applied.add(step.statements().get(0).call().sql()));
            }
            return command;
          });
    }
    Connection connection = clients.begin();
    run(connection, SEARCH);
    run(connection, "INSERT INTO visit VALUES (1)");
    Duration patience = Duration.ofMinutes(2);
    String leader = cluster.awaitLeader(patience);
    cluster.stop(leader);
    cluster.awaitLeader(patience);
    cluster.start(leader);

    connection.commit();

    assertThat(clients.autocommit("SELECT token FROM visit")).containsExactly("1");
    assertThat(applied).contains("INSERT INTO visit VALUES (1)").doesNotContain(SEARCH);
  }
}
