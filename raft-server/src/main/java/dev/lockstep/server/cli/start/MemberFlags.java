package dev.lockstep.server.cli.start;

import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeConfig.Origin;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.directory.AsideDirectory;
import dev.lockstep.server.node.directory.ClaimMark;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.FoundingRequest;
import dev.lockstep.server.node.membership.Admission;
import dev.lockstep.server.node.membership.Founding;
import dev.lockstep.server.node.membership.KnownCluster;
import dev.lockstep.server.node.membership.Waiting;
import dev.lockstep.server.node.membership.WaitingPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * The options for a node's identity and how it joins its cluster. After the first start these come
 * from the data directory, and only the node's own address can change.
 */
final class MemberFlags {
  @Option(
      names = "--bootstrap",
      description =
          "Creates a new cluster with this node whenever its data directory is empty. Others can"
              + " --join it. 'lockstep found' does it only once.")
  private boolean bootstrap;

  @Option(
      names = "--join",
      split = ",",
      paramLabel = "HOST:CLIENTPORT",
      description =
          "Joins the cluster of these nodes, also after the loss of this node's disk, and waits"
              + " until it can. One reachable node is enough; a name may resolve to several"
              + " machines.")
  private List<String> join = List.of();

  @Option(
      names = "--members",
      split = ",",
      paramLabel = "ID=HOST:RAFTPORT:CLIENTPORT",
      description =
          "Creates a new cluster of these nodes, separated by commas, unless one of them answers"
              + " with an existing cluster. Use the same list on each of them.")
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

