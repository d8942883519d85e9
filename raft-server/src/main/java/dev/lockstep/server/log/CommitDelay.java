package dev.lockstep.server.log;

import java.util.concurrent.TimeUnit;

/**
 * Says how long a proposed log entry may be held back for group commit, in which several entries
 * share one fsync and one replication message.
 *
 * @param siblings how many other proposals are expected soon
 */
public record CommitDelay(int siblings, long nanos) {
  public static final CommitDelay NONE = new CommitDelay(0, 0);

  private static final int TIMES_QUEUED = 8;
  private static final long NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(4);

  /**
   * The minimum number of proposals in a large batch. At this size, the cost of replication per
   * proposal is small.
   */
  private static final int LARGE_GROUP = 8;

  /**
   * Returns how long a transaction's commit may wait to be batched with other commits. The delay
   * grows with the time that the transaction's requests spent in queues. If they hardly waited, the
   * node has spare capacity and batching would gain nothing.
   */
  public static CommitDelay after(long queuedNanos, int siblings) {
    long nanos = Math.min(NANOS_MAX, TIMES_QUEUED * queuedNanos);
    return nanos < NANOS_MIN ? NONE : new CommitDelay(siblings, nanos);
  }

  /**
   * Whether a batch of {@code waiting} proposals should be sent now instead of waiting for the rest
   * of the delay. True if no more proposals are expected. Also true if the batch is large and at
   * least as many proposals are waiting as are still expected: the node can then work on the rest
   * while the batch is replicated. A small batch keeps waiting, because the remaining proposals
   * would otherwise form ever smaller batches.
   */
  public boolean isServedBy(int waiting) {
    return siblings == 0 || waiting >= Math.max(siblings, LARGE_GROUP);
  }
}
