package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.node.NodeStartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes of this version, of which one after the other becomes one of the next version. */
@Tag("slow")
final class RollingUpgradeIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int OLD = Command.FORMAT_VERSION;
  private static final int NEXT = OLD + 1;
  private static final String[] NODES = {"n1", "n2", "n3"};

  @TempDir private Path directory;

  /** The newest log format that each node can read from its next start on. */
  private final Map<String, Integer> reads = new ConcurrentHashMap<>();

  @Test
  void formatIsRaisedWhenTheLastNodeIsNewAndNothingIsLost() throws Exception {
    try (LocalCluster cluster =
        LocalCluster.start(
            directory,
            NODES.length,
            config -> config.withFormatMax(reads.getOrDefault(config.node(), OLD)))) {
      await().atMost(PATIENCE).until(() -> agreed(cluster).equals(List.of(OLD, OLD, OLD)));
      String oldLeader = cluster.awaitLeader(PATIENCE);
      List<String> followers = new ArrayList<>(List.of(NODES));
      followers.remove(oldLeader);
      String first = followers.get(0);
      String second = followers.get(1);
      try (SteadyWriters writers = SteadyWriters.start(cluster.jdbcUrl(), 4)) {
        cluster.stop(first);
        startUpgraded(cluster, first);
        awaitHeldBack(cluster, first, oldLeader + " reads up to format " + OLD);
        awaitWrites(writers);
        assertThat(agreed(cluster)).containsOnly(OLD);

        // Force a new leader, which has not seen the formats that the nodes reported to this one.
        cluster.kill(second);
        startUpgraded(cluster, second);
        cluster.awaitMembers(PATIENCE, NODES);
        cluster.kill(first);
        startUpgraded(cluster, first);
        awaitHeldBack(cluster, second, oldLeader + " reads up to format " + OLD);
        assertThat(agreed(cluster)).containsOnly(OLD);

        cluster.stop(oldLeader);
        awaitHeldBack(cluster, second, oldLeader + " does not answer");
        startUpgraded(cluster, oldLeader);
        // Kill this node at about the time when the format is raised.
        cluster.kill(second);
        awaitWrites(writers);
        startUpgraded(cluster, second);
        await()
            .atMost(PATIENCE)
            .untilAsserted(() -> assertThat(agreed(cluster)).containsOnly(NEXT));
        awaitWrites(writers);
        writers.endAndCheck();
      }
      assertOldVersionIsRefused(cluster);
      assertAlike(cluster);
    }
  }

  private void startUpgraded(LocalCluster cluster, String id) throws NodeStartException {
    reads.put(id, NEXT);
    cluster.start(id);
  }

  /** Waits until the node leads and says why the format is not raised. */
  private static void awaitHeldBack(LocalCluster cluster, String leader, String why) {
    await()
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> {
          if (!cluster.leader().equals(Optional.of(leader))) {
            cluster.transferLeadership(leader);
          }
          return cluster.status(leader).values().get("format.waitsFor").contains(why);
        });
  }

  private static void awaitWrites(SteadyWriters writers) {
    long before = writers.written();
    await().atMost(PATIENCE).until(() -> writers.written() > before + 100);
  }

  private static List<Integer> agreed(LocalCluster cluster) {
    return cluster.running().stream()
        .map(id -> Integer.valueOf(cluster.status(id).values().get("format.agreed")))
        .toList();
  }

  private void assertOldVersionIsRefused(LocalCluster cluster) throws Exception {
    cluster.stop("n1");
    reads.put("n1", OLD);
    assertThatThrownBy(() -> cluster.start("n1"))
        .isInstanceOfSatisfying(
            NodeStartException.class,
            refused ->
                assertThat(refused.reason()).isEqualTo(NodeStartException.Reason.NEWER_FORMAT))
        .hasMessageContaining("is of format " + NEXT + ", and this Lockstep")
        .hasMessageContaining("reads up to format " + OLD);
    assertThatThrownBy(cluster::addNode)
        .hasMessageContaining("cannot join: cluster test")
        .hasMessageContaining("is of format " + NEXT);
    startUpgraded(cluster, "n1");
  }

  private static void assertAlike(LocalCluster cluster) throws Exception {
    await()
        .atMost(PATIENCE)
        .until(() ->
            cluster.running().stream().map(id -> cluster.status(id).digest()).distinct().count()
                == 1);
    List<Path> files = new ArrayList<>();
    for (String id : NODES) {
      files.add(cluster.stateFile(id));
      cluster.kill(id);
    }
    for (Path file : files) {
      assertThat(ContentComparison.firstDifference(files.get(0), file)).isEmpty();
    }
  }
}