  /**
   * Returns a configuration with the node's identity and members, and defaults for all other
   * settings. A node without data waits here until its cluster admits it.
   *
   * @param bind the host at which clients are accepted; empty for that of the node's address
   * @throws IllegalArgumentException if an option is missing or invalid; the message names the
   *     option
   * @throws NodeStartException if the data directory cannot be read, or the cluster refuses the
   *     node
   */
  NodeConfig node(CommandLine commandLine, Path data, NodeSecurity security, String bind)
      throws NodeStartException {
    PeerLogin login = security.login();
    int ways = (bootstrap ? 1 : 0) + (join.isEmpty() ? 0 : 1) + (members.isEmpty() ? 0 : 1);
    if (ways > 1) {
      throw new IllegalArgumentException(
          "only one of --bootstrap, --join and --members is allowed");
    }
    List<Member> listed = members.stream().map(Member::parse).toList();
    List<InetSocketAddress> nodes = joinAddresses(commandLine);
    NodeConfig stored = KnownCluster.stored(data);
    boolean isClaimed = new ClaimMark(data).exists();
    if (stored != null) {
      dropFoundingRequest(data);
      NodeConfig known = known(stored, listed, nodes, data);
      return isClaimed && !stored.origin().joins() ? returned(ownerOf(known), data, login) : known;
    }
    if (isClaimed) {
      // An earlier start has ended while it set the data aside.
      String id = required("--node", node);
      return returned(selfAmong(listed, id).orElseGet(() -> self(id)), data, login);
    }
    if (!listed.isEmpty()) {
      NodeConfig founder =
          withDatabase(
              new NodeConfig(
                  required("--cluster", cluster), required("--node", node), listed, data));
      Admission admission = new Admission(login, othersOf(founder), founder.self(), learner, false);
      return admission.findsFounded(cluster)
          ? admitted(commandLine, admission, founder.self(), data, security, bind)
          : founder;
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
    return admitted(
        commandLine,
        new Admission(login, nodes, self, learner, awaitAdd),
        self,
        data,
        security,
        bind);
  }

  private List<InetSocketAddress> joinAddresses(CommandLine commandLine) {
    return join.stream().map(text -> Addresses.parse(commandLine, text)).toList();
  }

  private static List<InetSocketAddress> othersOf(NodeConfig config) {
    return config.members().stream()
        .filter(member -> !member.id().equals(config.node()))
        .map(member -> InetSocketAddress.createUnresolved(member.host(), member.clientPort()))
        .toList();
  }

  /** Waits until the node may join, or until a founding or a restore has given it data. */
  private NodeConfig admitted(
      CommandLine commandLine,
      Admission admission,
      Member self,
      Path data,
      NodeSecurity security,
      String bind)
      throws NodeStartException {
    // The cluster must not remove a member for a node that then cannot start.
    DataDirectory.checkUsable(data);
    InetSocketAddress listener =
        new InetSocketAddress(bind.isEmpty() ? self.host() : bind, self.clientPort());
    PortProbe.check("client", listener);
    try (WaitingPort port = new WaitingPort(listener, security, cluster, self.id())) {
      List<InetSocketAddress> others =
          Stream.of(join, new FoundingRequest(data).read().orElse(List.of()))
              .flatMap(List::stream)
              .filter(text -> !text.equals(Addresses.text(self.host(), self.clientPort())))
              .map(text -> Addresses.parse(commandLine, text))
              .toList();
      Waiting waiting =
          new Waiting(port, security.login(), cluster, newDatabase(), self, others, data);
      Optional<NodeConfig> joining = admission.await(data, this::checkJoined, waiting);
      if (joining.isPresent()) {
        return joining.get();
      }
    } catch (IOException e) {
      throw new NodeStartException(
          NodeStartException.Reason.FAILED, self.id() + " cannot wait for its cluster: " + e, e);
    }
    dropFoundingRequest(data);
    return known(
        KnownCluster.stored(data),
        members.stream().map(Member::parse).toList(),
        joinAddresses(commandLine),
        data);
  }

  private static void dropFoundingRequest(Path data) throws NodeStartException {
    try {
      new FoundingRequest(data).drop();
    } catch (IOException e) {
      throw new NodeStartException(
          NodeStartException.Reason.FAILED, "data directory " + data + " cannot be used: " + e, e);
    }
  }

  private String newDatabase() {
    return database == null ? NodeConfig.DEFAULT_DATABASE : database;
  }

  /**
   * Sets aside a cluster that the node has founded by mistake, and joins the one that claims it.
   */
  private NodeConfig returned(Member self, Path data, PeerLogin login) throws NodeStartException {
    try {
      ClaimMark.Claim claim = new ClaimMark(data).read().orElseThrow();
      NodeConfig joining =
          new Admission(login, claim.nodes(), self, false, false)
              .await(data, this::checkJoined, Admission.Alternative.NONE)
              .orElseThrow();
      new AsideDirectory(data, new FileOperations())
          .takeAll("node " + self.id() + " had founded a second cluster");
      return joining;
    } catch (IOException e) {
      throw new NodeStartException(
          NodeStartException.Reason.FAILED, "the data in " + data + " was not set aside: " + e, e);
    }
  }

  /** Returns the configured node, provided that the directory is its own, and not in use. */
  private static Member ownerOf(NodeConfig known) throws NodeStartException {
    try {
      DataDirectory.open(known).close();
      return known.self();
    } catch (IOException e) {
      throw new NodeStartException(NodeStartException.Reason.FAILED, e.toString(), e);
    }
  }

  /**
   * Founds a cluster of which this node is the only member, unless a node of {@code --join} has
   * one.
   *
   * @return a sentence that says what was done
   */
  String found(CommandLine commandLine, Path data, PeerLogin login) throws NodeStartException {
    if (join.isEmpty() || bootstrap || !members.isEmpty()) {
      throw new IllegalArgumentException(
          "'found' is for a node with --join; --bootstrap and --members found a cluster at its"
              + " start");
    }
    Member self = self(required("--node", node));
    String name = required("--cluster", cluster);
    List<AdminResponse.Members> existing =
        new Admission(login, joinAddresses(commandLine), self, false, false).probe();
    if (!existing.isEmpty()) {
      throw new NodeStartException(
          NodeStartException.Reason.FAILED,
          "the nodes of --join have the cluster "
              + existing.get(0).cluster()
              + " already, and a node without data joins it by itself; nothing was changed");
    }
    Founding.found(name, newDatabase(), self, data);
    return "Founded the cluster " + name + " on " + self.id() + ". The other nodes join it.";
  }

  private void checkJoined(AdminResponse.Members found) {
    checkJoined("--cluster", cluster, found.cluster());
    checkJoined("--database", database, found.database());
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
    Member self = selfAmong(listed, id).orElseGet(() -> stored.self().named(id));
    // Do not fail here if the node id differs from the stored id. Opening the data directory
    // reports that error.
    List<Member> all = id.equals(stored.node()) ? stored.with(self) : List.of(self);
    return withDatabase(
        new NodeConfig(name, id, all, data)
            .withDatabase(stored.database())
            .withOrigin(stored.origin().withNodes(nodes)));
  }

  /** Returns this node as {@code --address} or {@code --members} describes it. */
  private Optional<Member> selfAmong(List<Member> listed, String id) {
    return address != null
        ? Optional.of(self(id))
        : listed.stream().filter(member -> member.id().equals(id)).findFirst();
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
