package dev.lockstep.server.log;

import java.nio.file.Path;
import java.util.List;

/**
 * What a member of a log must know to start.
 *
 * @param group name of the log: the database
 * @param cluster id of the cluster; members of different ones do not hear each other
 * @param member id of this member, one of {@code members}
 * @param members who is who, as far as it is known
 * @param beginning whom it counts with at first
 * @param directory where the member keeps its log, metadata and snapshots
 * @param electionTimeoutMillis silence of the leader after which the others elect a new one
 * @param snapshots when snapshots are taken, and how fast they are copied
 * @param proposalsMax commands that may wait for consensus at the same time on this member
 * @param acknowledgedIndex of the last entry that the others know this member to have had; 0 if
 *     they know of none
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
    long acknowledgedIndex) {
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
        0);
  }

  /** A member of a log that is founded by all of its members. */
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

  public LogOptions withAcknowledged(long newAcknowledgedIndex) {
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
        newAcknowledgedIndex);
  }

  /** Whom a member counts with when it starts. */
  public enum Beginning {
    /** All members found the log, each with the same list; afterwards the log itself says it. */
    TOGETHER,
    /** Nobody, until the log says it: the leader of a log that exists adds the member. */
    ADDED,
    /**
     * Itself alone, whatever the log says: the others are lost, or its address is another one than
     * the log knows, and there never were others.
     */
    ALONE
  }

  /** A member and the address at which the others reach it. */
  public record Member(String id, String host, int port) {}

  /** The name under which the members know the log. */
  public String qualifiedGroup() {
    return cluster.isEmpty() ? group : group + "-" + cluster;
  }
}
