package dev.lockstep.server.transaction;

import dev.lockstep.server.transaction.ProvisionalTransaction.State;
import dev.lockstep.sql.rows.Footprint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Whose request may be worked on: any whose rows no other transaction has. The others wait, first
 * come first served, those that have begun before those that have not. Rows of an idle transaction
 * are lent. All this only spares clients a 40001; commits are certified anyway. Knows neither
 * threads nor clocks; guarded by the registry.
 */
final class Turns {
  /** A turn in which fewer requests have come is not over yet: clients are slow, or far away. */
  private static final int REQUESTS_MIN = 64;

  /** After so many times its share of time a turn is over all the same. */
  private static final int SHARES_MAX = 4;

  /** Transactions that have rows at the same time; each request is compared with all of them. */
  private static final int HOLDERS_MAX = 128;

  private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final TransactionOptions options;
  private final LendingPatience patience;
  private final TransactionCounters counters;
  private final Set<ProvisionalTransaction> begun = new LinkedHashSet<>();
  private final Set<ProvisionalTransaction> fresh = new LinkedHashSet<>();

  /** Those that have rows and have not lent them, the oldest first. */
  private final Set<ProvisionalTransaction> holders = new LinkedHashSet<>();

  private final Habits habits = new Habits();

  private int proposed;
  private long proposedBytes;

  Turns(TransactionOptions options, TransactionCounters counters) {
    this.options = options;
    this.patience = new LendingPatience(options);
    this.counters = counters;
  }

  int waiting() {
    return begun.size() + fresh.size();
  }

  /** How many others wait for their turn, or have just had one. */
  int busyBeside(ProvisionalTransaction transaction, long now) {
    int busy = waiting();
    for (ProvisionalTransaction holder : holders) {
      if (holder != transaction
          && holder.state == State.ACTIVE
          && now - holder.activeNanos < BUSY_NANOS) {
        busy++;
      }
    }
    return busy;
  }

  int proposed() {
    return proposed;
  }

  List<ProvisionalTransaction> allWaiting() {
    List<ProvisionalTransaction> all = new ArrayList<>(begun);
    all.addAll(fresh);
    return all;
  }

  void addProposed(int bytes) {
    proposed++;
    proposedBytes += bytes;
  }

  void removeProposed(int bytes) {
    proposed--;
    proposedBytes -= bytes;
  }

  boolean holds(ProvisionalTransaction transaction) {
    return holders.contains(transaction);
  }

  /** Whether somebody else has one of these rows. */
  boolean isHeldByOthers(ProvisionalTransaction transaction, Footprint rows) {
    return holders.stream()
        .anyMatch(other -> other != transaction && other.claims.held.conflicts(rows));
  }

  /** A request waits for its turn, which {@link #next} may give it at once. */
  void queue(ProvisionalTransaction transaction, Intent intent, long now) {
    Claims claims = transaction.claims;
    if (claims.habit == null) {
      claims.habit = habits.of(intent.text());
      claims.beganUnknown = claims.habit.isNew();
    }
    claims.want(intent, transaction.isLong());
    if (transaction.state == State.WAITING) {
      return;
    }
    if (holds(transaction)) {
      patience.notePause(now - transaction.activeNanos);
    }
    (transaction.hadTurn ? begun : fresh).add(transaction);
    transaction.state = State.WAITING;
    transaction.waitsNanos = now;
    claims.passedByYounger = false;
  }

  /**
   * A request has looked up its rows, and takes all or none. So it does not hold a row by one key
   * while it waits for another.
   *
   * @param complete false if it is going to look again
   * @return false if it must wait for them
   */
  boolean takeFound(ProvisionalTransaction transaction, Footprint found, boolean complete) {
    Claims claims = transaction.claims;
    // With a whole table it has to go one at a time.
    if (found.isWide() && !claims.wanted.isWide()) {
      return false;
    }
    claims.wanted.add(found);
    for (ProvisionalTransaction holder : holders) {
      if (standsBefore(holder, transaction) && claims.conflictsWith(holder.claims)) {
        return false;
      }
    }
    if (complete) {
      claims.takeWanted();
    }
    return true;
  }

  void learnFrom(ProvisionalTransaction committing) {
    habits.learnFrom(committing.claims);
  }

