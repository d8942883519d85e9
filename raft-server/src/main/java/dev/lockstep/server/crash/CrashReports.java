package dev.lockstep.server.crash;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Knows whose crash records this node may lack. Decides when to poll the other nodes for them, and
 * which requests must wait for a poll. The loss of a single leader makes no request wait. All times
 * are from {@link System#nanoTime}. Thread-safe.
 */
public final class CrashReports {
  private static final String LOST_KEY = "crash.lostLeaders";

  /** How long a lost leader is expected back. */
  private static final long LOST_NANOS = TimeUnit.MINUTES.toNanos(2);

  /**
   * The longest wait of a suspected request. The second victim returns later than the first by the
   * time that the statement takes to kill, which for memory can be ten seconds.
   */
  private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(20);

  /** The longest time after its election in which a leader waits for its voters' records. */
  private static final long UNINFORMED_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

  /** How long a poll is up to date. Also the interval of polls while a leader is lost. */
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The interval of polls that only spread acquittals. */
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final String node;

  /** The former leaders that have not reported since, with the time of their loss. */
  private final Map<String, Long> lost = new HashMap<>();

  /** The leaders that other nodes have lost. A node that has just restarted saw none go. */
  private final Set<String> lostByOthers = new HashSet<>();

  private String leader = "";
  private long electedNanos;
  private long polledNanos;
  private boolean majorityReported;

  /**
   * Whether this node may lead after two leaders were lost, and lacks the records of its voters.
   * One of them may have died of the request that arrives next.
   */
  private volatile boolean uninformed;

  public CrashReports(String node, long nanoTime) {
    this.node = node;
    this.polledNanos = nanoTime - QUIET_NANOS;
  }

  /** Notes the current leader; an empty string for none. */
  public synchronized void leaderIs(String current, long nanoTime) {
    if (current.equals(leader)) {
      return;
    }
    if (!leader.isEmpty() && !leader.equals(node)) {
      lost.put(leader, nanoTime);
    }
    leader = current;
    electedNanos = nanoTime;
    // Begin during the election, because a new leader may serve before this method is called.
    uninformed = (current.isEmpty() || current.equals(node)) && lost.size() > 1;
  }

  /**
   * Notes the result of a poll.
   *
   * @param statuses the other nodes' answers, by node
   * @param members the number of all members
   */
  public synchronized void polled(
      long begunNanos, Map<String, Map<String, String>> statuses, int members) {
    polledNanos = begunNanos;
    majorityReported = statuses.size() + 1 > members / 2;
    if (leader.equals(node) && majorityReported && begunNanos - electedNanos >= 0) {
      uninformed = false;
    }
    lost.entrySet()
        .removeIf(each -> statuses.containsKey(each.getKey()) && begunNanos - each.getValue() >= 0);
    lostByOthers.clear();
    for (Map<String, String> status : statuses.values()) {
      lostByOthers.addAll(List.of(status.getOrDefault(LOST_KEY, "").split(",")));
    }
    lostByOthers.removeIf(id -> id.isEmpty() || id.equals(node) || statuses.containsKey(id));
  }

  /** Stops expecting reports that are overdue. Call periodically. */
  public synchronized void expire(long nanoTime) {
    lost.values().removeIf(since -> nanoTime - since > LOST_NANOS);
    if (leader.equals(node) && nanoTime - electedNanos > UNINFORMED_NANOS_MAX) {
      uninformed = false;
    }
  }

  /** Whether to poll although no request waits. A cluster without faults never does. */
  public synchronized boolean isPollDue(boolean hasSuspects, long nanoTime) {
    long age = nanoTime - polledNanos;
    return lost.isEmpty() ? hasSuspects && age >= QUIET_NANOS : age >= FRESH_NANOS;
  }

  /** Whether a request may have to wait even if no suspect is known. Takes no lock. */
  public boolean isUninformed() {
    return uninformed;
  }

  /** Whether a run, which has waited since the given time, needs another poll. */
  public synchronized boolean mustWait(Run run, boolean leads, long sinceNanos, long nanoTime) {
    if (nanoTime - sinceNanos > WAIT_NANOS_MAX) {
      return false;
    }
    boolean fresh = sinceNanos - polledNanos <= FRESH_NANOS;
    return switch (run.verdict().kind()) {
      case CLEAR -> leads && uninformed && !run.isProven();
      // A node that is cut off must still serve local reads, and send other clients away.
      case DOUBTFUL ->
          !fresh || (majorityReported ? !(lost.isEmpty() && lostByOthers.isEmpty()) : leads);
      // Another node may have acquitted the statement.
      case FATAL -> !fresh;
    };
  }

  public synchronized void describe(Map<String, String> status) {
    status.put(LOST_KEY, String.join(",", lost.keySet()));
  }
}
