package dev.lockstep.server.request;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Supplies the timestamps of writes on the leader. Database time never goes back, so one write
 * dated a year ahead would freeze it for a year, as would a leader whose clock is behind. The local
 * clock is therefore trusted only while the other members' clocks agree. Between comparisons, time
 * is extrapolated with the monotonic clock. Thread-safe.
 */
public final class DatabaseClock {
  /**
   * The tolerated clock skew. It is below the lease of named locks, so that a leader change does
   * not expire them.
   */
  static final long ERROR_MILLIS_MAX = 30_000;

  /** Database time further ahead than this needs a reset command; a smaller lead is waited out. */
  public static final long WAIT_MILLIS_MAX = 300_000;

  /**
   * The forward jump above which a single node is extra cautious, since a mistake would freeze
   * database time for months. Smaller jumps are normal after a suspend or without a hardware clock.
   */
  private static final long FAR_LEAP_MILLIS = TimeUnit.DAYS.toMillis(30);

  /** How long a jump above {@link #FAR_LEAP_MILLIS} must persist to be accepted. */
  private static final long FAR_LEAP_PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** 2026-01-01. A clock that shows less has not been set yet, and is expected to leap. */
  private static final long SET_MILLIS_MIN = 1_767_225_600_000L;

  /**
   * The result of a clock comparison.
   *
   * @param nanos when it was, by the monotonic clock
   * @param rightMillis the right time then
   * @param ownMillis what this node's clock showed
   */
  private record Compared(long nanos, long rightMillis, long ownMillis) {
    long right(long nanoTime) {
      return rightMillis + since(nanoTime);
    }

    long own(long nanoTime) {
      return ownMillis + since(nanoTime);
    }

    private long since(long nanoTime) {
      return TimeUnit.NANOSECONDS.toMillis(nanoTime - nanos);
    }
  }

  /** Null until the clock was compared. */
  private volatile Compared compared;

  /** Whether writes get the right time though the time of the database is ahead of it. */
  private volatile boolean resets;

  /** On a single node: whether the last comparison found a clock jump that is not yet accepted. */
  private boolean hadLeapt;

  /** When the jump was first seen, by the monotonic clock. */
  private long leaptNanos;

  /**
   * The time for a new write.
   *
   * @param last the time of the database
   */
  long next(long last) {
    long now = now();
    if (last > now) {
      return resets ? now : last;
    }
    if (resets) {
      resets = false;
    }
    return now;
  }

  /**
   * Returns the local time if it is plausible, otherwise the time extrapolated from the last check.
   */
  public long now() {
    return now(System.currentTimeMillis(), System.nanoTime());
  }

  public long now(long ownMillis, long nanoTime) {
    Compared known = compared;
    return known == null || isNear(ownMillis, known.right(nanoTime))
        ? ownMillis
        : known.right(nanoTime);
  }

  private static boolean isNear(long one, long other) {
    return Math.abs(one - other) <= ERROR_MILLIS_MAX;
  }

  /** Lets writes use the correct time while database time is being set back. */
  public void reset() {
    resets = true;
  }

  /** Cancels {@link #reset}, because database time could not be set back. */
  public void resetFailed() {
    resets = false;
  }

  /** Whether the clock must be compared before writes get its time: it may have leapt. */
  public boolean isDoubtful() {
    return isDoubtful(System.currentTimeMillis(), System.nanoTime());
  }

  public boolean isDoubtful(long ownMillis, long nanoTime) {
    Compared known = compared;
    return known == null || !isNear(ownMillis, known.own(nanoTime));
  }

  /**
   * Compares this node's clock with the others. A majority decides; with too few answers the
   * previous result stands. A single node accepts a clock jump once it persists.
   *
   * @param othersAheadMillis by how much the clocks of those that answer are ahead of this node's;
   *     negative if they are behind
   * @param members how many there are, this node included
   * @return by how much this node's clock is ahead of the majority's, negative if it is behind; of
   *     a node alone, a far leap that is not believed yet; 0 if it is right, or nobody can tell
   */
  public synchronized long compare(
      List<Long> othersAheadMillis, int members, long ownMillis, long nanoTime) {
    int majority = members / 2 + 1;
    int clocks = 1 + othersAheadMillis.size();
    List<Long> behind =
        othersAheadMillis.stream().filter(ahead -> ahead < -ERROR_MILLIS_MAX).sorted().toList();
    List<Long> ahead =
        othersAheadMillis.stream()
            .filter(by -> by > ERROR_MILLIS_MAX)
            .sorted(Comparator.reverseOrder())
            .toList();
    if (behind.size() >= majority || ahead.size() >= majority) {
      // The nearest time that the majority has passed, or has not reached yet.
      long right = (behind.size() >= majority ? behind : ahead).get(majority - 1);
      compared = new Compared(nanoTime, ownMillis + right, ownMillis);
      return -right;
    }
    if (clocks - behind.size() >= majority && clocks - ahead.size() >= majority) {
      if (members == 1) {
        return compareAlone(ownMillis, nanoTime);
      }
      believe(ownMillis, nanoTime);
    }
    return 0;
  }

  private long compareAlone(long ownMillis, long nanoTime) {
    long expected = now(ownMillis, nanoTime);
    long leap = ownMillis - expected;
    boolean far = leap > FAR_LEAP_MILLIS && expected >= SET_MILLIS_MIN;
    if (leap == 0 || (hadLeapt && (!far || nanoTime - leaptNanos >= FAR_LEAP_PATIENCE_NANOS))) {
      believe(ownMillis, nanoTime);
      return 0;
    }
    if (!hadLeapt) {
      hadLeapt = true;
      leaptNanos = nanoTime;
    }
    return far ? leap : 0;
  }

  private void believe(long ownMillis, long nanoTime) {
    compared = new Compared(nanoTime, ownMillis, ownMillis);
    hadLeapt = false;
  }
}
