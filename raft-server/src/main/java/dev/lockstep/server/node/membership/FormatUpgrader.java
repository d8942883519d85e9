package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.History;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.request.FirstDatabase;
import dev.lockstep.server.request.InitialFormat;
import dev.lockstep.server.request.MemberChangeException;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.sql.runtime.FirstFormat;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs on the leader and raises the cluster's log format version once all members can read a newer
 * version. No progress is carried from one check to the next, so a new leader can take over at any
 * time. Thread-safe.
 */
public final class FormatUpgrader implements InitialFormat {
  private static final Logger LOG = LoggerFactory.getLogger(FormatUpgrader.class);

  /**
   * The maximum number of attempts to upgrade a new cluster's log format. The first client request
   * waits for these attempts.
   */
  private static final int INITIAL_POLLS_MAX = 5;

  private static final long RETRY_MILLIS = 100;
  private static final long INITIAL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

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
  private volatile boolean initialRaiseTried;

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

  @Override
  public boolean isPending() {
    // A clock of 0 identifies a new database, to which no client command has been applied yet.
    return !initialRaiseTried && replica.lastClockMillis() == 0 && replica.format() < newest();
  }

  /** An additional database stays behind the first, or it could not move to every node. */
  private int newest() {
    return isFirst ? config.formatMax() : first.format();
  }

  @Override
  public synchronized void raise() {
    long deadline = System.nanoTime() + INITIAL_TIMEOUT_NANOS;
    int polls = 0;
    try {
      while (isPending() && polls < INITIAL_POLLS_MAX && System.nanoTime() - deadline < 0) {
        // The first leader may not have committed the member list yet.
        if (!replica.members().members().isEmpty()) {
          polls++;
          check();
        }
        if (isPending()) {
          wait(RETRY_MILLIS);
        }
      }
    } catch (MemberChangeException e) {
      LOG.debug("the format is left to the periodic check", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    initialRaiseTried = true;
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
