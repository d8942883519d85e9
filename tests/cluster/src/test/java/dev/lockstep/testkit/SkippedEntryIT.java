package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.node.runtime.QuorumLossRecovery;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator has a node skip entries of the log. */
@Tag("slow")
final class SkippedEntryIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int SKIPPED = 12;

  @TempDir private Path directory;

  @Test
  void clientsAreToldThatTheirWritesWereNotApplied() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1)) {
      cluster.awaitLeader(PATIENCE);
      execute(cluster, "CREATE TABLE t(v)");
      Path data = cluster.databaseDirectory("n1").getParent();
      Path file = cluster.stateFile("n1");
      cluster.stop("n1");
      long applied = appliedIndex(file);
      for (long index = applied + 1; index <= applied + SKIPPED; index++) {
        QuorumLossRecovery.skipEntry(data, index);
      }
      cluster.start("n1");
      cluster.awaitLeader(PATIENCE);

      int refused = 0;
      while (!execute(cluster, "INSERT INTO t VALUES (1)")) {
        refused++;
      }
      assertThat(refused).isPositive();
      assertThat(cluster.status("n1").appliedIndex()).isGreaterThan(applied + SKIPPED);
    }
  }

  /**
   * Reads the applied index from a stopped node's file, since the node may add entries of its own
   * until it stops.
   */
  private static long appliedIndex(Path file) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT applied_index FROM sqlite_lockstep_state")) {
      return row.getLong(1);
    }
  }

  private static boolean execute(LocalCluster cluster, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
      return true;
    } catch (SQLException e) {
      assertThat(e.getMessage()).contains("an operator has skipped the write");
      return false;
    }
  }
}
