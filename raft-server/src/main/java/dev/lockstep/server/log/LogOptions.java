package dev.lockstep.server.log;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The settings with which a member opens the replicated log.
 *
 * @param group the name of the log, which equals the database name
 * @param cluster the cluster id; members of different clusters reject each other
 * @param member the id of this member, one of {@code members}
 * @param members the known member ids and their addresses
 * @param beginning how the initial Raft configuration is chosen
 * @param directory where the member keeps its log, metadata and snapshots
 * @param electionTimeoutMillis how long the leader may be silent before an election starts
 * @param snapshots when snapshots are taken, and how fast they are copied
 * @param proposalsMax the maximum number of pending proposals on this member
 * @param acknowledgedIndex the last index that this member has acknowledged, according to its
 *     peers; 0 if unknown
 * @param abstains whether this member must neither vote nor stand for election now; must not block
 */
public record LogOptions(
    String group,
    String cluster,
    String member,
    List<Member> members,
    Beginning beginning,
    Path directory,
    int electionTimeoutMillis,
    SnapshotRules snapshots,
    int proposalsMax,
    long acknowledgedIndex,
    BooleanSupplier abstains) {
  public static final int DEFAULT_ELECTION_TIMEOUT_MILLIS = 750;
  public static final int DEFAULT_PROPOSALS_MAX = 8_192;

  public LogOptions {
    members = List.copyOf(members);
    if (members.stream().noneMatch(candidate -> candidate.id().equals(member))) {
      throw new IllegalArgumentException(member + " is not among the members " + members);
    }
  }

  public LogOptions(
      String group,
      String cluster,
      String member,
      List<Member> members,
      Beginning beginning,
      Path directory,
      int electionTimeoutMillis,
      SnapshotRules snapshots,
      int proposalsMax) {
    this(
        group,
        cluster,
        member,
        members,
        beginning,
        directory,
        electionTimeoutMillis,
        snapshots,
        proposalsMax,
        0,
        () -> false);
  }

  /** Creates options for a log that all its members bootstrap together. */
  public LogOptions(
      String group,
      String member,
      List<Member> members,
      Path directory,
      int electionTimeoutMillis,
      SnapshotRules snapshots,
      int proposalsMax) {
    this(
        group,
        "",
        member,
        members,
        Beginning.TOGETHER,
        directory,
        electionTimeoutMillis,
        snapshots,
        proposalsMax);
  }

  /** Returns these options with the two conditions that restrict this member in elections. */
  public LogOptions withElectionGuards(long newAcknowledgedIndex, BooleanSupplier newAbstains) {
    return new LogOptions(
        group,
        cluster,
        member,
        members,
        beginning,
        directory,
        electionTimeoutMillis,
        snapshots,
        proposalsMax,
        newAcknowledgedIndex,
        newAbstains);
  }

  /** How a starting member chooses its initial Raft configuration. */
  public enum Beginning {
    /**
     * The members form a new cluster together, each starting with the same member list. After a
     * restart, a member reads the Raft configuration from its log instead.
     */
    TOGETHER,
    /** The Raft configuration is empty until the leader of an existing cluster adds this member. */
    ADDED,
    /**
     * This member makes itself the only voter, ignoring the Raft configuration stored in the log.
     * Used when the other members are permanently lost, or when a one-node cluster has changed its
     * address.
     */
    ALONE
  }

  /** A member and the address at which the others reach it. */
  public record Member(String id, String host, int port) {}

  /** Returns the Raft group's name, followed by the cluster id if there is one. */
  public String qualifiedGroup() {
    return cluster.isEmpty() ? group : group + "-" + cluster;
  }
}
