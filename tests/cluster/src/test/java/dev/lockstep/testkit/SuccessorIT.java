package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who takes over the leadership while one follower has the whole log, but has not applied it. */
@Tag("slow")
final class SuccessorIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void leadershipPassesOverAFollowerThatIsStillApplying(int position) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3);
        Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (v)");
      String leader = cluster.awaitLeader(PATIENCE);
      List<String> followers = cluster.running().stream().filter(id -> !id.equals(leader)).toList();
      String slow = followers.get(position);
      String ready = followers.get(1 - position);
      await()
          .atMost(PATIENCE)
          .until(() -> cluster.status(slow).digest().equals(cluster.status(leader).digest()));
      CompletableFuture<Void> goOn = new CompletableFuture<>();
      cluster.tamper(
          slow,
          command -> {
            goOn.join();
            return command;
          });
      try {
        statement.execute("INSERT INTO t VALUES (1)");

        assertThatThrownBy(() -> cluster.transferLeadership(slow))
            .hasMessageContaining(slow + " is still applying");
        cluster.stop(leader);

        assertThat(cluster.awaitLeader(PATIENCE)).isEqualTo(ready);
      } finally {
        goOn.complete(null);
      }
    }
  }
}
