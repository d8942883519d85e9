package dev.lockstep.testkit.soak;

import com.google.common.base.Stopwatch;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.testkit.ContentComparison;
import dev.lockstep.testkit.FatalSqlAgent;
import dev.lockstep.testkit.FreePorts;
import dev.lockstep.testkit.ProcessCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Owns a cluster of four processes and injects faults into it, as Jepsen's nemesis does. */
final class Nemesis implements AutoCloseable {
  /** The node that only {@link Fault#KILL_ALL} ends, because a restart would hide its leaks. */
  static final String SURVIVOR = "n1";

  /** Nodes listen at this loopback address, so that the relay can take their advertised ports. */
  private static final String BIND_HOST = "127.0.0.2";

  /** How long databases wait for a node that rejoins with an empty disk. */
  private static final Duration RETURN_TIME_MAX = Duration.ofSeconds(30);

  /** A fault of nodes. {@link #inject} and {@link #heal} say what it does. */
  enum Fault {
    KILL,
    /** Kills a node, which then returns with an empty disk. */
    WIPE,
    RESTART,
    PAUSE,
    CUT,
    CUT_INCOMING,
    CUT_OUTGOING,
    FATAL_ENTRY,
    /** See {@link Recovery}. */
    RECOVER,
    KILL_ALL;

    /** Returns whether the other nodes must take writes while the fault lasts. */
    boolean removesOneNode() {
      return EnumSet.of(KILL, WIPE, RESTART, PAUSE, CUT, RECOVER).contains(this);
    }
  }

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

  private final Relay relay = new Relay();
  private final PeerNetwork network = new PeerNetwork(relay);
  private final ClientNetwork clientNetwork = new ClientNetwork(relay);
  private final Map<String, Integer> raftPorts = new HashMap<>();
  private final List<URI> webPorts = new ArrayList<>();
  private final List<Fault> upcoming = new ArrayList<>();
  private final SoakOptions options;
  private final SoakReport report;
  private final Random random;
  private final ProcessCluster cluster;
  private final ClusterWatch watch;
  private final MovingDatabases databases;

  Nemesis(SoakOptions options, SoakReport report) throws IOException, InterruptedException {
    this.options = options;
    this.report = report;
    random = new Random(options.seed);
    boolean needsAgent = options.faults.isEmpty() || options.faults.contains(Fault.FATAL_ENTRY);
    Map<String, String> environment =
        needsAgent ? FatalSqlAgent.environment(options.directory) : Map.of();
    cluster = ProcessCluster.found(options.directory, 4, environment, this::prepareNode);
    watch = new ClusterWatch(cluster);
    databases = new MovingDatabases(url(), report);
  }

