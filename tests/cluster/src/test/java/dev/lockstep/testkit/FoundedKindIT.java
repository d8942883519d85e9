package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.Secret;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A database gets its kind and its collation at the founding. */
@Tag("slow")
final class FoundedKindIT {
  @TempDir private Path directory;

  @Test
  void firstClientOfANewClusterWithUsersFindsTheKindAndTheCollation() throws Exception {
    NodeSecurity users =
        new NodeSecurity(null, new Secret("the-secret-of-the-nodes"), new Secret("a"), true);
    try (LocalCluster cluster =
            LocalCluster.start(
                directory, 3, node -> node.withSecurity(users).withCollation("de-x-icu"));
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
  @CsvSource({"false,sqlite", "true,standard"})
  void emptyDatabaseKeepsItsKindWhenTheSettingChanges(boolean standard, String kind)
      throws Exception {
    AtomicBoolean setting = new AtomicBoolean(standard);
    try (LocalCluster cluster =
        LocalCluster.start(directory, 1, node -> node.withStandardMode(setting.get()))) {
      connect(cluster).close();
      cluster.stop("n1");
      setting.set(!standard);
      cluster.start("n1");

      try (Connection connection = connect(cluster)) {
        assertThat(connection.getClientInfo("sqlMode")).isEqualTo(kind);
      }
    }
  }

  private static Connection connect(LocalCluster cluster) throws SQLException {
    return DriverManager.getConnection(
        cluster.jdbcUrl() + "?loginTimeout=5m&failoverTimeout=5m", "admin", "a");
  }
}