  /** Its client has given up the request that waits, and may send another. */
  void giveUp(ProvisionalTransaction transaction) {
    leaveQueue(transaction);
    transaction.state =
        holds(transaction) ? State.ACTIVE : transaction.hadTurn ? State.LENT : State.NEW;
  }

  private void leaveQueue(ProvisionalTransaction transaction) {
    (transaction.hadTurn ? begun : fresh).remove(transaction);
    transaction.claims.blocker = null;
  }

  /** The transaction is over, or proposed: the next ones need not wait until it is applied. */
  void remove(ProvisionalTransaction transaction) {
    leaveQueue(transaction);
    holders.remove(transaction);
    transaction.claims.passed.clear();
    habits.left(transaction.claims);
  }

  /** Others may have its rows, until its next request has had its turn. */
  void lend(ProvisionalTransaction holder) {
    remove(holder);
    holder.state = State.LENT;
    holder.claims.overtaken = true;
  }

  /** Gives their turn to all that can have it now, and returns them. */
  List<ProvisionalTransaction> next(long now) {
    if (waiting() == 0) {
      return List.of();
    }
    boolean full =
        proposed >= options.proposedMax()
            || (proposed > 0 && proposedBytes >= options.proposedBytesMax());
    List<ProvisionalTransaction> granted = new ArrayList<>(1);
    do {
      for (ProvisionalTransaction waiting : allWaiting()) {
        if ((!full || holds(waiting)) && tryGrant(waiting, now)) {
          granted.add(waiting);
        }
      }
    } while (endDeadlock());
    return granted;
  }

  private boolean tryGrant(ProvisionalTransaction waiting, long now) {
    Claims claims = waiting.claims;
    ProvisionalTransaction known = claims.blocker;
    if (known != null
        && holds(known)
        && (claims.blockerHasRows || blocks(known, waiting))
        && nanosUntilLent(known, waiting, now) > 0) {
      return false;
    }
    List<ProvisionalTransaction> lenders = new ArrayList<>(0);
    for (ProvisionalTransaction holder : holders) {
      if (blocks(holder, waiting)) {
        if (nanosUntilLent(holder, waiting, now) > 0) {
          claims.blocker = holder;
          claims.blockerHasRows = claims.needs(holder.claims.held);
          claims.passedByYounger |= holder.beganNanos - waiting.waitsNanos > 0;
          return false;
        }
        lenders.add(holder);
      }
    }
    claims.blocker = lenders.isEmpty() && !waiting.hadTurn ? aheadOf(waiting, now) : null;
    claims.blockerHasRows = false;
    if (claims.blocker != null) {
      return false;
    }
    for (ProvisionalTransaction lender : lenders) {
      counters.lent();
      if (hasRowsOf(lender, waiting)) {
        lend(lender);
      }
    }
    grant(waiting, now);
    return true;
  }

  /**
   * Who has waited longer for the same rows, and would starve if new ones kept passing; or null.
   */
  private ProvisionalTransaction aheadOf(ProvisionalTransaction waiting, long now) {
    for (Set<ProvisionalTransaction> queue : List.of(begun, fresh)) {
      for (ProvisionalTransaction earlier : queue) {
        if (earlier == waiting) {
          return null;
        }
        // New ones may come to its rows with a later request, and again and again.
        boolean starves =
            now - earlier.waitsNanos > patience.nanos() && earlier.claims.passedByYounger;
        if (starves || earlier.claims.wanted.conflicts(waiting.claims.wanted)) {
          return earlier;
        }
      }
    }
    return null;
  }

  private void grant(ProvisionalTransaction transaction, long now) {
    Claims claims = transaction.claims;
    leaveQueue(transaction);
    if (holders.add(transaction)) {
      transaction.turnNanos = now;
      transaction.turnRequests = 0;
    } else {
      // Waiting is no part of its share of time.
      transaction.turnNanos += now - transaction.waitsNanos;
    }
    habits.granted(claims);
    claims.granted();
    // Several that are proposed will probably be applied before this one, which undoes its steps.
    claims.besideOthers = holders.size() > 1 || proposed > 1;
    transaction.state = State.ACTIVE;
    transaction.requesting = true;
    transaction.hadTurn = true;
    transaction.turnRequests++;
    transaction.activeNanos = now;
  }

