package dev.lockstep.testkit.soak;

import com.google.common.base.Stopwatch;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.testkit.ContentComparison;
import dev.lockstep.testkit.FatalSqlAgent;
import dev.lockstep.testkit.FaultyFsync;
import dev.lockstep.testkit.FreePorts;
import dev.lockstep.testkit.ProcessCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Four processes with their networks, disks and databases, and the checks of their state. */
final class SoakCluster implements AutoCloseable {
  /** The node that only {@link Fault#KILL_ALL} ends, because a restart would hide its leaks. */
  static final String SURVIVOR = "n1";

  static final List<String> NODES = List.of(SURVIVOR, "n2", "n3", "n4");

  static final List<String> DATABASES =
      List.of(ProcessCluster.DATABASE, MovingDatabases.STANDARD, MovingDatabases.SQLITE);

  /** Nodes listen at this loopback address, so that the relay can take their advertised ports. */
  private static final String BIND_HOST = "127.0.0.2";

  /** How long databases wait for a node that rejoins the first database as a new member. */
  private static final Duration RETURN_TIME_MAX = Duration.ofSeconds(30);

  private static final String JAVA_OPTIONS = "JAVA_TOOL_OPTIONS";

  private final Relay relay = new Relay();
  private final PeerNetwork peerNetwork = new PeerNetwork(relay);
  private final ClientNetwork clientNetwork = new ClientNetwork(relay);
  private final Map<String, Integer> raftPorts = new HashMap<>();
  private final List<InetSocketAddress> clientPorts = new ArrayList<>();
  private final List<URI> webPorts = new ArrayList<>();
  private final SoakOptions options;
  private final SoakReport report;
  private final FaultyFsync fsync;
  private final ProcessCluster processes;
  private final ClusterWatch watch;
  private final ProblemWatch problems;
  private final NodeLogs logs;
  private final MovingDatabases databases;

  SoakCluster(SoakOptions options, SoakReport report) throws IOException, InterruptedException {
    this.options = options;
    this.report = report;
    fsync = new FaultyFsync(options.directory);
    Map<String, String> environment = new HashMap<>(agents());
    if (!options.syncFaults().isEmpty()) {
      environment.putAll(fsync.compile());
    }
    processes =
        ProcessCluster.found(options.directory, NODES.size(), environment, this::prepareNode);
    watch = new ClusterWatch(processes);
    problems = new ProblemWatch(clientPorts, watch, report);
    logs = new NodeLogs(options.directory, report);
    databases = new MovingDatabases(url(), report);
  }

  private Map<String, String> agents() throws IOException {
    List<String> agents = new ArrayList<>();
    if (options.includes(Fault.FATAL_ENTRY)) {
      agents.add(FatalSqlAgent.environment(options.directory).get(JAVA_OPTIONS));
    }
    if (options.includes(Fault.DAMAGE_SNAPSHOT)) {
      agents.add(SnapshotDelayAgent.option(options.directory));
    }
    return agents.isEmpty() ? Map.of() : Map.of(JAVA_OPTIONS, String.join(" ", agents));
  }

  private List<String> prepareNode(Member member) {
    try {
      int webPort = FreePorts.find(1).get(0);
      peerNetwork.forward(member.raftPort(), new InetSocketAddress(BIND_HOST, member.raftPort()));
      clientNetwork.forward(
          member.clientPort(), new InetSocketAddress(BIND_HOST, member.clientPort()));
      raftPorts.put(member.id(), member.raftPort());
      clientPorts.add(new InetSocketAddress(member.host(), member.clientPort()));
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
    return processes.jdbcUrl()
        + "?failoverTimeout=%1$ss&loginTimeout=%1$ss".formatted(Soak.PATIENCE.toSeconds());
  }

  ProcessCluster processes() {
    return processes;
  }

  FaultyFsync fsync() {
    return fsync;
  }

  ClusterWatch watch() {
    return watch;
  }

  ProblemWatch problems() {
    return problems;
  }

  NodeLogs logs() {
    return logs;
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

  Path directory() {
    return options.directory;
  }

  NodeFiles files(String id) {
    return new NodeFiles(options.directory.resolve(id));
  }

  /** Withholds the replication traffic to a node, from it, or both. */
  void cut(String id, boolean incoming, boolean outgoing) {
    int port = raftPorts.get(id);
    peerNetwork.cut((from, to) -> (incoming && to == port) || (outgoing && from == port));
  }

  void reconnect() {
    peerNetwork.heal();
  }

  void createDatabases() throws SQLException, IOException {
    watch.awaitFirstDatabase();
    databases.create();
    for (String name : DATABASES) {
      databases.executeIn(name, WritePause.SCHEMA);
    }
    awaitRest();
  }

  /**
   * Waits for a node that returns to the first database as a new member.
   *
   * @param absence runs since the node was started
   */
  void awaitReturn(Stopwatch absence) {
    watch.awaitFirstDatabase();
    if (absence.elapsed().compareTo(RETURN_TIME_MAX) >= 0) {
      // The machine is so slow that the cluster may rightly have chosen other nodes.
      databases.beginMoves();
    }
  }

  /**
   * Waits until all moves have ended, every copy votes and has caught up, and the cluster reports
   * no problem. Then checks the logs.
   */
  void awaitRest() throws IOException {
    watch.awaitFirstDatabase();
    databases.awaitPlaces();
    for (String name : MovingDatabases.NAMES) {
      watch.awaitCopies(name, databases.nodesOf(name));
    }
    problems.awaitHealth();
    logs.check(NODES);
  }

  /** Stops the nodes, and compares their files. */
  void stopAndCompare() throws IOException, InterruptedException, SQLException {
    awaitRest();
    for (String id : NODES) {
      processes.stop(id);
    }
    logs.check(NODES);
    compare(ProcessCluster.DATABASE, NODES);
    for (String name : MovingDatabases.NAMES) {
      compare(name, databases.nodesOf(name));
    }
    for (String id : NODES) {
      files(id).setAside().stream()
          .filter(copy -> !logs.wasEverDamaged(id, copy.note().database()))
          .forEach(copy -> report.violation(id, "has set aside " + copy));
    }
  }

  private void compare(String database, List<String> nodes) throws IOException, SQLException {
    Path first = files(nodes.get(0)).stateFile(database);
    for (String id : nodes) {
      ContentComparison.firstDifference(first, files(id).stateFile(database))
          .ifPresent(difference -> report.violation(database + " on " + id, difference));
      report.count("Checked", "database files, row by row");
    }
  }

  @Override
  public void close() throws IOException {
    processes.close();
    relay.close();
  }
}
