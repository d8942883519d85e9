package dev.lockstep.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.TestNodes;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that starts with a state that is ahead of its archive, as after kill -9. */
@Tag("slow")
final class RestartedArchiveIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String INSERT = "INSERT INTO t DEFAULT VALUES";

  @TempDir Path directory;

  @Test
  void entriesThatWereAppliedButNotArchivedAreTakenFromTheLog() throws Exception {
    Path archive = directory.resolve("archive");
    NodeConfig plain = TestNodes.single(directory.resolve("data"));
    NodeConfig archiving =
        plain.withArchive(ArchiveOptions.of(archive.toString(), Duration.ofDays(1).toMillis(), 7));

    run(archiving, "CREATE TABLE t (id INTEGER PRIMARY KEY)", INSERT);
    run(plain, INSERT, INSERT, INSERT);
    run(archiving, INSERT);

    PointInTime latest =
        new PointInTime(archive, FileFetcher.NONE, PointInTime.Target.LATEST, state -> {});
    Path restored = directory.resolve("restored.db");
    latest.run(latest.bases(), restored);
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + restored);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT count(*) FROM t")) {
      assertThat(rows.getInt(1)).isEqualTo(5);
    }
  }

  private static void run(NodeConfig config, String... statements) throws Exception {
    try (LockstepNode node = LockstepNode.start(config)) {
      TestNodes.awaitLead(node);
      try (ProtocolClient client = ProtocolClient.connect(node.clientPort(), "shop")) {
        client.openSession();
        for (String sql : statements) {
          assertThat(client.execute(sql)).isInstanceOf(ServerMessage.Executed.class);
        }
      }
      await()
          .atMost(PATIENCE)
          .until(() -> !"".equals(node.status().values().get("archive.base.index")));
    }
  }
}