  private List<String> prepareNode(Member member) {
    try {
      int webPort = FreePorts.find(1).get(0);
      network.forward(member.raftPort(), new InetSocketAddress(BIND_HOST, member.raftPort()));
      clientNetwork.forward(
          member.clientPort(), new InetSocketAddress(BIND_HOST, member.clientPort()));
      raftPorts.put(member.id(), member.raftPort());
      webPorts.add(URI.create("http://127.0.0.1:" + webPort));
      List<String> flags = new ArrayList<>(options.nodeOptions);
      flags.add("--bind=" + BIND_HOST);
      flags.add("--node-bind=" + BIND_HOST);
      flags.add("--web-port=" + webPort);
      flags.add("--snapshot-entries=1000");
      return flags;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String url() {
    return cluster.jdbcUrl()
        + "?failoverTimeout=%1$ss&loginTimeout=%1$ss".formatted(Soak.PATIENCE.toSeconds());
  }

  MovingDatabases databases() {
    return databases;
  }

  ClientNetwork clientNetwork() {
    return clientNetwork;
  }

  List<URI> webPorts() {
    return List.copyOf(webPorts);
  }

  ProcessHandle survivor() {
    return cluster.process(SURVIVOR);
  }

  /** Draws each fault except the last round's once before it repeats any. */
  Fault nextFault() {
    if (upcoming.isEmpty()) {
      upcoming.addAll(EnumSet.complementOf(EnumSet.of(Fault.KILL_ALL)));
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
    }
    databases.beginSwap();
    // Lets the fault hit the moves in different phases.
    TimeUnit.MILLISECONDS.sleep(random.nextInt(1_000));
    List<String> ids = cluster.nodes();
    String kind = SoakReport.words(fault);
    if (fault != Fault.KILL_ALL) {
      List<String> candidates = new ArrayList<>(ids);
      if (fault == Fault.KILL || fault == Fault.WIPE || fault == Fault.RESTART) {
        candidates.remove(SURVIVOR);
      }
      Collections.shuffle(candidates, random);
      ids = List.of(choose(victim, candidates));
      kind += ", " + SoakReport.words(victim);
    }
    watch.requireRunningNodes();
    for (String id : ids) {
      inject(fault, id);
    }
    outage.await();
    for (String id : ids) {
      heal(fault, id);
    }
    report.count("Injected", kind);
    return kind + " " + ids;
  }

  /** The wait ends, since one of the moving databases is always on its way off the survivor. */
  private String choose(Victim victim, List<String> candidates) {
    return switch (victim) {
      case ANY_NODE -> candidates.get(0);
      case LEADER_OF_FIRST_DATABASE -> {
        String leader = cluster.awaitLeader(Soak.PATIENCE);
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
    new Recovery(cluster, options.directory, report)
        .run(database, nodes, chosen, application, outage);
    report.count("Injected", "recovery");
    return "recovery of " + database + " [" + chosen + "]";
  }

  /** Restarts the nodes that a fatal entry kills, as a supervisor would, until they void it. */
  private String surviveFatalEntry() throws IOException, InterruptedException {
    CompletableFuture<Void> write =
        CompletableFuture.runAsync(
            databases::writeFatalEntry, task -> new Thread(task, "soak-fatal").start());
    List<String> died = new ArrayList<>();
    while (!write.isDone()) {
      TimeUnit.MILLISECONDS.sleep(200);
      for (String id : cluster.nodes()) {
        if (!id.equals(SURVIVOR) && !cluster.process(id).isAlive()) {
          died.add(id);
          cluster.kill(id);
          cluster.start(id);
        }
      }
    }
    write.join();
    report.count("Injected", "fatal entry");
    return "fatal entry " + died;
  }

  private void inject(Fault fault, String id) throws IOException, InterruptedException {
    int port = raftPorts.get(id);
    switch (fault) {
      case KILL, KILL_ALL -> cluster.kill(id);
      case WIPE -> {
        cluster.kill(id);
        files(id).wipe();
      }
      case RESTART -> cluster.stop(id);
      case FATAL_ENTRY, RECOVER -> throw new IllegalArgumentException(fault + " has its own steps");
      case PAUSE -> cluster.pause(id);
      case CUT -> network.cut((from, to) -> from == port || to == port);
      case CUT_INCOMING -> network.cut((from, to) -> to == port);
      case CUT_OUTGOING -> network.cut((from, to) -> from == port);
    }
  }

  private void heal(Fault fault, String id) throws IOException, InterruptedException {
    switch (fault) {
      case KILL, KILL_ALL, RESTART, FATAL_ENTRY, RECOVER -> cluster.start(id);
      case WIPE -> startEmpty(id);
      case PAUSE -> cluster.resume(id);
      case CUT, CUT_INCOMING, CUT_OUTGOING -> network.heal();
    }
  }

  private void startEmpty(String id) throws IOException {
    Stopwatch absence = Stopwatch.createStarted();
    cluster.start(id);
    watch.awaitFirstDatabase();
    if (absence.elapsed().compareTo(RETURN_TIME_MAX) >= 0) {
      // The machine is so slow that the cluster may rightly have chosen other nodes.
      databases.beginMoves();
    }
  }

  void createDatabases() throws SQLException {
    watch.awaitFirstDatabase();
    databases.create();
    awaitRest();
  }

  /** Waits until all moves have ended, and every copy votes and has caught up. */
  void awaitRest() {
    watch.awaitFirstDatabase();
    databases.awaitPlaces();
    for (String name : MovingDatabases.NAMES) {
      watch.awaitCopies(name, databases.nodesOf(name));
    }
  }

  /** Compares the nodes' files, and searches their logs for a divergence that they repaired. */
  void stopAndCompare() throws IOException, InterruptedException, SQLException {
    awaitRest();
    for (String id : cluster.nodes()) {
      cluster.stop(id);
    }
    for (String name : MovingDatabases.NAMES) {
      List<String> nodes = databases.nodesOf(name);
      for (String id : nodes) {
        ContentComparison.firstDifference(
                files(nodes.get(0)).stateFile(name), files(id).stateFile(name))
            .ifPresent(difference -> report.violation(name + " on " + id, difference));
        report.count("Checked", "database files, row by row");
      }
    }
    for (String id : cluster.nodes()) {
      ContentComparison.firstDifference(cluster.stateFile(SURVIVOR), cluster.stateFile(id))
          .ifPresent(difference -> report.violation("the file of " + id, difference));
      report.count("Checked", "database files, row by row");
      files(id).setAside().forEach(copy -> report.violation(id, "has set aside " + copy));
      for (String line :
          Files.readAllLines(options.directory.resolve(id + ".log"), StandardCharsets.ISO_8859_1)) {
        if (line.contains(" ERROR ")) {
          report.count("Errors other than conflicts", "in " + id + ".log");
        }
        if (line.contains("condemned")
            || line.contains("has diverged")
            || line.contains("OutOfMemoryError")) {
          report.violation(id + ".log", line);
        }
      }
    }
  }

  private NodeFiles files(String id) {
    return new NodeFiles(options.directory.resolve(id));
  }

  @Override
  public void close() throws IOException {
    cluster.close();
    relay.close();
  }
}
