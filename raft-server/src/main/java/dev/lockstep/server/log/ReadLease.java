package dev.lockstep.server.log;

import dev.lockstep.sql.runtime.FirstFormat;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The period in which a leader knows that no other member leads, and so can serve reads without a
 * heartbeat round (Raft thesis, 6.4.1). Thread-safe.
 *
 * <p>The lease starts when the leader <i>sends</i> heartbeats that a majority then acknowledges.
 * The next leader needs a later vote from a member of that majority, and counts each vote only
 * {@link #VOTE_DELAY_MILLIS} after its arrival. By then the lease has expired.
 */
public final class ReadLease {

  /**
   * The duration of a read lease. Leases are safe only if all members use the same value here and
   * for {@code VOTE_DELAY_MILLIS}, so format version {@link FirstFormat#READ_LEASE} fixes both
   * values.
   */
  static final long MILLIS = 40;

  /**
   * How long a candidate waits before it counts a received vote. The delay exceeds the lease
   * duration by a margin for clock drift, and is below the shortest election timeout.
   */
  public static final long VOTE_DELAY_MILLIS = 60;

  private static final long NANOS = TimeUnit.MILLISECONDS.toNanos(MILLIS);

  /**
   * A round of heartbeats, by which the leader asks the followers to confirm its leadership.
   *
   * @param epoch how often the lease had been revoked when the round started
   * @param nanos the round's start by the monotonic clock
   * @param wallMillis the round's start by the wall clock
   */
  public record HeartbeatRound(long term, long epoch, long nanos, long wallMillis) {}

  private final LongSupplier nanoTime;
  private final LongSupplier wallMillis;

  /** The latest round that a majority has acknowledged, or null. */
  private volatile HeartbeatRound confirmed;

  private volatile boolean renewing;
  private long epoch;
  private int changesOfMembers;
  private long resignedTerm;

  /**
   * Creates a lease that is timed by both the monotonic clock and the wall clock, because the
   * monotonic clock stops while the machine is suspended.
   */
  public ReadLease(LongSupplier nanoTime, LongSupplier wallMillis) {
    this.nanoTime = nanoTime;
    this.wallMillis = wallMillis;
  }

  /** Records the start of a heartbeat round. Call as leader, before sending the heartbeats. */
  public synchronized HeartbeatRound beginRound(long term) {
    return new HeartbeatRound(term, epoch, nanoTime.getAsLong(), wallMillis.getAsLong());
  }

  /**
   * Renews the lease after a majority has acknowledged a round of heartbeats ({@code heartbeats}).
   */
  public synchronized void confirm(HeartbeatRound heartbeats) {
    if (heartbeats.epoch() == epoch
        && changesOfMembers == 0
        && heartbeats.term() > resignedTerm
        && (confirmed == null || heartbeats.nanos() - confirmed.nanos() > 0)) {
      confirmed = heartbeats;
      renewing = false;
    }
  }

  /** Whether the lease is valid, which proves that no later term has a leader. */
  public boolean holds(long term) {
    HeartbeatRound since = confirmed;
    return since != null
        && since.term() == term
        && nanoTime.getAsLong() - since.nanos() < NANOS
        && Math.abs(wallMillis.getAsLong() - since.wallMillis()) < MILLIS;
  }

  /**
   * Returns whether the caller should renew the lease now, which is due once half of the lease has
   * elapsed. Normally only the first caller gets true. The method takes no lock, so concurrent
   * callers occasionally get true as well.
   */
  public boolean takeRenewal() {
    HeartbeatRound since = confirmed;
    if (renewing || since == null || nanoTime.getAsLong() - since.nanos() < NANOS / 2) {
      return false;
    }
    renewing = true;
    return true;
  }

  /**
   * Gives up the lease for the rest of the term. A leadership transfer requires this, because the
   * successor counts its votes without waiting for the lease to expire.
   */
  public synchronized void resign(long term) {
    resignedTerm = Math.max(resignedTerm, term);
    confirmed = null;
  }

  /**
   * Suspends the lease until {@link #membersChanged} is called, because the majorities before and
   * after a membership change need not overlap.
   */
  public synchronized void membersChanging() {
    changesOfMembers++;
    confirmed = null;
  }

  /**
   * Records that a membership change, during which the lease was suspended, has ended. Only
   * heartbeats sent from now on can establish a new lease.
   */
  public synchronized void membersChanged() {
    changesOfMembers--;
    epoch++;
  }
}
