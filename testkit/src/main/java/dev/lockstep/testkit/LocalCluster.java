package dev.lockstep.testkit;

import dev.lockstep.protocol.AdminRequest.ChangeMember;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.jraft.JRaftLog;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.NodeStatus;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.membership.KnownCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster inside this JVM, with real sockets. Nodes can be stopped, killed, restarted with their
 * data, and partitioned from the other nodes (clients still reach them). {@link #close} stops all
 * nodes. Not thread-safe.
 */
public final class LocalCluster implements AutoCloseable {
  private final Path directory;
  private final UnaryOperator<NodeConfig> settings;
  private final List<Member> members = new ArrayList<>();
  private final Map<String, LockstepNode> running = new TreeMap<>();
  private final Map<String, UnaryOperator<Command>> tampering = new ConcurrentHashMap<>();
  private final Set<Integer> cutOff = ConcurrentHashMap.newKeySet();

  /** The numeric suffix of the newest node's id, such as 3 for {@code n3}. */
  private int lastNode;

  private LocalCluster(Path directory, UnaryOperator<NodeConfig> settings) {
    this.directory = directory;
    this.settings = settings;
  }

  /** Starts nodes n1, n2, … with default settings; they need a moment to elect a leader. */
  public static LocalCluster start(Path directory, int nodeCount)
      throws IOException, NodeStartException {
    return start(directory, nodeCount, config -> config);
  }

  /** Like {@link #start(Path, int)}, but founds the database in SQLite's kind. */
  public static LocalCluster startInSqliteMode(Path directory, int nodeCount)
      throws IOException, NodeStartException {
    return start(directory, nodeCount, config -> config.withStandardMode(false));
  }

  /**
   * Starts the nodes n1, n2 and so on.
   *
   * @param settings customizes each node's configuration
   */
  public static LocalCluster start(
      Path directory, int nodeCount, UnaryOperator<NodeConfig> settings)
      throws IOException, NodeStartException {
    LocalCluster cluster = new LocalCluster(directory, settings);
    List<Integer> ports = FreePorts.find(2 * nodeCount);
    for (int i = 0; i < nodeCount; i++) {
      cluster.members.add(
          new Member("n" + (i + 1), "127.0.0.1", ports.get(2 * i), ports.get(2 * i + 1)));
    }
    cluster.lastNode = nodeCount;
    try {
      for (Member member : cluster.members) {
        cluster.start(member.id());
      }
      return cluster;
    } catch (NodeStartException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  /** Starts a node that was stopped or killed, with the data it has. */
  public void start(String id) throws NodeStartException {
    NodeConfig stored = KnownCluster.stored(directory.resolve(id));
    start(
        stored != null
            ? stored
            : new NodeConfig("test", id, List.copyOf(members), directory.resolve(id)));
  }

  /**
   * Restarts a stopped or killed node with its data on new ports. The other nodes learn the new
   * address asynchronously.
   */
  public void startElsewhere(String id) throws IOException, NodeStartException {
    List<Integer> ports = FreePorts.find(2);
    Member moved = new Member(id, member(id).host(), ports.get(0), ports.get(1));
    NodeConfig stored = KnownCluster.stored(directory.resolve(id));
    members.set(members.indexOf(member(id)), moved);
    start(
        new NodeConfig(stored.cluster(), id, stored.with(moved), directory.resolve(id))
            .withDatabase(stored.database())
            .withOrigin(stored.origin()));
  }

  /**
   * Starts a new node that joins through a running node, and returns its id. Use {@link
   * #awaitMembers} to wait until it is a voter.
   */
  public String addNode() throws IOException, NodeStartException {
    List<Integer> ports = FreePorts.find(2);
    Member known = member(running.keySet().iterator().next());
    String id = "n" + ++lastNode;
    Member added = new Member(id, "127.0.0.1", ports.get(0), ports.get(1));
    NodeConfig config =
        KnownCluster.join(
            PeerLogin.NOBODY,
            List.of(new InetSocketAddress(known.host(), known.clientPort())),
            added,
            directory.resolve(id),
            false,
            false);
    members.add(added);
    start(config);
    return id;
  }

  /** Removes a node, running or not, from the cluster. Returns once the change is agreed. */
  public void removeNode(String id) throws IOException {
    memberCalls().change(ChangeMember.Change.REMOVE, member(id));
  }

  /**
   * Waits until exactly these nodes are members, at their current addresses, with no change
   * pending.
   */
  public void awaitMembers(Duration timeout, String... ids) {
    memberCalls().await(timeout, Stream.of(ids).map(this::member).toList());
  }

  /**
   * Transfers leadership to a node.
   *
   * @throws IOException if the node lacks log entries, or no leader is known
   */
  void transferLeadership(String id) throws IOException {
    memberCalls().change(ChangeMember.Change.LEAD, member(id));
  }

  /** Returns a membership client that contacts the currently running nodes. */
  MemberCalls memberCalls() {
    return new MemberCalls(running.keySet().stream().map(this::member).toList());
  }

  private void start(NodeConfig plain) throws NodeStartException {
    String id = plain.node();
    Member member = member(id);
    if (running.containsKey(id)) {
      throw new IllegalStateException(id + " is running");
    }
    NodeConfig config = settings.apply(plain);
    running.put(
        id,
        LockstepNode.start(
            config,
            (options, machine) ->
                JRaftLog.open(
                    options,
                    new TamperedMachine(
                        machine, () -> tampering.getOrDefault(id, UnaryOperator.identity())),
                    config
                        .security()
                        .peerAccess((host, port) ->
                            !cutOff.contains(port) && !cutOff.contains(member.raftPort())))));
  }

  /** Stops a node gracefully. If the node is the leader, it transfers leadership first. */
  public void stop(String id) {
    node(id).stop();
    running.remove(id);
  }

  /** Stops a node abruptly, imitating a killed process as closely as one JVM allows. */
  public void kill(String id) {
    node(id).kill();
    running.remove(id);
  }

  /**
   * Makes a node replace its database with a copy from another node, as if its own data had
   * diverged.
   */
  public void rebuild(String id, String reason) {
    node(id).rebuild(reason);
  }

  /**
   * Alters the commands that a node applies from now on, to make it diverge.
   *
   * @param tampering returns the command to apply, or null to skip it (on followers only)
   */
  public void tamper(String id, UnaryOperator<Command> tampering) {
    this.tampering.put(member(id).id(), tampering);
  }

  /** Partitions a node from all other nodes. */
  public void partition(String id) {
    cutOff.add(member(id).raftPort());
  }

  /** Ends a {@link #partition}. */
  public void heal(String id) {
    cutOff.remove(member(id).raftPort());
  }

  /** The ids of the running nodes. */
  public List<String> running() {
    return List.copyOf(running.keySet());
  }

  /** Returns the status of a running node. */
  public NodeStatus status(String id) {
    return node(id).status();
  }

  /** Returns the leader's id. If several nodes claim to lead, the latest term wins. */
  public Optional<String> leader() {
    return running.entrySet().stream()
        .map(entry -> Map.entry(entry.getKey(), entry.getValue().status()))
        .filter(entry -> entry.getValue().role() == LogStatus.Role.LEADER)
        .max((a, b) -> Long.compare(a.getValue().term(), b.getValue().term()))
        .map(Map.Entry::getKey);
  }

  /** Waits for a leader and returns its id. */
  public String awaitLeader(Duration timeout) {
    return Waiting.until("leader", timeout, this::leader);
  }

  /** Returns a JDBC URL that lists all nodes. */
  public String jdbcUrl() {
    return jdbcUrl(members.stream().map(Member::id).toArray(String[]::new));
  }

  /**
   * Returns a JDBC URL that lists only the given nodes. The driver discovers the other nodes after
   * connecting.
   */
  public String jdbcUrl(String... ids) {
    return "jdbc:lockstep://"
        + List.of(ids).stream()
            .map(id -> member(id).host() + ":" + member(id).clientPort())
            .collect(Collectors.joining(","))
        + "/"
        + NodeConfig.DEFAULT_DATABASE;
  }

  /**
   * Returns a node's database directory, which contains the {@code log} and {@code state}
   * subdirectories.
   */
  public Path databaseDirectory(String id) {
    return directory.resolve(member(id).id()).resolve(NodeConfig.DEFAULT_DATABASE);
  }

  /** Returns a node's SQLite file. Read it together with its WAL, after the node has stopped. */
  public Path stateFile(String id) {
    return node(id).databaseFile();
  }

  private Member member(String id) {
    return members.stream()
        .filter(member -> member.id().equals(id))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(id + " is not one of " + members));
  }

  LockstepNode node(String id) {
    LockstepNode node = running.get(member(id).id());
    if (node == null) {
      throw new IllegalStateException(id + " is not running");
    }
    return node;
  }

  /** Stops all nodes that run. */
  @Override
  public void close() {
    cutOff.clear();
    running.values().forEach(LockstepNode::stop);
    running.clear();
  }

  /** Returns a JDBC URL of any database, which lists all nodes. */
  public String jdbcUrlOf(String database) {
    return TestDatabases.urlOf(jdbcUrl(), database);
  }

  /**
   * Creates a database in a cluster without users, and returns its JDBC URL.
   *
   * @param ids the nodes that get it; none to let the cluster choose
   */
  public String createDatabase(String database, String... ids) throws SQLException {
    return TestDatabases.create(jdbcUrl(), database, ids);
  }
}
