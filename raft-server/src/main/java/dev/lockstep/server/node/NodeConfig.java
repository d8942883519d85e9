package dev.lockstep.server.node;

import dev.lockstep.server.backup.ArchiveOptions;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.SnapshotRules;
import dev.lockstep.server.transaction.state.TransactionOptions;
import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.file.EmptyDatabase;
import dev.lockstep.sql.runtime.value.Collation;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A node's startup configuration, which is fully validated on construction.
 *
 * @param cluster the cluster's name, to which the data directory is permanently bound
 * @param node the id of this node, one of {@code members}
 * @param members the known nodes; used until the data directory has a stored member list
 * @param origin how the node becomes a member if its data directory is new
 * @param dataDirectory the directory for all of the node's files; created if missing
 * @param database the name of the cluster's first database
 * @param bindHost the bind address for clients; empty to use this member's host
 * @param electionTimeoutMillis how long the leader may be silent before an election starts
 * @param snapshots when snapshots are taken, and how fast they are copied
 * @param limits the limits on the resources that clients may use
 * @param checks how often the replicas compare their data
 * @param transactions how the leader runs transactions before their commit
 * @param security the TLS and authentication settings
 * @param archive whether the node archives its log, and where
 * @param formatMax the newest format version that the node can read; {@link Command#FORMAT_VERSION}
 *     except in tests
 * @param nodeBind the bind address and optional port for other nodes; empty to use this member's
 *     address
 * @param readLease whether a leader with a valid lease serves linearizable reads without contacting
 *     followers
 * @param standardMode whether a new database is of PostgreSQL's kind, and not of SQLite's
 * @param collation the name of a new database's default collation
 */
public record NodeConfig(
    String cluster,
    String node,
    List<Member> members,
    Origin origin,
    Path dataDirectory,
    String database,
    String bindHost,
    int electionTimeoutMillis,
    SnapshotRules snapshots,
    NodeLimits limits,
    CheckOptions checks,
    TransactionOptions transactions,
    NodeSecurity security,
    ArchiveOptions archive,
    int formatMax,
    String nodeBind,
    boolean readLease,
    boolean standardMode,
    String collation) {
  public static final String DEFAULT_DATABASE = "shop";
  public static final String DEFAULT_COLLATION = "C";

  /** The subdirectory that has a data directory for each additional database, named by its id. */
  public static final String DATABASES_DIRECTORY = "node.databases";

  /** The shortest allowed election timeout. Shorter timeouts would cause constant elections. */
  public static final int ELECTION_TIMEOUT_MILLIS_MIN = 100;

  public static final int ELECTION_TIMEOUT_MILLIS_MAX = 60_000;

  /**
   * The pattern of valid cluster, node and database names. It is strict because names appear in
   * paths and URLs.
   */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,62}");

  public NodeConfig {
    members = List.copyOf(members);
    checkName("cluster", cluster);
    checkName("node", node);
    checkName("database", database);
    checkMembers(members);
    checkCollation(collation, standardMode);
    if (!nodeBind.isEmpty()) {
      listener(nodeBind, 0);
    }
    if (members.stream().noneMatch(member -> member.id().equals(node))) {
      throw new IllegalArgumentException(
          "node "
              + node
              + " is not among the members "
              + members.stream().map(Member::id).toList());
    }
    if (electionTimeoutMillis < ELECTION_TIMEOUT_MILLIS_MIN
        || electionTimeoutMillis > ELECTION_TIMEOUT_MILLIS_MAX) {
      throw new IllegalArgumentException(
          "election timeout of "
              + electionTimeoutMillis
              + " ms; from "
              + ELECTION_TIMEOUT_MILLIS_MIN
              + " to "
              + ELECTION_TIMEOUT_MILLIS_MAX
              + " are allowed");
    }
  }

  /** Creates a configuration with default settings. */
  public NodeConfig(String cluster, String node, List<Member> members, Path dataDirectory) {
    this(
        cluster,
        node,
        members,
        Origin.LISTED,
        dataDirectory,
        DEFAULT_DATABASE,
        "",
        LogOptions.DEFAULT_ELECTION_TIMEOUT_MILLIS,
        SnapshotRules.DEFAULT,
        NodeLimits.DEFAULT,
        CheckOptions.DEFAULT,
        TransactionOptions.DEFAULT,
        NodeSecurity.NONE,
        ArchiveOptions.NONE,
        Command.FORMAT_VERSION,
        "",
        true,
        true,
        DEFAULT_COLLATION);
  }

  public NodeConfig withOrigin(Origin newOrigin) {
    return changed(copy -> copy.origin = newOrigin);
  }

  public NodeConfig withDatabase(String newDatabase) {
    return changed(copy -> copy.database = newDatabase);
  }

  public NodeConfig withBindHost(String newBindHost) {
    return changed(copy -> copy.bindHost = newBindHost);
  }

  public NodeConfig withElectionTimeoutMillis(int newElectionTimeoutMillis) {
    return changed(copy -> copy.electionTimeoutMillis = newElectionTimeoutMillis);
  }

  public NodeConfig withSnapshots(SnapshotRules newSnapshots) {
    return changed(copy -> copy.snapshots = newSnapshots);
  }

  public NodeConfig withLimits(NodeLimits newLimits) {
    return changed(copy -> copy.limits = newLimits);
  }

  public NodeConfig withChecks(CheckOptions newChecks) {
    return changed(copy -> copy.checks = newChecks);
  }

  public NodeConfig withTransactions(TransactionOptions newTransactions) {
    return changed(copy -> copy.transactions = newTransactions);
  }

  public NodeConfig withSecurity(NodeSecurity newSecurity) {
    return changed(copy -> copy.security = newSecurity);
  }

  public NodeConfig withArchive(ArchiveOptions newArchive) {
    return changed(copy -> copy.archive = newArchive);
  }

  /**
   * Returns a copy with another newest format: for founding an additional database in the format of
   * the first, and for tests that play another version.
   */
  public NodeConfig withFormatMax(int newFormatMax) {
    return changed(copy -> copy.formatMax = newFormatMax);
  }

  public NodeConfig withNodeBind(String newNodeBind) {
    return changed(copy -> copy.nodeBind = newNodeBind);
  }

  public NodeConfig withReadLease(boolean newReadLease) {
    return changed(copy -> copy.readLease = newReadLease);
  }

  public NodeConfig withStandardMode(boolean newStandardMode) {
    return changed(copy -> copy.standardMode = newStandardMode);
  }

  /** Any collation but {@code C} needs the standard mode. */
  public NodeConfig withCollation(String newCollation) {
    return changed(copy -> copy.collation = newCollation);
  }

  /** Returns what the database begins with if this node founds it. */
  public EmptyDatabase emptyDatabase() {
    return new EmptyDatabase(standardMode, Collations.builtIn(collation));
  }

  /** Throws {@link IllegalArgumentException} unless a new database can have this collation. */
  public static void checkCollation(String name, boolean standardMode) {
    if (name.equals(DEFAULT_COLLATION)) {
      return;
    }
    Collation collation = Collations.builtIn(name);
    if (collation == null || !collation.isIcu()) {
      throw new IllegalArgumentException(
          "there is no collation "
              + name
              + "; choose C, und-x-icu, or that of a language, such as de-x-icu");
    } else if (!standardMode) {
      throw new IllegalArgumentException("the collation " + name + " needs the standard SQL mode");
    }
  }

  /**
   * Derives the configuration with which this node runs an additional database.
   *
   * @param others members of its group; this node is added with its current address
   */
  public NodeConfig forDatabase(
      String name, Path directory, List<Member> others, Origin newOrigin) {
    List<Member> group = new ArrayList<>(others);
    group.removeIf(member -> member.id().equals(node));
    group.add(self());
    return changed(copy -> {
      copy.database = name;
      copy.dataDirectory = directory;
      copy.members = group;
      copy.origin = newOrigin;
    });
  }

  /** Returns the id of an additional database, or an empty string for the first database. */
  public String databaseId() {
    Path parent = dataDirectory.getParent();
    return parent != null && parent.endsWith(DATABASES_DIRECTORY)
        ? dataDirectory.getFileName().toString()
        : "";
  }

  /** Returns the login with which this node asks other nodes about this database. */
  public PeerLogin login() {
    return databaseId().isEmpty() ? security.login() : security.login().in(database, databaseId());
  }

  private NodeConfig changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new NodeConfig(
        cluster,
        node,
        copy.members,
        copy.origin,
        copy.dataDirectory,
        copy.database,
        copy.bindHost,
        copy.electionTimeoutMillis,
        copy.snapshots,
        copy.limits,
        copy.checks,
        copy.transactions,
        copy.security,
        copy.archive,
        copy.formatMax,
        copy.nodeBind,
        copy.readLease,
        copy.standardMode,
        copy.collation);
  }

  /** A mutable copy of the settings, from which a new configuration is built and validated. */
  private final class Copy {
    private List<Member> members = NodeConfig.this.members;
    private Origin origin = NodeConfig.this.origin;
    private Path dataDirectory = NodeConfig.this.dataDirectory;
    private String database = NodeConfig.this.database;
    private String bindHost = NodeConfig.this.bindHost;
    private int electionTimeoutMillis = NodeConfig.this.electionTimeoutMillis;
    private SnapshotRules snapshots = NodeConfig.this.snapshots;
    private NodeLimits limits = NodeConfig.this.limits;
    private CheckOptions checks = NodeConfig.this.checks;
    private TransactionOptions transactions = NodeConfig.this.transactions;
    private NodeSecurity security = NodeConfig.this.security;
    private ArchiveOptions archive = NodeConfig.this.archive;
    private int formatMax = NodeConfig.this.formatMax;
    private String nodeBind = NodeConfig.this.nodeBind;
    private boolean readLease = NodeConfig.this.readLease;
    private boolean standardMode = NodeConfig.this.standardMode;
    private String collation = NodeConfig.this.collation;
  }

  /** Returns the bind address for connections from other nodes. */
  public InetSocketAddress nodeListener() {
    return nodeBind.isEmpty()
        ? new InetSocketAddress(self().host(), self().raftPort())
        : listener(nodeBind, self().raftPort());
  }

  private static InetSocketAddress listener(String text, int defaultPort) {
    int colon = text.lastIndexOf(':');
    boolean hasPort = colon > 0 && (text.indexOf(':') == colon || text.charAt(colon - 1) == ']');
    try {
      return hasPort
          ? new InetSocketAddress(
              text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)))
          : new InetSocketAddress(text, defaultPort);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "'" + text + "', where the other nodes are accepted, is not ADDRESS or ADDRESS:PORT", e);
    }
  }

  /**
   * How a new node becomes a member of its cluster.
   *
   * @param clusterId the cluster id; empty to derive it from the name and the initial member list
   * @param joins whether the node joins an existing cluster
   * @param learner whether it joins without a vote
   * @param waits whether it waits for an operator to add it
   * @param nodes additional client addresses through which to find the cluster
   */
  public record Origin(
      String clusterId,
      boolean joins,
      boolean learner,
      boolean waits,
      List<InetSocketAddress> nodes) {
    /**
     * The origin of a node that founds a cluster together with other nodes, all of which are
     * configured with the same member list.
     */
    public static final Origin LISTED = new Origin("", false, false, false, List.of());

    public Origin {
      nodes = List.copyOf(nodes);
    }

    public Origin withNodes(List<InetSocketAddress> newNodes) {
      return new Origin(clusterId, joins, learner, waits, newNodes);
    }

    /** Returns the origin for the first node of a new cluster, with a random cluster id. */
    public static Origin founder() {
      return new Origin(UUID.randomUUID().toString(), false, false, false, List.of());
    }
  }

  /**
   * Returns a copy of the member list in which {@code moved} replaces the member with the same id.
   */
  public List<Member> with(Member moved) {
    List<Member> changed = new ArrayList<>(members);
    changed.removeIf(member -> member.id().equals(moved.id()));
    changed.add(moved);
    return changed;
  }

  /** Returns this node's entry in the member list. */
  public Member self() {
    return members.stream().filter(member -> member.id().equals(node)).findFirst().orElseThrow();
  }

  /**
   * A node of the cluster.
   *
   * @param host the name or address at which clients and other nodes reach the node
   * @param raftPort the port for other nodes
   * @param clientPort the port for clients; in a one-node cluster, 0 selects any free port
   */
  public record Member(String id, String host, int raftPort, int clientPort) {
    /** Wildcard addresses, which are valid for binding but not for connecting. */
    private static final Set<String> ANY_ADDRESS = Set.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");

    public Member {
      checkName("node", id);
      if (host.isBlank()) {
        throw new IllegalArgumentException("member " + id + " has no host");
      }
      if (ANY_ADDRESS.contains(host)) {
        throw new IllegalArgumentException(
            "member "
                + id
                + ": nobody reaches a node at "
                + host
                + "; name its host, and accept clients at all addresses with --bind "
                + host
                + ", and nodes with --node-bind "
                + host);
      }
      checkPort(id, "raft", raftPort, 1);
      checkPort(id, "client", clientPort, 0);
    }

    /** Returns a member with the same address and another id. */
    public Member named(String newId) {
      return new Member(newId, host, raftPort, clientPort);
    }

    /** Parses {@code id=host:raftPort:clientPort}. An IPv6 host is written in brackets. */
    public static Member parse(String text) {
      int equals = text.indexOf('=');
      int clientColon = text.lastIndexOf(':');
      int raftColon = clientColon < 0 ? -1 : text.lastIndexOf(':', clientColon - 1);
      if (equals < 1 || raftColon < equals) {
        throw new IllegalArgumentException(
            "member '" + text + "' is not of the form id=host:raftPort:clientPort");
      }
      String host = text.substring(equals + 1, raftColon);
      if (host.startsWith("[") && host.endsWith("]")) {
        host = host.substring(1, host.length() - 1);
      }
      checkNewHost(host);
      return new Member(
          text.substring(0, equals),
          host,
          port(text, text.substring(raftColon + 1, clientColon)),
          port(text, text.substring(clientColon + 1)));
    }

    /**
     * Refuses a host that the Raft log could store but not read back, such as {@code
     * ::ffff:10.0.0.1}. The constructor accepts it, so that a stored list of members always opens.
     */
    public static void checkNewHost(String host) {
      if (host.contains(":") && !isIpv6Address(host)) {
        throw new IllegalArgumentException(
            "host '"
                + host
                + "' has a colon, but is not an IPv6 address that this machine can use; "
                + (host.contains("%")
                    ? "check the interface after %"
                    : "write an IPv4 address as in 10.0.0.1"));
      }
    }

    private static boolean isIpv6Address(String host) {
      try {
        // The brackets rule out a DNS lookup.
        return InetAddress.getByName("[" + host + "]") instanceof Inet6Address;
      } catch (UnknownHostException e) {
        return false;
      }
    }

    private static int port(String member, String text) {
      try {
        return Integer.parseInt(text);
      } catch (NumberFormatException e) {
        throw new IllegalArgumentException(
            "member '" + member + "': '" + text + "' is not a port", e);
      }
    }

    private static void checkPort(String id, String what, int port, int min) {
      if (port < min || port > 65_535) {
        throw new IllegalArgumentException(
            "member " + id + ": " + what + " port " + port + " is not from " + min + " to 65535");
      }
    }
  }

  /**
   * Throws {@link IllegalArgumentException} unless a cluster, node or database may have the name.
   */
  public static void checkName(String what, String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          what
              + " name '"
              + name
              + "' is not allowed: letters, digits, - and _, at most 63, no - or _ in front");
    }
  }

  public static void checkMembers(List<Member> members) {
    if (members.isEmpty()) {
      throw new IllegalArgumentException("no members");
    }
    Set<String> ids = new HashSet<>();
    Set<String> addresses = new HashSet<>();
    for (Member member : members) {
      if (!ids.add(member.id())) {
        throw new IllegalArgumentException("member " + member.id() + " given twice");
      }
      if (!addresses.add(member.host() + ":" + member.raftPort())
          || !addresses.add(member.host() + ":" + member.clientPort())) {
        throw new IllegalArgumentException("member " + member.id() + ": address given twice");
      }
    }
  }
}
