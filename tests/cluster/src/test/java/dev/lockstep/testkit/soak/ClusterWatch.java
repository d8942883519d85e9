package dev.lockstep.testkit.soak;

import dev.lockstep.server.placement.CopyReport;
import dev.lockstep.server.placement.NodeReport;
import dev.lockstep.testkit.ProcessCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Waits for states of the cluster. A node that does not answer is asked again, never skipped. */
final class ClusterWatch {
  private final ProcessCluster cluster;

  ClusterWatch(ProcessCluster cluster) {
    this.cluster = cluster;
  }

  /** Waits until all nodes vote in the first database, and have caught up with it. */
  void awaitFirstDatabase() {
    // A node with an empty disk opens the database only after its former self has been removed.
    cluster.nodes().forEach(id -> awaitIndex(ProcessCluster.DATABASE, id, 0));
    cluster.awaitMembers(Soak.PATIENCE, cluster.nodes().toArray(String[]::new));
    awaitCatchingUp(ProcessCluster.DATABASE, cluster.nodes());
  }

  /** Waits until only these nodes have an additional database, vote in it, and have caught up. */
  void awaitCopies(String database, List<String> nodes) {
    Soak.await("the copies of " + database + " on " + nodes, () -> isOn(database, nodes));
    awaitCatchingUp(database, nodes);
  }

  private boolean isOn(String database, List<String> nodes) {
    requireRunningNodes();
    Map<String, CopyReport> copies = new HashMap<>();
    Map<String, String> incarnations = new HashMap<>();
    for (String id : cluster.nodes()) {
      Optional<Map<String, String>> status = cluster.status(id);
      if (status.isEmpty()) {
        return false;
      }
      copyIn(status.get(), database).ifPresent(copy -> copies.put(id, copy));
    }
    copies.forEach((id, copy) -> incarnations.put(id, copy.incarnation()));
    return copies.keySet().equals(Set.copyOf(nodes))
        && copies.values().stream()
            .anyMatch(leader ->
                leader.is(CopyReport.Flag.SETTLED)
                    && leader.group().members().equals(incarnations)
                    && leader.group().voters().containsAll(nodes));
  }

  /** Waits until each of the nodes has applied what any of them has applied now. */
  void awaitCatchingUp(String database, List<String> nodes) {
    long goal = nodes.stream().mapToLong(id -> awaitIndex(database, id, 0)).max().orElseThrow();
    nodes.forEach(id -> awaitIndex(database, id, goal));
  }

  /** Waits for a node that leads the database. */
  String awaitLeader(String database) {
    return database.equals(ProcessCluster.DATABASE)
        ? cluster.awaitLeader(Soak.PATIENCE)
        : Soak.awaitValue(
            "a leader of " + database,
            () -> cluster.nodes().stream().filter(id -> leads(id, database)).findFirst());
  }

  private boolean leads(String id, String database) {
    return cluster
        .status(id)
        .flatMap(status -> copyIn(status, database))
        .filter(copy -> copy.is(CopyReport.Flag.SETTLED))
        .isPresent();
  }

  private long awaitIndex(String database, String id, long goal) {
    return Soak.awaitValue(
        "index " + goal + " of " + database + " on " + id,
        () -> {
          requireRunningNodes();
          return cluster
              .status(id)
              .flatMap(status -> appliedIndex(status, database))
              .filter(index -> index >= goal);
        });
  }

  private static Optional<Long> appliedIndex(Map<String, String> status, String database) {
    return database.equals(ProcessCluster.DATABASE)
        ? Optional.ofNullable(status.get("applied.index")).map(Long::parseLong)
        : copyIn(status, database).map(CopyReport::appliedIndex);
  }

  private static Optional<CopyReport> copyIn(Map<String, String> status, String database) {
    return NodeReport.ofStatus(status).copies().values().stream()
        .filter(copy -> copy.name().equals(database))
        .findFirst();
  }

  void requireRunningNodes() {
    for (String id : cluster.nodes()) {
      if (!cluster.process(id).isAlive()) {
        throw new IllegalStateException(id + " has ended by itself; see " + id + ".log");
      }
    }
  }
}
