package dev.lockstep.server.node.membership;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.request.MemberChangeException;
import dev.lockstep.server.state.MemberList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the leader, raises the cluster's format once all members can read a newer one. Each check is
 * independent, so any leader can continue. Only {@link #waitsFor} is thread-safe.
 */
public final class FormatUpgrader {
  private static final Logger LOG = LoggerFactory.getLogger(FormatUpgrader.class);

  private final NodeConfig config;
  private final String clusterId;
  private final Replica replica;
  private final MembershipProposer ledger;
  private final PeerStatuses statuses;
  private volatile List<String> waitsFor = List.of();

  public FormatUpgrader(
      NodeConfig config,
      String clusterId,
      Replica replica,
      MembershipProposer ledger,
      PeerStatuses statuses) {
    this.config = config;
    this.clusterId = clusterId;
    this.replica = replica;
    this.ledger = ledger;
    this.statuses = statuses;
  }

  /** Describes the members that blocked the upgrade at the last check. */
  String waitsFor() {
    return String.join(", ", waitsFor);
  }

  /**
   * If this node supports a newer format than the cluster uses, polls the members and upgrades to
   * the newest format that they all support.
   */
  void look() throws MemberChangeException {
    int agreed = replica.format();
    int newest = config.formatMax();
    if (newest <= agreed) {
      waitsFor = List.of();
      return;
    }
    // Read the list first, so that its version reveals a member added during the poll.
    MemberList list = replica.members();
    FormatPlan plan = FormatPlan.of(agreed, newest, list.members(), reads());
    if (!plan.holding().equals(waitsFor)) {
      waitsFor = plan.holding();
      if (!waitsFor.isEmpty()) {
        LOG.info("format {} waits for all members: {}", newest, waitsFor());
      }
    }
    if (plan.format() > agreed) {
      ledger.raise(plan.format(), list.version());
    }
  }

  private Map<String, Integer> reads() {
    Map<String, Integer> reads = new HashMap<>();
    reads.put(config.node(), config.formatMax());
    statuses
        .ask()
        .forEach(
            (id, status) -> {
              if (status.isFrom(id, clusterId)) {
                reads.put(id, status.format());
              }
            });
    return reads;
  }
}
