package dev.lockstep.testkit.jdbc;

import static dev.lockstep.testkit.jdbc.Clients.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers keep the jobs that SKIP LOCKED gave them when the leader changes. */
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

    replaceLeader();
    run(fast, "SELECT 1");

    assertThat(run(clients.begin(), "SELECT id FROM job ORDER BY id FOR UPDATE SKIP LOCKED"))
        .containsExactly("1", "3");
    assertThatThrownBy(() -> run(slow, "SELECT 1"))
        .hasFieldOrPropertyWithValue("SQLState", "40001");
    fast.commit();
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
