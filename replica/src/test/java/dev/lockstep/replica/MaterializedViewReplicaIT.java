package dev.lockstep.replica;

import static dev.lockstep.replica.Replicas.connect;
import static dev.lockstep.replica.Replicas.execute;
import static dev.lockstep.replica.Replicas.localRows;
import static dev.lockstep.replica.Replicas.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica copies a materialized view only while that is populated. */
@Tag("slow")
final class MaterializedViewReplicaIT {
  private static final String TOTAL = "SELECT n FROM total";

  @Test
  void leavesAnUnpopulatedViewToTheNodes(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory.resolve("node"), 1);
        Connection node = connect(url(cluster))) {
      execute(
          node,
          "CREATE TABLE sale (n int PRIMARY KEY)",
          "INSERT INTO sale VALUES (1), (2)",
          "CREATE MATERIALIZED VIEW total AS SELECT sum(n) AS n FROM sale WITH NO DATA",
          "CREATE FEED catalog ON sale, total KEEP 1 DAYS");

      String url = url(url(cluster), directory.resolve("replica"));
      try (Connection local = connect(url)) {
        assertThat(localRows(local, "SELECT n FROM sale ORDER BY n")).containsExactly("1", "2");
        assertUnpopulated(local);
        execute(local, "REFRESH MATERIALIZED VIEW total");
        assertThat(localRows(local, TOTAL)).containsExactly("3");
        execute(local, "REFRESH MATERIALIZED VIEW total WITH NO DATA");
        assertThat(localRows(local, "SELECT n FROM sale ORDER BY n")).containsExactly("1", "2");
        assertUnpopulated(local);
      }
    }
  }

  private static void assertUnpopulated(Connection local) {
    assertThatThrownBy(() -> execute(local, TOTAL))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("55000"));
  }
}
