package dev.lockstep.testkit;

import dev.lockstep.protocol.AdminRequest.ChangeMember;
import dev.lockstep.server.node.NodeConfig.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster whose nodes are processes of their own, for tests that kill or pause them. All
 * processes are ended by {@link #close}, and by the end of this JVM. Not safe for use by several
 * threads.
 */
public final class ProcessCluster implements AutoCloseable {
  /** Name of the cluster's first database. */
  public static final String DATABASE = "shop";

  /**
   * The nodes' JVM options. They halve the CPU time of startup, which matters because test nodes
   * run for only seconds.
   */
  private static final List<String> JVM_OPTIONS =
      List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

  private final Path directory;
  private final Map<String, ProcessNode> nodes = new TreeMap<>();
  private final Thread shutdownHook = new Thread(this::killAll, "process-cluster-end");

  private final Map<String, String> environment;
  private final Function<Member, List<String>> nodeOptions;

  /** The numeric suffix of the newest node's id, such as 3 for {@code n3}. */
  private int lastNode;

  private ProcessCluster(
      Path directory, Map<String, String> environment, Function<Member, List<String>> nodeOptions) {
    this.directory = directory;
    this.environment = environment;
    this.nodeOptions = nodeOptions;
  }

  /**
   * Starts nodes n1, n2, …; they need a moment to elect a leader.
   *
   * @param directory for the data and the output of all nodes
   * @param nodeOptions more options of the command line, such as {@code --snapshot-entries}
   */
  public static ProcessCluster start(Path directory, int nodeCount, String... nodeOptions)
      throws IOException {
    return start(directory, nodeCount, Map.of(), nodeOptions);
  }

  /**
   * As {@link #start(Path, int, String...)}, with more variables in the processes' environment.
   *
   * @param environment {@code {node}} in a value stands for the node's id
   */
  public static ProcessCluster start(
      Path directory, int nodeCount, Map<String, String> environment, String... nodeOptions)
      throws IOException {
    List<String> options = List.of(nodeOptions);
    return start(directory, nodeCount, environment, member -> options);
  }

  /**
   * Starts a cluster in which each node can have its own command-line options. See {@link
   * #start(Path, int, Map, String...)} for the other parameters.
   */
  public static ProcessCluster start(
      Path directory,
      int nodeCount,
      Map<String, String> environment,
      Function<Member, List<String>> nodeOptions)
      throws IOException {
    ProcessCluster cluster = new ProcessCluster(directory, environment, nodeOptions);
    List<Member> members = cluster.newMembers(nodeCount);
    String list =
        members.stream().map(m -> m.id() + "=" + addressOf(m)).collect(Collectors.joining(","));
    Runtime.getRuntime().addShutdownHook(cluster.shutdownHook);
    try {
      for (Member member : members) {
        cluster.add(member, "--cluster", "test", "--members", list, "--database", DATABASE);
      }
      return cluster;
    } catch (IOException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  /**
   * Founds a cluster with {@code lockstep found} on n1, and lets the other nodes join. All nodes
   * have only the setting {@code join}, so none founds a cluster if it loses its data. See {@link
   * #start(Path, int, Map, String...)} for the parameters.
   */
  public static ProcessCluster found(
      Path directory,
      int nodeCount,
      Map<String, String> environment,
      Function<Member, List<String>> nodeOptions)
      throws IOException, InterruptedException {
    ProcessCluster cluster = new ProcessCluster(directory, environment, nodeOptions);
    List<Member> members = cluster.newMembers(nodeCount);
    String join =
        members.stream().map(m -> m.host() + ":" + m.clientPort()).collect(Collectors.joining(","));
    Path settings =
        Files.write(
            directory.resolve("founder.properties"),
            List.of(
                "cluster = test",
                "node = n1",
                "data = " + directory.resolve("n1").toAbsolutePath(),
                "address = " + addressOf(members.get(0)),
                "join = " + join,
                "database = " + DATABASE));
    cluster.runCommand("found", "--config", settings.toString());
    Runtime.getRuntime().addShutdownHook(cluster.shutdownHook);
    try {
      for (Member member : members) {
        cluster.add(member, "--join", join, "--address", addressOf(member));
      }
      return cluster;
    } catch (IOException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private List<Member> newMembers(int count) throws IOException {
    List<Integer> ports = FreePorts.find(2 * count);
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      members.add(
          new Member("n" + ++lastNode, "127.0.0.1", ports.get(2 * i), ports.get(2 * i + 1)));
    }
    return members;
  }

  private static String addressOf(Member member) {
    return member.host() + ":" + member.raftPort() + ":" + member.clientPort();
  }

  /**
   * Runs {@code lockstep} with these arguments in a process of its own, until it ends.
   *
   * @throws IOException with the command's output, if its exit code is not 0
   */
  public void runCommand(String... arguments) throws IOException, InterruptedException {
    Path output = directory.resolve(arguments[0] + ".log");
    Process process =
        new ProcessBuilder(ProcessNode.command(JVM_OPTIONS, List.of(arguments)))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      if (process.waitFor() != 0) {
        throw new IOException(List.of(arguments) + " has failed: " + Files.readString(output));
      }
    } finally {
      process.destroyForcibly();
    }
  }

  /**
   * Starts a new node that joins through the node {@code known}, and returns its id. The node
   * becomes a voter asynchronously.
   */
  public String addNode(String known) throws IOException {
    return addNode(known, node(known).member().host());
  }

  /**
   * Starts a new node that joins through the node {@code known}, reaching it under the given host
   * name. Returns the new node's id.
   */
  public String addNode(String known, String host) throws IOException {
    Member added = newMembers(1).get(0);
    add(
        added,
        "--join",
        host + ":" + node(known).member().clientPort(),
        "--address",
        addressOf(added));
    return added.id();
  }

  /** Removes a node, running or not, from the cluster. Returns once the change is agreed. */
  public void removeNode(String id) throws IOException {
    memberCalls().change(ChangeMember.Change.REMOVE, node(id).member());
  }

  /**
   * Waits until exactly these nodes are members, at their current addresses, with no change
   * pending.
   */
  public void awaitMembers(Duration timeout, String... ids) {
    memberCalls().await(timeout, Stream.of(ids).map(id -> node(id).member()).toList());
  }

  private MemberCalls memberCalls() {
    return new MemberCalls(nodes.values().stream().map(ProcessNode::member).toList());
  }

  private void add(Member member, String... origin) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "start",
                "--node",
                member.id(),
                "--data",
                directory.resolve(member.id()).toString()));
    command.addAll(List.of(origin));
    command.addAll(nodeOptions.apply(member));
    ProcessNode node =
        new ProcessNode(
            member,
            directory.resolve(member.id() + ".log"),
            environment,
            ProcessNode.command(JVM_OPTIONS, command));
    nodes.put(member.id(), node);
    node.start();
  }

  /** The nodes' ids. */
  public List<String> nodes() {
    return List.copyOf(nodes.keySet());
  }

  public String jdbcUrl() {
    return "jdbc:lockstep://"
        + nodes.values().stream()
            .map(node -> node.member().host() + ":" + node.member().clientPort())
            .collect(Collectors.joining(","))
        + "/"
        + DATABASE;
  }

  /** Returns a node's status values by name, or empty if the node does not respond. */
  public Optional<Map<String, String>> status(String id) {
    Member member = node(id).member();
    try {
      return Optional.of(NodeStatusClient.ask(member.host(), member.clientPort(), DATABASE));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the leader's id. If several nodes claim to lead, the latest term wins. */
  public Optional<String> leader() {
    String leader = null;
    long latest = -1;
    for (String id : nodes.keySet()) {
      Map<String, String> status = status(id).orElse(Map.of());
      long term = Long.parseLong(status.getOrDefault("term", "-1"));
      if ("LEADER".equals(status.get("role")) && term > latest) {
        leader = id;
        latest = term;
      }
    }
    return Optional.ofNullable(leader);
  }

  /** Waits for a leader and returns its id. */
  public String awaitLeader(Duration timeout) {
    return Waiting.until("leader", timeout, this::leader);
  }

  /** Returns a node's latest process, which may have ended. */
  public ProcessHandle process(String id) {
    return node(id).process().toHandle();
  }

  /** Kills a node with SIGKILL. */
  public void kill(String id) throws InterruptedException {
    node(id).kill();
  }

  /** Stops a node with SIGTERM and waits for it to exit. */
  public void stop(String id) throws InterruptedException {
    node(id).stop();
  }

  /** Starts a node that was killed or stopped, with the data it has. */
  public void start(String id) throws IOException {
    node(id).start();
  }

  /** Pauses a node with SIGSTOP. Its connections stay open. */
  public void pause(String id) throws IOException, InterruptedException {
    node(id).signal("STOP");
  }

  /** Resumes a paused node with SIGCONT. */
  public void resume(String id) throws IOException, InterruptedException {
    node(id).signal("CONT");
  }

  /** Returns a node's SQLite file. Read it together with its WAL, after the node has stopped. */
  public Path stateFile(String id) throws IOException {
    try (var generations = Files.list(directory.resolve(id).resolve(DATABASE).resolve("state"))) {
      return generations
          .filter(path -> path.getFileName().toString().matches("\\d+"))
          .max((a, b) -> Long.compare(generation(a), generation(b)))
          .orElseThrow(() -> new IOException(id + " has no state"))
          .resolve("data.db");
    }
  }

  private static long generation(Path path) {
    return Long.parseLong(path.getFileName().toString());
  }

  private ProcessNode node(String id) {
    ProcessNode node = nodes.get(id);
    if (node == null) {
      throw new IllegalArgumentException(id + " is not one of " + nodes.keySet());
    }
    return node;
  }

  /** Kills all nodes. */
  @Override
  public void close() {
    killAll();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException e) {
      // The hook cannot be removed because the JVM is already shutting down.
    }
  }

  private void killAll() {
    for (ProcessNode node : nodes.values()) {
      try {
        node.kill();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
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
