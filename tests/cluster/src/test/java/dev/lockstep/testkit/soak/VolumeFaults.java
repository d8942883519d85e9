package dev.lockstep.testkit.soak;

import com.google.common.base.Stopwatch;
import dev.lockstep.server.health.ProblemKind;
import dev.lockstep.server.state.SetAside;
import dev.lockstep.testkit.ProcessCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Lets a node join again without its volume, and later boots it with that volume. The volume lacks
 * what the node has acknowledged in between, so it must neither vote nor serve.
 */
final class VolumeFaults {
  private final SoakCluster cluster;
  private final ProcessCluster processes;
  private final MovingDatabases databases;
  private final CopyFaults copyFaults;
  private final SoakReport report;
  private final Random random;

  VolumeFaults(SoakCluster cluster, CopyFaults copyFaults, SoakReport report, Random random) {
    this.cluster = cluster;
    this.processes = cluster.processes();
    this.databases = cluster.databases();
    this.copyFaults = copyFaults;
    this.report = report;
    this.random = random;
  }

  /** The node must not be the survivor. Returns when the cluster has healed. */
  void injectAndHeal(Fault fault, String node, Nemesis.Outage outage)
      throws IOException, InterruptedException {
    NodeFiles volume = new NodeFiles(cluster.directory().resolve(node + ".volume"));
    processes.kill(node);
    cluster.files(node).moveTo(volume);
    Stopwatch absence = Stopwatch.createStarted();
    processes.start(node);
    cluster.awaitReturn(absence);
    cluster.awaitRest();
    report.progress(node + " has joined without its volume");

    cluster.logs().expectFormerMember(node);
    if (fault == Fault.RETURN_VOLUME) {
      returnToHealthyCluster(node, volume, outage);
    } else {
      returnToStalePeer(node, volume, outage);
    }
    cluster.awaitRest();
    for (SetAside.Copy copy : cluster.files(node).setAside()) {
      if (copy.note().retention() != SetAside.Retention.EXPENDABLE) {
        report.violation(node, "has lost no write, but asks an operator to look at " + copy);
      }
    }
  }

  private void returnToHealthyCluster(String node, NodeFiles volume, Nemesis.Outage outage)
      throws IOException, InterruptedException {
    outage.await();
    processes.kill(node);
    volume.moveTo(cluster.files(node));
    copyFaults.startAndAwaitRepair(node, ProcessCluster.DATABASE);
  }

  /**
   * Makes the volume and a stale peer look like a majority of the database that the survivor lacks.
   * The only node with its latest writes starts last. If the two elect a leader, those are lost.
   */
  private void returnToStalePeer(String node, NodeFiles volume, Nemesis.Outage outage)
      throws IOException, InterruptedException {
    String database = databases.offSurvivor();
    List<String> peers = new ArrayList<>(databases.nodesOf(database));
    peers.remove(node);
    Collections.shuffle(peers, random);
    String stale = peers.get(0);
    String latest = peers.get(1);

    processes.stop(stale);
    outage.await();
    processes.kill(node);
    processes.kill(latest);
    volume.moveTo(cluster.files(node));

    // No member of the database can tell the node of its successor before it opens the old log.
    processes.start(node);
    Soak.await("an answer of " + node, () -> processes.status(node).isPresent());
    processes.start(stale);
    report.progress("the volume of %s meets %s, while %s is down".formatted(node, stale, latest));
    for (String name : List.of(ProcessCluster.DATABASE, database)) {
      Soak.await(
          "the former copy of " + name + " on " + node + " in the list of problems",
          () -> cluster.problems().isListed(node, name, Set.of(ProblemKind.COPY_DAMAGED)));
    }
    Stopwatch absence = Stopwatch.createStarted();
    processes.start(latest);
    cluster.awaitReturn(absence);
  }
}
