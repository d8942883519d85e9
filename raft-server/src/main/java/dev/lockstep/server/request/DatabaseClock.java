package dev.lockstep.server.request;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Supplies the timestamps that the leader assigns to writes. Thread-safe.
 *
 * <p>These timestamps never decrease. If one write were dated a year ahead, all writes would get
 * that same timestamp for a year. Timestamps would also stand still under a leader whose clock is
 * behind. The local clock is therefore trusted only while it agrees with the other members' clocks.
 * Between comparisons, time is extrapolated with the monotonic clock.
 */
public final class DatabaseClock {
  /**
   * The largest tolerated difference between two nodes' clocks. It is shorter than the lease of a
   * named lock; otherwise a new leader with a fast clock could expire all such locks at once.
   */
  static final long ERROR_MILLIS_MAX = 30_000;

  /**
   * The longest that the database waits for real time to catch up when its latest timestamp is in
   * the future. Meanwhile, new writes reuse that timestamp. If the timestamp is further ahead, the
   * database clock must be reset explicitly.
   */
  public static final long WAIT_MILLIS_MAX = 300_000;

  /**
   * If the system clock jumps forward by more than this, a single-node cluster ignores the jump for
   * several minutes. Timestamps of writes never decrease, so accepting a wrong jump would freeze
   * them for months. Smaller jumps are normal after a suspend or without a hardware clock.
   */
  private static final long FAR_LEAP_MILLIS = TimeUnit.DAYS.toMillis(30);

  /**
   * How long a single-node cluster ignores a very large forward jump of the system clock before
   * accepting the new time.
   */
  private static final long FAR_LEAP_WAIT_NANOS = TimeUnit.MINUTES.toNanos(5);

  /**
   * 2026-01-01. A system clock showing an earlier time has not been set, and is expected to jump.
   */
  private static final long SET_MILLIS_MIN = 1_767_225_600_000L;

  /**
   * The result of comparing this node's clock with the other members' clocks.
   *
   * @param nanos the time of the comparison, by the monotonic clock
   * @param rightMillis the time that was accepted as correct
   * @param ownMillis the time that this node's clock showed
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

  /** The latest comparison with the other members' clocks, or null before the first comparison. */
  private final AtomicReference<Compared> compared;

  /**
   * Whether an operator is setting the database clock back. New writes then get the current time,
   * even if earlier writes have later timestamps.
   */
  private volatile boolean resets;

  /**
   * Whether the last check found that the system clock had jumped, and the new time is not trusted
   * yet. Used only in a single-node cluster.
   */
  private boolean hadLeapt;

  /** When a jump of the system clock was first noticed, according to {@code System.nanoTime()}. */
  private long leaptNanos;

  public DatabaseClock() {
    this(new AtomicReference<>());
  }

  private DatabaseClock(AtomicReference<Compared> compared) {
    this.compared = compared;
  }

  /**
   * Returns a clock that follows this one's comparisons, but is {@linkplain #reset reset} alone.
   */
  public DatabaseClock forDatabase() {
    return new DatabaseClock(compared);
  }

  /**
   * Returns the timestamp for a new write.
   *
   * @param last the latest timestamp that the database has used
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
   * Returns the current time in epoch milliseconds, normally from the system clock. If that clock
   * seems wrong, returns an estimate instead. The estimate is the time accepted at the last
   * comparison with the other nodes' clocks, plus the time elapsed since.
   */
  public long now() {
    return now(System.currentTimeMillis(), System.nanoTime());
  }

  public long now(long ownMillis, long nanoTime) {
    Compared known = compared.get();
    return known == null || isNear(ownMillis, known.right(nanoTime))
        ? ownMillis
        : known.right(nanoTime);
  }

  private static boolean isNear(long one, long other) {
    return Math.abs(one - other) <= ERROR_MILLIS_MAX;
  }

  /**
   * Allows the timestamps of new writes to go back to the current time. Called when an operator
   * resets a database clock that has run ahead.
   */
  public void reset() {
    resets = true;
  }

  /** Cancels {@link #reset}, because database time could not be set back. */
  public void resetFailed() {
    resets = false;
  }

  /**
   * Returns whether the local clock may have jumped, and must be compared with the other members'
   * clocks before it is used for writes.
   */
  public boolean isDoubtful() {
    return isDoubtful(System.currentTimeMillis(), System.nanoTime());
  }

  public boolean isDoubtful(long ownMillis, long nanoTime) {
    Compared known = compared.get();
    return known == null || !isNear(ownMillis, known.own(nanoTime));
  }

  /**
   * Checks this node's clock against the other members' clocks, and adopts the majority's time if
   * the local clock is wrong. If too few members responded, the previous check's result stays in
   * effect. A single-node cluster has nothing to compare with, and trusts a clock jump once it has
   * persisted.
   *
   * @param othersAheadMillis how far each responding node's clock is ahead of the local clock;
   *     negative if behind
   * @param members the cluster size, including this node
   * @return how far the local clock is ahead of the majority, negative if behind; on a single node,
   *     the size of a large jump that is not yet accepted; 0 if the clock is correct or cannot be
   *     judged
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
      // This node's clock is wrong: a majority of the nodes are far ahead of it, or a majority are
      // far behind. Correct the time by the largest amount by which a whole majority differs. For
      // example, if the other two of three nodes are 60 s and 90 s ahead, add 60 s.
      long right = (behind.size() >= majority ? behind : ahead).get(majority - 1);
      compared.set(new Compared(nanoTime, ownMillis + right, ownMillis));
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
    if (leap == 0 || (hadLeapt && (!far || nanoTime - leaptNanos >= FAR_LEAP_WAIT_NANOS))) {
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
    compared.set(new Compared(nanoTime, ownMillis, ownMillis));
    hadLeapt = false;
  }
}
