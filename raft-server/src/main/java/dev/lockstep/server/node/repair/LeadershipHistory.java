package dev.lockstep.server.node.repair;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.node.repair.Divergence.Led;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The terms in which this node has led since it was opened. Safe for use by several threads. */
public final class LeadershipHistory implements ReplicaListener {
  private static final int TERMS_MAX = 1_000;

  private final String node;
  private final NavigableSet<Long> led = new TreeSet<>();

  /**
   * The earliest Raft term for which it is known whether this node was the leader. {@link #led} may
   * be incomplete for earlier terms.
   */
  private long knownFrom = Long.MAX_VALUE;

  LeadershipHistory(String node) {
    this.node = node;
  }

  public static LeadershipHistory watch(String node, Replica replica, ReplicatedLog log) {
    LeadershipHistory terms = new LeadershipHistory(node);
    replica.addListener(terms);
    // Record the current leader too. It may have been elected before the listener was added, in
    // which case no notification will come.
    LogStatus status = log.status();
    terms.leaderChanged(status.leader(), status.term());
    return terms;
  }

  @Override
  public void leadershipGained(long term) {
    leaderChanged(node, term);
  }

  @Override
  public synchronized void leaderChanged(String leader, long term) {
    if (leader.isEmpty()) {
      return;
    }
    knownFrom = Math.min(knownFrom, term);
    if (leader.equals(node) && led.add(term) && led.size() > TERMS_MAX) {
      knownFrom = led.pollFirst() + 1;
    }
  }

  /**
   * Whether this node was the leader in any term from {@code first} to {@code last}, inclusive.
   *
   * @param first the first term, or 0 if unknown
   */
  synchronized Led within(long first, long last) {
    Long latest = led.floor(last);
    if (latest == null || latest < first) {
      return first >= knownFrom ? Led.NO : Led.UNKNOWN;
    }
    return first > 0 || latest == last ? Led.YES : Led.UNKNOWN;
  }
}
