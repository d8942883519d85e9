package dev.lockstep.testkit.soak;

import com.google.common.base.Stopwatch;
import dev.lockstep.server.health.ProblemKind;
import dev.lockstep.testkit.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Damages one copy of a database, and leaves the repair to the cluster. A repair can be quicker
 * than a look at the list of problems, so it is held up until the list names the copy.
 */
final class CopyFaults {
  private static final Set<ProblemKind> DAMAGE =
      Set.of(ProblemKind.COPY_DAMAGED, ProblemKind.COPY_REPAIRING, ProblemKind.COPY_MISSING);

  private static final List<String> MORTALS =
      SoakCluster.NODES.stream().filter(node -> !node.equals(SoakCluster.SURVIVOR)).toList();

  private final Map<Fault, Integer> turns = new EnumMap<>(Fault.class);
  private final SoakCluster cluster;
  private final ProcessCluster processes;
  private final MovingDatabases databases;
  private final SoakReport report;
  private final Random random;

  CopyFaults(SoakCluster cluster, SoakReport report, Random random) {
    this.cluster = cluster;
    this.processes = cluster.processes();
    this.databases = cluster.databases();
    this.report = report;
    this.random = random;
  }

  /** Aims each fault at an additional database and at the first in turn. Returns a description. */
  String injectAndHeal(Fault fault, Nemesis.Outage outage)
      throws IOException, InterruptedException, SQLException {
    boolean first = turns.merge(fault, 1, Integer::sum) % 2 == 0;
    String database = first ? ProcessCluster.DATABASE : anyOf(MovingDatabases.NAMES);
    String node = damage(fault, database, outage);
    report.count(
        "Injected", SoakReport.words(fault) + (first ? ", first" : ", further") + " database");
    return SoakReport.words(fault) + " of " + database + " [" + node + "]";
  }

  /** Kills a node that keeps the database during the moves, at best its leader, and damages it. */
  private String damage(Fault fault, String database, Nemesis.Outage outage)
      throws IOException, InterruptedException, SQLException {
    boolean first = database.equals(ProcessCluster.DATABASE);
    List<String> candidates = first ? MORTALS : MovingDatabases.STAYING;
    String leader = cluster.watch().awaitLeader(database);
    String node = candidates.contains(leader) ? leader : anyOf(candidates);
    databases.beginSwap(random);
    report.progress(SoakReport.words(fault) + " of " + database + " on " + node);
    cluster.watch().requireRunningNodes();
    processes.kill(node);
    cluster.logs().expectDamage(node, database);
    switch (fault) {
      case DELETE_FOLDER -> cluster.files(node).deleteFolder(database);
      case DAMAGE_LOG -> cluster.files(node).damageLog(database);
      case DAMAGE_STATE -> cluster.files(node).damageState(database);
      case DAMAGE_SNAPSHOT -> cluster.files(node).damageSnapshots(database);
      default -> throw new IllegalArgumentException(fault + " has other steps");
    }
    outage.await();
    startAndAwaitRepair(node, database);
    return node;
  }

  /** Starts a node, and lets it repair a copy once the list of problems has named that. */
  void startAndAwaitRepair(String node, String database) throws IOException {
    holdRepair(node, true);
    Stopwatch absence = Stopwatch.createStarted();
    processes.start(node);
    cluster.problems().awaitProblem(node, database, DAMAGE);
    holdRepair(node, false);
    if (database.equals(ProcessCluster.DATABASE)) {
      cluster.awaitReturn(absence);
    }
  }

  /** Holds or releases everything by which a node completes a repair. */
  private void holdRepair(String node, boolean hold) throws IOException {
    cluster.cut(node, hold, hold);
    cluster.clientNetwork().holdStates(hold);
    Path delay = SnapshotDelayAgent.signalOf(cluster.directory(), node);
    if (hold) {
      Files.createFile(delay);
    } else {
      Files.delete(delay);
    }
  }

  private String anyOf(List<String> names) {
    return names.get(random.nextInt(names.size()));
  }
}
