package dev.lockstep.testkit.placement;

import static dev.lockstep.testkit.placement.Sql.PATIENCE;
import static dev.lockstep.testkit.placement.Sql.awaitReadyOn;
import static dev.lockstep.testkit.placement.Sql.in;
import static dev.lockstep.testkit.placement.Sql.listed;
import static dev.lockstep.testkit.placement.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Databases follow the nodes that come and go. */
@Tag("slow")
final class PlacementIT {
  @TempDir Path directory;

  @Test
  void databaseGrowsWithItsClusterAndLeavesRemovedNode() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1)) {
      String first = in(cluster.jdbcUrl(), "shop");
      run(first, "CREATE DATABASE billing");
      run(first, "CREATE DATABASE pinned ON NODES (n1)");
      try (CountingWriter billing = new CountingWriter(in(first, "billing"));
          CountingWriter pinned = new CountingWriter(in(first, "pinned"))) {
        cluster.addNode();
        cluster.addNode();
        awaitReadyOn(first, "billing", "n1 n2 n3");
        assertThat(listed(first, "pinned", "nodes")).isEqualTo("n1");

        run(first, "ALTER DATABASE pinned SET NODES (n3)");
        awaitReadyOn(first, "pinned", "n3");
        Path left = copyOf(first, "pinned", "n1");
        await().atMost(PATIENCE).until(() -> !Files.exists(left));
        assertThat(run(in(first, "pinned"), "SELECT leader FROM lockstep.databases"))
            .containsExactly("n3");

        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> cluster.removeNode("n3"));
        assertThat(run(first, "SELECT nodes FROM lockstep.all_databases WHERE NOT is_first"))
            .noneMatch(nodes -> nodes.contains("n3"));
        billing.verify();
        pinned.verify();
      }
    }
  }

  @Test
  void returningNodeReplacesLostCopyAndDeletesDroppedOne() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3)) {
      String first = in(cluster.jdbcUrl(), "shop");
      run(first, "CREATE DATABASE billing ON NODES (n1, n2, n3)");
      run(first, "CREATE DATABASE again");
      Path lost = copyOf(first, "billing", "n1");
      Path dropped = copyOf(first, "again", "n1");
      try (CountingWriter billing = new CountingWriter(in(first, "billing"))) {
        cluster.kill("n1");
        new FileOperations().deleteTree(lost);
        run(first, "DROP DATABASE again");
        run(first, "CREATE DATABASE again");
        cluster.start("n1");

        awaitReadyOn(first, "again", "n1 n2 n3");
        assertThat(dropped).doesNotExist();
        await().atMost(PATIENCE).until(() -> Files.exists(lost));
        // The state is "ready" again only when all three vote.
        run(first, "ALTER DATABASE billing SET NODES (n1, n2, n3)");
        awaitReadyOn(first, "billing", "n1 n2 n3");
        cluster.kill("n2");
        billing.verify();
      }
    }
  }

  @Test
  void creationOutlivesTheLeaderThatBeganIt() throws Exception {
    ExecutorService client = Executors.newSingleThreadExecutor();
    try (LocalCluster cluster = LocalCluster.start(directory, 3)) {
      String first = in(cluster.jdbcUrl(), "shop");
      String leader = cluster.awaitLeader(PATIENCE);
      Future<?> creation = client.submit(() -> run(first, "CREATE DATABASE billing"));
      await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(5))
          .until(() -> cluster.status(leader).values().containsKey("placement.version"));

      cluster.kill(leader);
      creation.get();

      assertThat(listed(first, "billing", "state")).isEqualTo("ready");
      try (CountingWriter billing = new CountingWriter(in(first, "billing"))) {
        cluster.start(leader);
        awaitReadyOn(first, "billing", "n1 n2 n3");
        billing.verify();
      }
    } finally {
      client.shutdownNow();
    }
  }

  @Test
  void copyOnDeadNodeIsReplacedUnlessItsNodesWereNamed() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 4)) {
      String first = in(cluster.jdbcUrl(), "shop");
      run(first, "CREATE DATABASE billing");
      run(first, "CREATE DATABASE pinned ON NODES (n1, n2, n3)");
      assertThat(listed(first, "billing", "nodes")).isEqualTo("n1 n2 n3");
      await()
          .atMost(PATIENCE)
          .until(() -> statusOfN1(cluster, "setting.replaceCopiesAfter").equals("600s"));
      String sooner = "ALTER DATABASE SET replace_copies_after = '3s'";
      Sql.assertFails("55000", () -> run(in(first, "billing"), sooner));
      Sql.assertFails("22023", () -> run(first, "ALTER DATABASE SET replace_copies_after = 0"));
      Path replaced = copyOf(first, "billing", "n3");
      try (CountingWriter billing = new CountingWriter(in(first, "billing"))) {
        cluster.kill("n3");
        run(first, sooner);

        awaitReadyOn(first, "billing", "n1 n2 n4");
        assertThat(listed(first, "pinned", "state || ' ' || nodes")).isEqualTo("ready n1 n2 n3");
        run(first, "ALTER DATABASE pinned SET NODES DEFAULT");
        awaitReadyOn(first, "pinned", "n1 n2 n4");

        cluster.start("n3");
        await().atMost(PATIENCE).until(() -> !Files.exists(replaced));
        billing.verify();
      }
    }
  }

  private static String statusOfN1(LocalCluster cluster, String key) {
    return cluster.status("n1").values().get(key);
  }

  private Path copyOf(String first, String database, String node) throws SQLException {
    return directory
        .resolve(node)
        .resolve(NodeConfig.DATABASES_DIRECTORY)
        .resolve(listed(first, database, "id"));
  }
}
