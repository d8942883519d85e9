package dev.lockstep.testkit.placement;

import static dev.lockstep.testkit.placement.Sql.PATIENCE;
import static dev.lockstep.testkit.placement.Sql.awaitReadyOn;
import static dev.lockstep.testkit.placement.Sql.in;
import static dev.lockstep.testkit.placement.Sql.listed;
import static dev.lockstep.testkit.placement.Sql.run;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.ProcessCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Six processes serve twelve databases. */
@Tag("slow")
@Tag("release")
final class ManyDatabasesIT {
  @Test
  void noWriteIsLostOrDoubledWhileDatabaseMovesAndNodeIsKilled(@TempDir Path directory)
      throws Exception {
    List<CountingWriter> writers = new ArrayList<>();
    try (ProcessCluster cluster =
        ProcessCluster.start(directory, 6, "--election-timeout-millis", "3000")) {
      String first = in(cluster.jdbcUrl(), ProcessCluster.DATABASE);
      cluster.awaitMembers(PATIENCE, cluster.nodes().toArray(String[]::new));
      run(first, "CREATE DATABASE d0 ON NODES (n2, n1, n3)");
      for (int i = 1; i < 12; i++) {
        run(first, "CREATE DATABASE d" + i);
      }
      String onlyN1 = first.substring(0, first.indexOf(',')) + "/";
      for (int i = 0; i < 12; i++) {
        writers.add(new CountingWriter(in(onlyN1, "d" + i)));
      }

      run(first, "ALTER DATABASE d0 SET NODES (n4, n5, n6)");
      await().atMost(PATIENCE).until(() -> listed(first, "d0", "nodes").contains("n4"));
      cluster.kill("n2");
      awaitReadyOn(first, "d0", "n4 n5 n6");

      for (CountingWriter writer : writers) {
        writer.verify();
      }
    } finally {
      for (CountingWriter writer : writers) {
        writer.close();
      }
    }
  }
}
