package dev.lockstep.server.log;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The time in which a leader knows that no other member leads, so that it need not ask for each
 * read (Raft thesis, 6.4.1). Safe for use by several threads.
 *
 * <p>A lease counts from the moment at which the leader <i>asked</i> a majority that then confirmed
 * it. The next leader needs the vote of one of that majority, which comes later than that moment,
 * and it counts each vote only {@link #VOTE_DELAY_MILLIS} after it came. By then the lease is over.
 */
public final class ReadLease {
  /** The agreed format from which on all members wait before they count a vote. */
  public static final int FORMAT = 2;

  /** Part of that format, as is the next one. */
  static final long MILLIS = 40;

  /** Longer than a lease by what clocks may drift; shorter than the shortest election timeout. */
  public static final long VOTE_DELAY_MILLIS = 60;

  private static final long NANOS = TimeUnit.MILLISECONDS.toNanos(MILLIS);

  /** When a leader asked the others, and how often its lease had been given up by then. */
  public record Question(long term, long epoch, long nanos, long wallMillis) {}

  private final LongSupplier nanoTime;
  private final LongSupplier wallMillis;

  /** The latest one that a majority has confirmed, or null. */
  private volatile Question confirmed;

  private volatile boolean renewing;
  private long epoch;
  private int changesOfMembers;
  private long resignedTerm;

  /** Both clocks count: the monotonic one stands still while a machine sleeps. */
  public ReadLease(LongSupplier nanoTime, LongSupplier wallMillis) {
    this.nanoTime = nanoTime;
    this.wallMillis = wallMillis;
  }

  /** To be called while this member leads the term, before it asks the others. */
  public synchronized Question ask(long term) {
    return new Question(term, epoch, nanoTime.getAsLong(), wallMillis.getAsLong());
  }

  /** A majority has answered that it follows. */
  public synchronized void confirm(Question question) {
    if (question.epoch() == epoch
        && changesOfMembers == 0
        && question.term() > resignedTerm
        && (confirmed == null || question.nanos() - confirmed.nanos() > 0)) {
      confirmed = question;
      renewing = false;
    }
  }

  /** Whether nobody leads a later term than this one now. */
  public boolean holds(long term) {
    Question since = confirmed;
    return since != null
        && since.term() == term
        && nanoTime.getAsLong() - since.nanos() < NANOS
        && Math.abs(wallMillis.getAsLong() - since.wallMillis()) < MILLIS;
  }

  /**
   * Whether the caller is to ask the others again; true about once, when half the lease is over.
   */
  public boolean takeRenewal() {
    Question since = confirmed;
    if (renewing || since == null || nanoTime.getAsLong() - since.nanos() < NANOS / 2) {
      return false;
    }
    renewing = true;
    return true;
  }

  /** No lease for the rest of the term: a successor that the leader names does not wait. */
  public synchronized void resign(long term) {
    resignedTerm = Math.max(resignedTerm, term);
    confirmed = null;
  }

  /** No lease until {@link #membersChanged}: majorities before and after need not overlap. */
  public synchronized void membersChanging() {
    changesOfMembers++;
    confirmed = null;
  }

  /** Questions from now on count again. */
  public synchronized void membersChanged() {
    changesOfMembers--;
    epoch++;
  }
}
