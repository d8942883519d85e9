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
   * Whether enough proposals are waiting to send them before the delay expires. A small batch keeps
   * waiting, since the late proposals would otherwise form ever smaller batches. A large batch is
   * sent once it has half of all expected proposals, so that the node can work on the other half
   * while the batch is replicated.
   */
  public boolean isServedBy(int waiting) {
    return siblings == 0 || waiting >= Math.max(siblings, LARGE_GROUP);
  }
}
