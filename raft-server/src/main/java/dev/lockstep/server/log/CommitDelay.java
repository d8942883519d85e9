package dev.lockstep.server.log;

import java.util.concurrent.TimeUnit;

/**
 * How long a proposal may wait for group commit, to share an fsync and a message.
 *
 * @param siblings how many other proposals are expected soon
 */
public record CommitDelay(int siblings, long nanos) {
  public static final CommitDelay NONE = new CommitDelay(0, 0);

  private static final int TIMES_QUEUED = 8;
  private static final long NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(4);

  /** The group size at which a round of consensus costs little per proposal. */
  private static final int LARGE_GROUP = 8;

  /**
   * Returns the delay for a transaction, given the total time its requests were queued. Without
   * queueing the node has spare capacity, and a delay would gain nothing.
   */
  public static CommitDelay after(long queuedNanos, int siblings) {
    long nanos = Math.min(NANOS_MAX, TIMES_QUEUED * queuedNanos);
    return nanos < NANOS_MIN ? NONE : new CommitDelay(siblings, nanos);
  }

  /**
   * Whether a group of this size should be sent before the delay expires. A small group waits, or
   * the stragglers would form ever smaller groups. A large group is sent once it has half of the
   * proposals, so that the node has work during the round of consensus.
   */
  public boolean isServedBy(int waiting) {
    return siblings == 0 || waiting >= Math.max(siblings, LARGE_GROUP);
  }
}
