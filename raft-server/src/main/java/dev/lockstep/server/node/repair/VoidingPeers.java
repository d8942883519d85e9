package dev.lockstep.server.node.repair;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.apply.ReplicaPeers;
import dev.lockstep.server.apply.VoidReport;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.membership.PeerStatuses;
import dev.lockstep.server.query.StatementStatistics;
import java.util.List;

/** Connects a replica to the other members through their statuses. Thread-safe. */
public final class VoidingPeers implements ReplicaPeers {
  private final Members members;
  private final PeerStatuses statuses;
  private final Replica replica;

  /** Null until the log is open. Entries can be applied before that. */
  private volatile ReplicatedLog log;

  private VoidingPeers(Members members, PeerStatuses statuses, Replica replica) {
    this.members = members;
    this.statuses = statuses;
    this.replica = replica;
  }

  /** Lets the replica take part in voiding entries. Call before its log is opened. */
  public static VoidingPeers connect(Members members, PeerStatuses statuses, Replica replica) {
    VoidingPeers peers = new VoidingPeers(members, statuses, replica);
    replica.stuckEntries().connect(peers);
    return peers;
  }

  /**
   * Tells the replica which entries an earlier run of the node can have applied.
   *
   * @param acknowledged the last entry that peers know this member to have stored
   */
  public void logOpened(ReplicatedLog opened, long acknowledged) {
    log = opened;
    opened
        .lastIndexAtOpening()
        .ifPresent(last -> replica.stuckEntries().logOpened(last, acknowledged));
  }

  @Override
  public boolean isSelf(ClusterMember member) {
    return members.identity().is(member.id(), member.incarnation());
  }

  @Override
  public boolean hasJoined() {
    return members.identity().joined() && !members.identity().alone() && !members.isAlone();
  }

  @Override
  public List<VoidReport> ask() {
    return statuses.ask().values().stream()
        .filter(status -> status.belongsTo(members.identity().clusterId()))
        .flatMap(status -> VoidReport.parse(status.values()).stream())
        .toList();
  }

  @Override
  public String withoutLiterals(String sql) {
    return StatementStatistics.withoutLiterals(sql);
  }

  @Override
  public void compactLog() {
    if (log != null) {
      // The log reports a failed snapshot itself.
      log.snapshot(failure -> {});
    }
  }
}
