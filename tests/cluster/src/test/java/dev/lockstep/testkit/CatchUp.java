package dev.lockstep.testkit;

import java.time.Duration;
import java.util.List;
import java.util.function.ToLongFunction;
import org.awaitility.Awaitility;

/**
 * Waits until every node has applied the writes acknowledged so far. A commit needs only a
 * majority, so a test must wait before it opens a follower's file.
 */
final class CatchUp {
  private CatchUp() {}

  static void await(LocalCluster cluster, Duration patience) {
    await(cluster.running(), id -> cluster.status(id).appliedIndex(), patience);
  }

  static void await(ProcessCluster cluster, Duration patience) {
    await(
        cluster.nodes(),
        id ->
            Long.parseLong(
                Waiting.until("status of " + id, patience, () -> cluster.status(id))
                    .get("applied.index")),
        patience);
  }

  private static void await(List<String> nodes, ToLongFunction<String> applied, Duration patience) {
    long latest = nodes.stream().mapToLong(applied).max().orElseThrow();
    Awaitility.await()
        .atMost(patience)
        .until(() -> nodes.stream().mapToLong(applied).allMatch(index -> index >= latest));
  }
}
