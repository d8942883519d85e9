package dev.lockstep.testkit.jdbc;

import static dev.lockstep.testkit.jdbc.Clients.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.PausedClients;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers keep the jobs that SKIP LOCKED gave them when the leader changes. */
@Tag("slow")
final class SkipLockedFailoverIT {
  @TempDir static Path directory;
  private static LocalCluster cluster;
  private final Clients clients = new Clients(cluster);

  @BeforeAll
  static void startNodes() throws Exception {
    cluster = LocalCluster.start(directory, 3);
  }

  @AfterAll
  static void stopNodes() {
    cluster.close();
  }

  @AfterEach
  void disconnect() throws SQLException {
    clients.close();
  }

  @Test
  void workersFinishTheirJobsInAnyOrder() throws Exception {
    clients.autocommit(
        """
        CREATE TABLE numbered (id INTEGER PRIMARY KEY, state TEXT DEFAULT 'new');
        CREATE TABLE named (id TEXT PRIMARY KEY, state TEXT DEFAULT 'new') WITHOUT ROWID;
        INSERT INTO numbered (id) VALUES (1), (2), (3);
        INSERT INTO named (id) VALUES ('a'), ('b'')) OR 1 --'), ('c,?')\
        """);
    List<String> queues = List.of("numbered", "named");
    List<Connection> workers = new ArrayList<>();
    List<List<String>> finishes = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      Connection worker = clients.begin();
      List<String> finish = new ArrayList<>();
      for (String queue : queues) {
        for (String job : run(worker, take(queue))) {
          finish.add(
              "UPDATE %s SET state = 'by %d' WHERE id = '%s'"
                  .formatted(queue, i, job.replace("'", "''")));
        }
      }
      workers.add(worker);
      finishes.add(finish);
    }
    // The last worker has found all jobs locked, and must not find one at the next leader.
    assertThat(finishes.get(3)).isEmpty();

    replaceLeader();

    for (int i = 3; i >= 0; i--) {
      for (String sql : finishes.get(i)) {
        run(workers.get(i), sql);
      }
      workers.get(i).commit();
    }
    for (String queue : queues) {
      assertThat(clients.autocommit("SELECT state FROM " + queue + " ORDER BY id"))
          .containsExactly("by 0", "by 1", "by 2");
    }
  }

  @Test
  void theNextLeaderLocksTheSameJobUnlessAnotherWorkerWasFaster() throws Exception {
    clients.autocommit(
        "CREATE TABLE job (id INTEGER PRIMARY KEY, state TEXT DEFAULT 'new');"
            + "INSERT INTO job (id) VALUES (1), (2), (3)");
    Connection slow = clients.begin();
    Connection fast = clients.begin();
    assertThat(run(slow, take("job"))).containsExactly("1");
    assertThat(run(fast, take("job"))).containsExactly("2");

    PausedClients.during(
        List.of(slow),
        () -> {
          replaceLeader();
          assertThat(run(clients.begin(), "SELECT id FROM job ORDER BY id FOR UPDATE SKIP LOCKED"))
              .containsExactly("1", "3");
        });

    assertThatThrownBy(() -> run(slow, "SELECT 1"))
        .hasFieldOrPropertyWithValue("SQLState", "40001");
    fast.commit();
  }

  @Test
  void largeResultAfterAClaimGoesOnAtTheNextLeader() throws Exception {
    createQueue("export");
    Connection worker = clients.begin();
    run(worker, claim("export", "'taken'"));
    try (Statement statement = worker.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 200)"
                    + " SELECT i, zeroblob(100000) FROM n")) {
      replaceLeader();

      for (int i = 1; i <= 200; i++) {
        assertThat(rows.next()).isTrue();
        assertThat(rows.getInt(1)).isEqualTo(i);
      }
    }
    worker.commit();

    assertThat(clients.autocommit("SELECT state FROM export")).containsExactly("taken");
  }

  @Test
  void claimThatHasWaitedKeepsItsRandomValue() throws Exception {
    createQueue("lease");
    clients.autocommit(
        "CREATE TABLE tally (n); INSERT INTO tally VALUES (0);"
            + "CREATE TRIGGER counted AFTER UPDATE ON lease BEGIN UPDATE tally SET n = n + 1; END");
    Connection blocker = clients.begin();
    // The second transaction with this SQL keeps its lock for a second, so the claim must wait.
    run(blocker, "UPDATE tally SET n = n + 1");
    blocker.rollback();
    run(blocker, "UPDATE tally SET n = n + 1");
    Connection worker = clients.begin();
    List<String> token = run(worker, claim("lease", "hex(randomblob(8))"));
    blocker.rollback();

    replaceLeader();
    worker.commit();

    assertThat(clients.autocommit("SELECT state FROM lease")).isEqualTo(token);
  }

  @Test
  void limitInASubqueryDoesNotCostTheJob() throws Exception {
    createQueue("nested");
    clients.autocommit("INSERT INTO nested VALUES (2, 'new')");
    Connection other = clients.begin();
    run(other, take("nested"));
    Connection worker = clients.begin();
    run(worker, take("nested").replace("SELECT id", "SELECT (SELECT 1 LIMIT 1), id"));
    other.rollback();

    replaceLeader();
    run(worker, "DELETE FROM nested WHERE id = 2");
    worker.commit();

    assertThat(clients.autocommit("SELECT id FROM nested")).containsExactly("1");
  }

  private void createQueue(String name) throws SQLException {
    clients.autocommit("CREATE TABLE " + name + " (id INTEGER PRIMARY KEY, state TEXT)");
    clients.autocommit("INSERT INTO " + name + " VALUES (1, 'new')");
  }

  private static String claim(String queue, String state) {
    return "UPDATE %s SET state = %s WHERE id IN (%s) RETURNING state"
        .formatted(queue, state, take(queue));
  }

  private static String take(String queue) {
    return "SELECT id FROM "
        + queue
        + " WHERE state = 'new' ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";
  }

  private static void replaceLeader() throws Exception {
    Duration patience = Duration.ofMinutes(2);
    String leader = cluster.awaitLeader(patience);
    cluster.stop(leader);
    cluster.awaitLeader(patience);
    cluster.start(leader);
  }
}
