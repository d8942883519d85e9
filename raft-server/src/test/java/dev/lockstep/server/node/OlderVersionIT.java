package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.node.NodeConfig.Origin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that began to join before the cluster agreed on a format that it does not read. */
final class OlderVersionIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir private Path directory;

  @Test
  void leaderDoesNotTakeItInAndSaysWhy() throws Exception {
    List<NodeConfig> configs = TestNodes.configs(directory, 2);
    NodeConfig older = configs.get(1).withFormatMax(6);
    Origin founder = Origin.founder();
    NodeConfig first =
        new NodeConfig(
                TestNodes.CLUSTER,
                "n1",
                List.of(configs.get(0).self()),
                configs.get(0).dataDirectory())
            .withDatabase(TestNodes.DATABASE)
            .withOrigin(founder);
    try (LockstepNode leader = LockstepNode.start(first)) {
      await()
          .atMost(PATIENCE)
          .until(() ->
              leader
                  .status()
                  .values()
                  .get("format.agreed")
                  .equals(String.valueOf(Command.FORMAT_VERSION)));
      Origin joining = new Origin(founder.clusterId(), true, false, false, List.of());
      try (LockstepNode refused = LockstepNode.start(older.withOrigin(joining))) {
        await()
            .atMost(PATIENCE)
            .untilAsserted(() ->
                assertThat(refused.status().values().get("members.trouble"))
                    .contains("n2 runs Lockstep ")
                    .contains(
                        ", which reads up to format 6, and the cluster has agreed on format 7:"
                            + " start it with the version of the other nodes"));
      }
      assertThat(leader.status().values().get("format.waitsFor")).isEmpty();
    }
  }
}
