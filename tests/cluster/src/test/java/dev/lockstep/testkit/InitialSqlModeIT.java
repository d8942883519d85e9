package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.OtherVersion;
import dev.lockstep.server.node.Secret;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes that are started with {@code --sql-mode standard}. */
@Tag("slow")
final class InitialSqlModeIT {
  @TempDir private Path directory;

  @Test
  void firstClientOfANewClusterWithUsersFindsTheModeAndTheCollation() throws Exception {
    NodeSecurity users =
        new NodeSecurity(null, new Secret("the-secret-of-the-nodes"), new Secret("a"), true);
    try (LocalCluster cluster =
            LocalCluster.start(
                directory,
                3,
                node -> node.withSecurity(users).withStandardMode(true).withCollation("de-x-icu"));
        Connection connection =
            await()
                .atMost(Duration.ofMinutes(5))
                .ignoreExceptions()
                .until(() -> connect(cluster), Objects::nonNull)) {
      assertThat(connection.getClientInfo("sqlMode")).isEqualTo("standard");
      assertThat(connection.createStatement().executeQuery("SELECT 1 WHERE 'ä' < 'B'").next())
          .isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({"CREATE TABLE t (n INT),sqlite", "SELECT 1,standard"})
  void existingDatabaseIsSwitchedOnlyIfItHasNoTables(String sql, String mode) throws Exception {
    AtomicBoolean flag = new AtomicBoolean();
    try (LocalCluster cluster =
        LocalCluster.start(directory, 1, node -> node.withStandardMode(flag.get()))) {
      try (Connection connection = connect(cluster);
          Statement statement = connection.createStatement()) {
        statement.execute(sql);
      }
      cluster.stop("n1");
      flag.set(true);
      cluster.start("n1");

      try (Connection connection = connect(cluster)) {
        assertThat(connection.getClientInfo("sqlMode")).isEqualTo(mode);
        assertThat(cluster.status("n1").values()).containsEntry("setting.sqlModePending", "");
      }
    }
  }

  @Test
  void statusShowsASwitchThatWaitsForANewerFormat() throws Exception {
    try (LocalCluster cluster =
        LocalCluster.start(
            directory, 1, node -> OtherVersion.reading(node, 1).withStandardMode(true))) {
      assertThat(cluster.status("n1").values()).containsEntry("setting.sqlModePending", "standard");
    }
  }

  private static Connection connect(LocalCluster cluster) throws SQLException {
    return DriverManager.getConnection(
        cluster.jdbcUrl() + "?loginTimeout=5m&failoverTimeout=5m", "admin", "a");
  }
}
