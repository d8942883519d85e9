package dev.lockstep.replica;

import dev.lockstep.jdbc.spi.LocalReplica;
import dev.lockstep.jdbc.spi.RemoteReason;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a replica at one moment. The counts begin when the replica is opened.
 *
 * @param directory the value of the connection property {@code replica}
 * @param feed the feed that the replica follows
 * @param ready whether the replica has a usable copy, however old
 * @param position the position of the last change that the copy has stored
 * @param age how long ago the copy was last known to be current; empty if it never was
 * @param tables the tables that the replica answers for, in lower case
 * @param copies how often the replica has copied its tables
 * @param localReads the reads that the replica has answered
 * @param remoteReads the reads that went to a node, with an entry for each reason
 * @param problem what keeps the replica from following its feed
 */
public record ReplicaStatus(
    Path directory,
    String feed,
    boolean ready,
    long position,
    Optional<Duration> age,
    Set<String> tables,
    long copies,
    long localReads,
    Map<RemoteReason, Long> remoteReads,
    Optional<String> problem) {

  /** Returns the status of a connection's replica, or empty if the connection has none. */
  public static Optional<ReplicaStatus> of(Connection connection) throws SQLException {
    return connection.isWrapperFor(LocalReplica.class)
            && connection.unwrap(LocalReplica.class) instanceof FileReplica replica
        ? Optional.of(replica.status())
        : Optional.empty();
  }

  /** Returns the status of all open replicas of this process. Needs no connection and no node. */
  public static List<ReplicaStatus> all() {
    return FileReplica.all().map(FileReplica::status).toList();
  }

  /** Returns the share of the reads that the replica has answered, from 0 to 1. */
  public double localShare() {
    long reads = localReads + remoteReads.values().stream().mapToLong(Long::longValue).sum();
    return reads == 0 ? 0 : (double) localReads / reads;
  }
}
