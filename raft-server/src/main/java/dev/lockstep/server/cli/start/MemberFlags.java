package dev.lockstep.server.cli.start;

import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeConfig.Origin;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.membership.KnownCluster;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * The options for a node's identity and how it joins its cluster. After the first start these come
 * from the data directory, and only the node's own address can change.
 */
final class MemberFlags {
  @Option(
      names = "--bootstrap",
      description = "Creates a new cluster with this node. Others can --join it.")
  private boolean bootstrap;

  @Option(
      names = "--join",
      split = ",",
      paramLabel = "HOST:CLIENTPORT",
      description =
          "Joins the cluster of these nodes. One reachable node is enough; a name may resolve to"
              + " several machines.")
  private List<String> join = List.of();

  @Option(
      names = "--members",
      split = ",",
      paramLabel = "ID=HOST:RAFTPORT:CLIENTPORT",
      description =
          "Creates a new cluster of these nodes, separated by commas. Use the same list on each of"
              + " them.")
  private List<String> members = List.of();

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "Name of the cluster. A data directory belongs to one cluster forever.")
  private String cluster;

  @Option(names = "--node", paramLabel = "ID", description = "Name of this node.")
  private String node;

  @Option(
      names = "--address",
      paramLabel = "HOST:RAFTPORT:CLIENTPORT",
      description =
          "Where other nodes and clients reach this node. If it changes, the node tells the others"
              + " that it has moved.")
  private String address;

  @Option(names = "--learner", description = "Joins without a vote.")
  private boolean learner;

  @Option(names = "--await-add", description = "Joins only after 'lockstep member add'.")
  private boolean awaitAdd;

  @Option(
      names = "--database",
      paramLabel = "NAME",
      description =
          "Name of the database. Default: that of the cluster, or "
              + NodeConfig.DEFAULT_DATABASE
              + " for a new one.")
  private String database;

  boolean joins() {
    return !join.isEmpty();
  }

  /**
   * Returns a configuration with the node's identity and members, and defaults for all other
   * settings.
   *
   * @param login the credentials with which this node authenticates to other nodes
   * @throws IllegalArgumentException if an option is missing or invalid; the message names the
   *     option
   * @throws NodeStartException if the data directory cannot be read, or no {@code --join} node
   *     responds
   */
  NodeConfig node(CommandLine commandLine, Path data, PeerLogin login) throws NodeStartException {
    int ways = (bootstrap ? 1 : 0) + (join.isEmpty() ? 0 : 1) + (members.isEmpty() ? 0 : 1);
    if (ways > 1) {
      throw new IllegalArgumentException(
          "only one of --bootstrap, --join and --members is allowed");
    }
    List<Member> listed = members.stream().map(Member::parse).toList();
    List<InetSocketAddress> nodes =
        join.stream().map(text -> Addresses.parse(commandLine, text)).toList();
    NodeConfig stored = KnownCluster.stored(data);
    if (stored != null) {
      return known(stored, listed, nodes, data);
    }
    if (!listed.isEmpty()) {
      return withDatabase(
          new NodeConfig(required("--cluster", cluster), required("--node", node), listed, data));
    }
    if (bootstrap) {
      String name = required("--cluster", cluster);
      Member self = self(required("--node", node));
      return withDatabase(
          new NodeConfig(name, self.id(), List.of(self), data).withOrigin(Origin.founder()));
    }
    if (join.isEmpty()) {
      throw new IllegalArgumentException(
          "a new node needs one of --bootstrap, --join and --members");
    }
    Member self = self(required("--node", node));
    NodeConfig joined = KnownCluster.join(login, nodes, self, data, learner, awaitAdd);
    checkJoined("--cluster", cluster, joined.cluster());
    checkJoined("--database", database, joined.database());
    return joined;
  }

  /**
   * Checks that the name given with {@code --cluster} or {@code --database} matches the cluster
   * being joined. A mismatch suggests a wrong {@code --join} address.
   */
  private static void checkJoined(String option, String given, String found) {
    if (given != null && !given.equals(found)) {
      throw new IllegalArgumentException(
          option + " " + given + " does not fit: the nodes of --join say " + found);
    }
  }

  /** Returns the configuration of a restarted node, with its stored member list. */
  private NodeConfig known(
      NodeConfig stored, List<Member> listed, List<InetSocketAddress> nodes, Path data) {
    String name = cluster == null ? stored.cluster() : cluster;
    String id = node == null ? stored.node() : node;
    Member self =
        address != null
            ? self(id)
            : listed.stream()
                .filter(member -> member.id().equals(id))
                .findFirst()
                .orElseGet(() -> stored.self().named(id));
    // Do not fail here if the node id differs from the stored id. Opening the data directory
    // reports that error.
    List<Member> all = id.equals(stored.node()) ? stored.with(self) : List.of(self);
    return withDatabase(
        new NodeConfig(name, id, all, data)
            .withDatabase(stored.database())
            .withOrigin(stored.origin().withNodes(nodes)));
  }

  private Member self(String id) {
    return Member.parse(id + "=" + required("--address", address));
  }

  private NodeConfig withDatabase(NodeConfig config) {
    return database == null ? config : config.withDatabase(database);
  }

  private static String required(String name, String value) {
    if (value == null) {
      throw new IllegalArgumentException("Missing required option: '" + name + "'");
    }
    return value;
  }
}
