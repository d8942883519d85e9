package dev.lockstep.testkit.soak;

import static dev.lockstep.testkit.soak.SoakCluster.SURVIVOR;

import com.google.common.base.Stopwatch;
import dev.lockstep.server.health.ProblemKind;
import dev.lockstep.testkit.FaultyFsync;
import dev.lockstep.testkit.ProcessCluster;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Injects faults into the cluster, as Jepsen's nemesis does. */
final class Nemesis {
  /** The node that a fault is aimed at. */
  enum Victim {
    /** Any other node if the survivor leads, and the fault would end it. */
    LEADER_OF_FIRST_DATABASE,
    LEADER_OF_MOVING_DATABASE,
    ANY_NODE
  }

  /** Returns when a fault has lasted long enough. */
  interface Outage {
    void await() throws InterruptedException;
  }

  private final List<Fault> upcoming = new ArrayList<>();
  private final SoakCluster cluster;
  private final ProcessCluster processes;
  private final MovingDatabases databases;
  private final NodeDisks disks;
  private final SoakReport report;
  private final Random random;
  private final CopyFaults copyFaults;
  private final VolumeFaults volumeFaults;

  Nemesis(SoakCluster cluster, NodeDisks disks, SoakReport report, Random random) {
    this.cluster = cluster;
    this.processes = cluster.processes();
    this.databases = cluster.databases();
    this.disks = disks;
    this.report = report;
    this.random = random;
    this.copyFaults = new CopyFaults(cluster, report, random);
    this.volumeFaults = new VolumeFaults(cluster, copyFaults, report, random);
  }

  /** Draws each fault except the last round's once before it repeats any. */
  Fault nextFault(List<Fault> without) {
    if (upcoming.isEmpty()) {
      upcoming.addAll(EnumSet.complementOf(EnumSet.of(Fault.KILL_ALL)));
      upcoming.removeAll(without);
      Collections.shuffle(upcoming, random);
    }
    return upcoming.remove(0);
  }

  Victim nextVictim() {
    return Victim.values()[random.nextInt(Victim.values().length)];
  }

  /** Injects a fault while databases move, undoes it after the outage, and describes it. */
  String injectAndHeal(Fault fault, Victim victim, SoakApplication application, Outage outage)
      throws IOException, InterruptedException, SQLException {
    if (fault == Fault.FATAL_ENTRY) {
      return surviveFatalEntry();
    } else if (fault == Fault.RECOVER) {
      return recover(victim, application, outage);
    } else if (fault.damagesCopy()) {
      return copyFaults.injectAndHeal(fault, outage);
    }
    if (fault != Fault.RETURN_VOLUME_EARLY) {
      // RETURN_VOLUME_EARLY needs a copy of the database that the survivor lacks, so it allows no
      // move.
      databases.beginSwap(random);
    }
    List<String> ids = processes.nodes();
    String kind = SoakReport.words(fault);
    if (fault != Fault.KILL_ALL) {
      List<String> candidates = new ArrayList<>(ids);
      if (fault.endsProcess()) {
        candidates.remove(SURVIVOR);
      }
      Collections.shuffle(candidates, random);
      ids = List.of(choose(victim, candidates));
      kind += ", " + SoakReport.words(victim);
    }
    cluster.watch().requireRunningNodes();
    report.progress(kind + " " + ids);
    if (fault.returnsVolume()) {
      volumeFaults.injectAndHeal(fault, ids.get(0), outage);
    } else {
      for (String id : ids) {
        inject(fault, id);
      }
      outage.await();
      for (String id : ids) {
        heal(fault, id);
      }
    }
    report.count("Injected", kind);
    return kind + " " + ids;
  }

  /** The wait ends, since one of the moving databases is always on its way off the survivor. */
  private String choose(Victim victim, List<String> candidates) {
    return switch (victim) {
      case ANY_NODE -> candidates.get(0);
      case LEADER_OF_FIRST_DATABASE -> {
        String leader = processes.awaitLeader(Soak.PATIENCE);
        yield candidates.contains(leader) ? leader : candidates.get(0);
      }
      case LEADER_OF_MOVING_DATABASE ->
          Soak.awaitValue(
              "a leader of a moving database",
              () -> candidates.stream().filter(databases.leaders()::contains).findFirst());
    };
  }

