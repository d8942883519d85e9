package dev.lockstep.testkit.soak;

import com.google.common.base.Stopwatch;
import dev.lockstep.server.health.ProblemKind;
import dev.lockstep.testkit.ProcessCluster;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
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

  private static final int SNAPSHOT_ATTEMPTS_MAX = 5;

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

  /** Aims each fault at a further database and at the first in turn. Returns a description. */
  String injectAndHeal(Fault fault, Nemesis.Outage outage)
      throws IOException, InterruptedException, SQLException {
    boolean first = turns.merge(fault, 1, Integer::sum) % 2 == 0;
    String database = first ? ProcessCluster.DATABASE : anyOf(MovingDatabases.NAMES);
    String node =
        fault == Fault.DAMAGE_SNAPSHOT ? damageSnapshot(database) : damage(fault, database, outage);
    report.count(
        "Injected", SoakReport.words(fault) + (first ? ", first" : ", further") + " database");
    return SoakReport.words(fault) + " of " + database + " [" + node + "]";
  }

  /** Kills a node that keeps the database during the moves, at best its leader, and damages it. */
  private String damage(Fault fault, String database, Nemesis.Outage outage)
      throws IOException, InterruptedException, SQLException {
    boolean first = database.equals(ProcessCluster.DATABASE);
    List<String> candidates = first ? mortalsExcept("") : MovingDatabases.STAYING;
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
      default -> throw new IllegalArgumentException(fault + " has other steps");
    }
    outage.await();

    cluster.cut(node, true, true);
    cluster.clientNetwork().holdStates(true);
    Stopwatch absence = Stopwatch.createStarted();
    processes.start(node);
    cluster.problems().awaitProblem(node, database, DAMAGE, () -> false);
    cluster.clientNetwork().holdStates(false);
    cluster.reconnect();
    if (first) {
      cluster.awaitReturn(absence);
    }
    return node;
  }

  /**
   * Damages the leader's snapshot. Nobody reads a snapshot until a new copy needs it. If that copy
   * gets it from a new leader, or gets a newer one, the fault has missed, and is repeated.
   */
  private String damageSnapshot(String database) throws IOException, InterruptedException {
    for (int attempt = 0; attempt < SNAPSHOT_ATTEMPTS_MAX; attempt++) {
      String leader = cluster.watch().awaitLeader(database);
      if (isSnapshotListed(database, leader)) {
        return leader;
      }
      report.progress("the damaged snapshot was not needed");
      cluster.awaitRest();
    }
    throw new IllegalStateException("no damaged snapshot of " + database + " was ever listed");
  }

  private boolean isSnapshotListed(String database, String leader)
      throws IOException, InterruptedException {
    report.progress("damage snapshot of " + database + " on " + leader);
    long index = cluster.watch().awaitIndex(database, leader, 0);
    Path delay = Files.createFile(SnapshotDelayAgent.signalOf(cluster.directory(), leader));
    try {
      cluster.files(leader).damageSnapshots(database);
    } catch (NoSuchFileException | FileNotFoundException e) {
      // A snapshot that was under way has just replaced the old one.
      Files.delete(delay);
      return false;
    }
    Stopwatch absence = Stopwatch.createStarted();
    String receiver = beginNewCopy(database, leader);
    boolean listed =
        cluster
            .problems()
            .awaitProblem(
                leader,
                database,
                Set.of(ProblemKind.COPY_DAMAGED),
                () -> cluster.watch().hasApplied(database, receiver, index));
    Files.delete(delay);
    if (database.equals(ProcessCluster.DATABASE)) {
      cluster.awaitReturn(absence);
    }
    return listed;
  }

  /** Makes a node fetch the database, and returns it. All have the first, so one is wiped. */
  private String beginNewCopy(String database, String leader)
      throws IOException, InterruptedException {
    if (!database.equals(ProcessCluster.DATABASE)) {
      List<String> before = databases.nodesOf(database);
      databases.beginSwap(random);
      return databases.nodesOf(database).stream()
          .filter(node -> !before.contains(node))
          .findFirst()
          .orElseThrow();
    }
    String node = anyOf(mortalsExcept(leader));
    processes.kill(node);
    cluster.files(node).wipe();
    processes.start(node);
    return node;
  }

  private static List<String> mortalsExcept(String spared) {
    List<String> nodes = new ArrayList<>(SoakCluster.NODES);
    nodes.removeAll(List.of(SoakCluster.SURVIVOR, spared));
    return Collections.unmodifiableList(nodes);
  }

  private String anyOf(List<String> names) {
    return names.get(random.nextInt(names.size()));
  }
}
