package dev.lockstep.server.log;

import java.util.concurrent.TimeUnit;

/**
 * How long a proposal may wait for others, so that they share a write to disk and a message.
 *
 * @param siblings how many others are expected soon
 */
public record CommitDelay(int siblings, long nanos) {
  public static final CommitDelay NONE = new CommitDelay(0, 0);

  private static final int TIMES_QUEUED = 8;
  private static final long NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(4);

  /** A round of consensus costs little for each of so many. */
  private static final int LARGE_GROUP = 8;

  /**
   * For a transaction whose requests have queued for so long in all. Where they did not, the node
   * has time to spare, and a delay would gain nothing.
   */
  public static CommitDelay after(long queuedNanos, int siblings) {
    long nanos = Math.min(NANOS_MAX, TIMES_QUEUED * queuedNanos);
    return nanos < NANOS_MIN ? NONE : new CommitDelay(siblings, nanos);
  }

  /**
   * Whether a group of this size is to go before the time is over. A small one waits for all: those
   * left behind would go in ever smaller groups. A large one goes when it is half of them, so that
   * the node has work during its round.
   */
  public boolean isServedBy(int waiting) {
    return siblings == 0 || waiting >= Math.max(siblings, LARGE_GROUP);
  }
}