  private String recover(Victim victim, SoakApplication application, Outage outage)
      throws IOException, InterruptedException, SQLException {
    String database = databases.offSurvivor();
    List<String> nodes = new ArrayList<>(databases.nodesOf(database));
    Collections.shuffle(nodes, random);
    String chosen = choose(victim, nodes);
    report.progress("recovery of " + database + " on " + chosen);
    new Recovery(processes, cluster.directory(), report)
        .run(database, nodes, chosen, application, outage);
    report.count("Injected", "recovery");
    return "recovery of " + database + " [" + chosen + "]";
  }

  /** Restarts the nodes that a fatal entry kills, as a supervisor would, until they void it. */
  private String surviveFatalEntry() throws IOException, InterruptedException {
    report.progress("fatal entry");
    CompletableFuture<Void> write =
        CompletableFuture.runAsync(
            databases::writeFatalEntry, task -> new Thread(task, "soak-fatal").start());
    List<String> died = new ArrayList<>();
    while (!write.isDone()) {
      TimeUnit.MILLISECONDS.sleep(200);
      for (String id : processes.nodes()) {
        if (!id.equals(SURVIVOR) && !processes.process(id).isAlive()) {
          died.add(id);
          processes.kill(id);
          processes.start(id);
        }
      }
    }
    write.join();
    report.count("Injected", "fatal entry");
    return "fatal entry " + died;
  }

  private void inject(Fault fault, String id)
      throws IOException, InterruptedException, SQLException {
    switch (fault) {
      case KILL, KILL_ALL -> processes.kill(id);
      case WIPE -> {
        processes.kill(id);
        cluster.files(id).wipe();
      }
      case FULL_DISK -> fillDisk(id);
      case HUNG_DISK -> hangDisk(id);
      case IO_ERROR -> {
        failSyncs(id, FaultyFsync.Mode.FAIL);
        cluster.problems().awaitProblem(id, "", Set.of(ProblemKind.DISK_FAILING));
      }
      case LOG_IO_ERROR -> failSyncs(id, FaultyFsync.Mode.FAIL_IN_LOG);
      case RESTART -> processes.stop(id);
      case PAUSE -> processes.pause(id);
      case CUT -> cluster.cut(id, true, true);
      case CUT_INCOMING -> cluster.cut(id, true, false);
      case CUT_OUTGOING -> cluster.cut(id, false, true);
      default -> throw new IllegalArgumentException(fault + " has its own steps");
    }
  }

  /** Also takes the room that the node frees, until the problem is listed. */
  private void fillDisk(String id) throws IOException {
    Soak.await(
        "the full disk of " + id + " in the list of problems",
        () -> {
          cluster.watch().requireRunningNodes();
          disks.fill(id);
          return cluster.problems().isListed(id, "", Set.of(ProblemKind.DISK_FULL));
        });
    disks.fill(id);
  }

  /** Also measures the pause of writes in each database that the node leads. */
  private void hangDisk(String id) throws IOException, SQLException {
    List<WritePause> pauses = new ArrayList<>();
    try {
      for (String database : databases.ledBy(id)) {
        pauses.add(new WritePause(database, databases.url(database), report));
      }
      cluster.fsync().begin(id, FaultyFsync.Mode.HANG);
      List<CompletableFuture<Void>> writes = pauses.stream().map(WritePause::measure).toList();
      cluster.problems().awaitProblem(id, "", Set.of(ProblemKind.DISK_FAILING));
      Soak.await(
          "writes beside the hung disk of " + id,
          () -> writes.stream().allMatch(CompletableFuture::isDone));
    } finally {
      for (WritePause pause : pauses) {
        pause.close();
      }
    }
  }

  private void failSyncs(String id, FaultyFsync.Mode mode) throws IOException {
    cluster.fsync().begin(id, mode);
    cluster
        .problems()
        .awaitProblem(
            id,
            ProcessCluster.DATABASE,
            Set.of(ProblemKind.COPY_OUT_OF_SERVICE, ProblemKind.COPY_CLOSED));
  }

  private void heal(Fault fault, String id) throws IOException, InterruptedException {
    switch (fault) {
      case KILL, KILL_ALL, RESTART -> processes.start(id);
      case WIPE -> {
        Stopwatch absence = Stopwatch.createStarted();
        processes.start(id);
        cluster.awaitReturn(absence);
      }
      case FULL_DISK -> disks.free(id);
      case HUNG_DISK, IO_ERROR, LOG_IO_ERROR -> cluster.fsync().end(id);
      case PAUSE -> processes.resume(id);
      case CUT, CUT_INCOMING, CUT_OUTGOING -> cluster.reconnect();
      default -> throw new IllegalArgumentException(fault + " has its own steps");
    }
  }
}