  private boolean blocks(ProvisionalTransaction holder, ProvisionalTransaction waiting) {
    if (!standsBefore(holder, waiting)) {
      return false;
    }
    // A scan keeps the writer, and steps of others would undo those for which the log is held.
    boolean hasWriter = (holder.requesting && holder.claims.wanted.isWide()) || holder.hasLog();
    return hasWriter
        || habits.keepsOut(holder.claims, waiting.claims)
        || hasRowsOf(holder, waiting);
  }

  /** Whether it is another one, and has not given way. */
  private static boolean standsBefore(
      ProvisionalTransaction holder, ProvisionalTransaction waiting) {
    return holder != waiting
        && !(waiting.claims.passed.contains(holder) && holder.claims.overtaken);
  }

  private boolean hasRowsOf(ProvisionalTransaction holder, ProvisionalTransaction waiting) {
    boolean makesRoom =
        holders.size() >= HOLDERS_MAX && !holds(waiting) && holder == holders.iterator().next();
    return makesRoom || waiting.claims.conflictsWith(holder.claims);
  }

  /**
   * Where transactions wait for each other in a circle, one gives way: the youngest, but rather one
   * that has read nothing. It goes on after the other, and is lost if it sees something else then.
   *
   * @return whether there was such a circle
   */
  private boolean endDeadlock() {
    for (ProvisionalTransaction first : begun) {
      List<ProvisionalTransaction> circle = circleFrom(first);
      if (!circle.isEmpty()) {
        ProvisionalTransaction winner =
            Collections.min(
                circle,
                Comparator.comparingInt(this::harmOfPassing)
                    .thenComparingLong(each -> -each.claims.blocker.number()));
        ProvisionalTransaction victim = winner.claims.blocker;
        winner.claims.passed.add(victim);
        winner.claims.blocker = null;
        victim.claims.overtaken = true;
        habits.deadlocked(victim.claims, winner.claims);
        counters.deadlock();
        return true;
      }
    }
    return false;
  }

  /** How likely it is that the one whom this one waits for is lost if it gives way. */
  private int harmOfPassing(ProvisionalTransaction waiting) {
    ProvisionalTransaction blocker = waiting.claims.blocker;
    return !hasRowsOf(blocker, waiting) ? 0 : blocker.claims.hasRead() ? 2 : 1;
  }

  private List<ProvisionalTransaction> circleFrom(ProvisionalTransaction first) {
    List<ProvisionalTransaction> path = new ArrayList<>();
    ProvisionalTransaction next = first;
    do {
      path.add(next);
      next = next.claims.blocker;
    } while (next != null && next != first && path.size() < begun.size());
    return next == first ? path : List.of();
  }

  /**
   * How long until a holder lends to one that waits, if it does nothing; 0 or less for at once. Not
   * while it has the log for itself: the other one's commit would have to wait.
   */
  private long nanosUntilLent(
      ProvisionalTransaction holder, ProvisionalTransaction waiting, long now) {
    if (holder.requesting || holder.state != State.ACTIVE || holder.hasLog()) {
      return Long.MAX_VALUE;
    }
    long idle = holder.activeNanos + patience.nanos() - now;
    if (idle <= 0
        && waiting.resembles(holder)
        && (waiting.claims.habit.isContended() || hasRowsOf(holder, waiting))) {
      idle = holder.activeNanos + patience.ofAlikeNanos() - now;
    }
    long share = TimeUnit.MILLISECONDS.toNanos(options.turnMillis());
    return Math.min(
        idle,
        holder.turnNanos + (holder.turnRequests < REQUESTS_MIN ? SHARES_MAX : 1) * share - now);
  }

  /**
   * @return after how many nanoseconds somebody should ask for the {@link #next} again, or 0 if
   *     nobody waits for a holder
   */
  long nanosUntilLook(long now) {
    if (waiting() == 0 || holders.isEmpty()) {
      return 0;
    }
    long least = patience.nanos();
    for (ProvisionalTransaction waiting : allWaiting()) {
      ProvisionalTransaction blocker = waiting.claims.blocker;
      long left = blocker == null ? 0 : nanosUntilLent(blocker, waiting, now);
      least = left > 0 ? Math.min(least, left) : least;
    }
    return Math.max(1, least);
  }
}
