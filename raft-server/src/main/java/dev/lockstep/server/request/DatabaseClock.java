package dev.lockstep.server.request;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The time that writes get while this node leads. It never goes back, and the node's own clock is
 * believed only as far as the other members' clocks bear it out: one write with a clock that is a
 * year ahead would have the time of the database stand still for a year, and so would a leader
 * whose clock is behind. Between two comparisons the monotonic clock tells how late it is. Safe for
 * use by several threads.
 */
public final class DatabaseClock {
  /**
   * How far a clock may be off. Named locks live longer without being renewed, so that nobody loses
   * one when another node leads.
   */
  static final long ERROR_MILLIS_MAX = 30_000;

  /** The time of the database that is farther ahead is worth a command; the rest passes. */
  public static final long WAIT_MILLIS_MAX = 300_000;

  /**
   * A node alone that believes such a leap ahead by mistake has its time stand still for months.
   * Shorter ones are what a machine sleeps, or is switched off without a clock of its own.
   */
  private static final long FAR_LEAP_MILLIS = TimeUnit.DAYS.toMillis(30);

  /** How long such a leap must last. */
  private static final long FAR_LEAP_PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** 2026-01-01. A clock that shows less has not been set yet, and is expected to leap. */
  private static final long SET_MILLIS_MIN = 1_767_225_600_000L;

  /**
   * What the last comparison has found.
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

  /** Of a node alone: whether its clock had leapt at the last comparison, and was not believed. */
  private boolean hadLeapt;

  /** When that was found first, by the monotonic clock. */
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

  /** The time, as far as it is believed. */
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

  /** Has new writes get the right time, until that of the database is right, too. */
  public void reset() {
    resets = true;
  }

  /** The time of the database was not set back: it goes on from where it is. */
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
   * Compares the node's clock with the others. A majority of all members decides; if too few
   * answer, what was known goes on. There is nobody to ask for a node alone: its clock may leap if
   * it stays there.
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
