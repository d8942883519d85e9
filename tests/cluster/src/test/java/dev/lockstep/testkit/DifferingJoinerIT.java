package dev.lockstep.testkit;

import static dev.lockstep.testkit.VoidedWriteIT.outcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.CheckOptions;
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

/** A member that joins and computes something else neither stops nor overrules the only voter. */
@Tag("slow")
final class DifferingJoinerIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @Test
  void joinersAreRebuiltFromTheVoter(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster =
        LocalCluster.start(
            directory,
            1,
            config -> config.withStandardMode(false).withChecks(CheckOptions.of(10_000, 1_000)))) {
      // SQLite names the sixth column of the view at random, and a single voter confirms nothing.
      for (String sql :
          new String[] {
            "CREATE TABLE t (v)",
            "CREATE VIEW wide AS SELECT * FROM t a, t b, t c, t d, t e, t f",
            "INSERT INTO t SELECT max(name) FROM pragma_table_info('wide') WHERE cid = 5"
          }) {
        assertThat(outcome(cluster.jdbcUrl(), sql)).isEqualTo("ok");
      }
      String answered = valueOn(cluster, "n1");

      cluster.addNode();
      cluster.addNode();

      for (String id : cluster.running()) {
        await()
            .atMost(PATIENCE)
            .ignoreExceptionsInstanceOf(SQLException.class)
            .until(() -> answered.equals(valueOn(cluster, id)));
      }
      assertThat(cluster.status("n1").values()).containsEntry("rebuild.count", "0");
      assertThat(outcome(cluster.jdbcUrl(), "INSERT INTO t VALUES (1)")).isEqualTo("ok");
    }
  }

  private static String valueOn(LocalCluster cluster, String id) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection("jdbc:sqlite:file:" + cluster.stateFile(id) + "?mode=ro");
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT max(v) FROM t")) {
      row.next();
      return row.getString(1);
    }
  }
}
