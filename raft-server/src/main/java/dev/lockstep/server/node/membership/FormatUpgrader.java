package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.History;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.request.FirstDatabase;
import dev.lockstep.server.request.MemberChangeException;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.sql.runtime.FirstFormat;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs on the leader and raises the cluster's log format version once all members can read a newer
 * version. No progress is carried from one check to the next, so a new leader can take over at any
 * time. Thread-safe.
 */
public final class FormatUpgrader {
  private static final Logger LOG = LoggerFactory.getLogger(FormatUpgrader.class);

  /** Orders the members' views of one history by how much they know of its beginning. */
  private static final Comparator<History> BY_KNOWLEDGE =
      Comparator.comparingInt((History history) -> history.ancestors().size())
          .thenComparing(history -> history.beganMillis() > 0);

  private final NodeConfig config;
  private final Members members;
  private final Replica replica;
  private final MembershipProposer proposer;
  private final PeerStatuses statuses;
  private final FirstDatabase first;
  private final boolean isFirst;
  private volatile List<String> waitsFor = List.of();

  public FormatUpgrader(
      NodeConfig config,
      Members members,
      Replica replica,
      MembershipProposer proposer,
      PeerStatuses statuses,
      FirstDatabase first) {
    this.config = config;
    this.members = members;
    this.replica = replica;
    this.proposer = proposer;
    this.statuses = statuses;
    this.first = first;
    this.isFirst = config.databaseId().isEmpty();
  }

  /** Describes the members that blocked the upgrade at the last check. */
  String waitsFor() {
    return String.join(", ", waitsFor);
  }

  /** An additional database stays behind the first, or it could not move to every node. */
  private int newest() {
    return isFirst ? config.formatMax() : first.format();
  }

  /** Raises the format if it can, and records the history once the format allows it. */
  synchronized void check() throws MemberChangeException {
    raiseToCommonFormat();
    recordHistory();
  }

  /**
   * Records the history, unless the log has done so. Only the node that began the history knows its
   * ancestors, and that node may have handed the leadership over, so all members are asked.
   */
  synchronized void recordHistory() throws MemberChangeException {
    MemberList list = replica.members();
    History own = members.history();
    if (replica.format() < FirstFormat.HISTORIES
        || list.history().isPresent()
        || !list.clusterId().equals(own.clusterId())) {
      return;
    }
    History fullest = own;
    if (members.identity().joined()) {
      for (PeerStatus status : statuses.ask().values()) {
        History other = status.history();
        if (other.clusterId().equals(own.clusterId()) && BY_KNOWLEDGE.compare(other, fullest) > 0) {
          fullest = other;
        }
      }
    }
    // Older versions have not noted when a history began.
    boolean isNewCluster =
        isFirst && fullest.beganMillis() > 0 && fullest.beginning() != History.Beginning.RECOVERED;
    proposer.record(
        fullest.completed(UUID.randomUUID().toString(), System.currentTimeMillis()), isNewCluster);
  }

  /**
   * If this node supports a newer format than the cluster uses, polls the members and upgrades to
   * the newest format that they all support.
   */
  private void raiseToCommonFormat() throws MemberChangeException {
    int agreed = replica.format();
    int newest = newest();
    if (newest <= agreed) {
      waitsFor = List.of();
      return;
    }
    // Read the member list before polling the members. If a member is added during the poll, the
    // list's version changes and the upgrade is skipped.
    MemberList list = replica.members();
    FormatPlan plan =
        isFirst
            ? FormatPlan.of(agreed, newest, list.members(), reads())
            : new FormatPlan(newest, List.of());
    if (!plan.holding().equals(waitsFor)) {
      waitsFor = plan.holding();
      if (!waitsFor.isEmpty()) {
        LOG.info("format {} waits for all members: {}", newest, waitsFor());
      }
    }
    if (plan.format() > agreed) {
      proposer.raise(plan.format(), list.version());
    }
  }

  private Map<String, Integer> reads() {
    Map<String, Integer> reads = new HashMap<>();
    reads.put(config.node(), config.formatMax());
    statuses
        .ask()
        .forEach((id, status) -> {
          if (status.isFrom(id, members.identity().clusterId())) {
            reads.put(id, status.format());
          }
        });
    return reads;
  }
}
