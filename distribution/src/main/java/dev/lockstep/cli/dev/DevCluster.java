package dev.lockstep.cli.dev;

import dev.lockstep.server.cli.start.PortProbe;
import dev.lockstep.server.cli.start.SqlModeFlag;
import dev.lockstep.server.disk.TemporaryDirectory;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.Secret;
import dev.lockstep.server.node.membership.KnownCluster;
import dev.lockstep.server.web.WebOptions;
import dev.lockstep.web.WebPort;
import dev.lockstep.web.server.ClusterAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Runs the nodes and the web port of {@code lockstep dev} in this process. The shutdown hook may
 * call {@link #close} while the main thread is still starting the cluster.
 */
final class DevCluster implements AutoCloseable {
  static final int DEFAULT_PORT = 7400;
  static final int RAFT_PORT_OFFSET = 10;
  static final int NODES_MAX = 7;

  private static final String NAME = "dev";
  private static final String HOST = "127.0.0.1";

  /** The actions that close the opened resources, in reverse order of opening. */
  private final Deque<Runnable> cleanup = new ArrayDeque<>();

  private List<String> addresses;
  private DevNodes nodes;
  private WebPort web;

  static List<Member> newMembers(int count, int firstPort) {
    return IntStream.range(0, count)
        .mapToObj(
            i -> new Member("n" + (i + 1), HOST, firstPort + RAFT_PORT_OFFSET + i, firstPort + i))
        .toList();
  }

  /**
   * Returns the cluster members that an earlier run stored in the data directory, or an empty list
   * if the directory is empty or missing.
   *
   * @throws NodeStartException if the directory was not written by {@code lockstep dev}
   */
  static List<Member> storedMembers(Path data) throws NodeStartException {
    String[] content = data.toFile().list();
    if (!Files.exists(data) || (content != null && content.length == 0)) {
      return List.of();
    }
    NodeConfig first = KnownCluster.stored(data.resolve("n1"));
    if (first == null || !first.cluster().equals(NAME) || !first.self().host().equals(HOST)) {
      throw new NodeStartException(
          NodeStartException.Reason.FOREIGN_DATA_DIRECTORY,
          data + " is neither an empty directory nor one of 'lockstep dev'");
    }
    return first.members();
  }

  static String address(Member member) {
    return member.host() + ":" + member.clientPort();
  }

  /**
   * Starts all nodes, and does not wait for a leader.
   *
   * @param data null for a temporary directory
   * @param standardMode whether a new database gets the standard SQL mode
   * @param collation the default of a new database
   */
  synchronized void start(
      List<Member> members,
      Path data,
      boolean standardMode,
      String collation,
      WebOptions webOptions)
      throws NodeStartException, IOException {
    addresses = members.stream().map(DevCluster::address).toList();
    Path directory = data == null ? temporaryDirectory() : data;
    // A shared secret lets the nodes authenticate to each other once CREATE USER makes logins
    // mandatory.
    NodeSecurity security =
        new NodeSecurity(null, new Secret(UUID.randomUUID().toString()), null, false);
    List<NodeConfig> configs =
        members.stream()
            .map(member ->
                new NodeConfig(NAME, member.id(), members, directory.resolve(member.id()))
                    .withSecurity(security)
                    .withStandardMode(standardMode)
                    .withCollation(collation))
            .toList();
    // A node stores its ports in its data directory, so check that all ports are free before any
    // node starts.
    PortProbe.check("web", new InetSocketAddress(HOST, webOptions.port()));
    for (NodeConfig config : configs) {
      PortProbe.check(config);
    }
    nodes = new DevNodes(configs);
    cleanup.push(nodes::close);
    nodes.startAll();
    web = WebPort.openForDevelopment(webOptions, new ClusterAddress(addresses, null), nodes);
    cleanup.push(web::close);
  }

  private Path temporaryDirectory() throws IOException {
    TemporaryDirectory directory = TemporaryDirectory.create("lockstep-dev");
    cleanup.push(directory::close);
    return directory.path();
  }

  String jdbcUrl() {
    return "jdbc:lockstep://" + String.join(",", addresses) + "/" + NodeConfig.DEFAULT_DATABASE;
  }

  /** Returns the database's SQL mode, as far as the nodes have applied the log. Needs no login. */
  SqlModeFlag sqlMode() {
    return nodes.hasStandardMode() ? SqlModeFlag.STANDARD : SqlModeFlag.SQLITE;
  }

  URI console() {
    return web.uri();
  }

  @Override
  public synchronized void close() {
    while (!cleanup.isEmpty()) {
      cleanup.pop().run();
    }
  }
}
