package dev.lockstep.server.transaction;

import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.NoteLockHolders;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.BlockingBudget;
import dev.lockstep.server.transaction.state.TransactionView;
import dev.lockstep.sql.runtime.FirstFormat;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Prepares the open transactions for a change of the leader. Before a planned one, it lets the
 * short ones end. At all times, it keeps the log's note of {@link ReturningHolders} current.
 * Thread-safe.
 */
public final class Handover {
  /** The longest time for which open transactions delay a planned change. */
  private static final long DRAIN_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long NOTE_MILLIS_MAX = 1_000;

  /** A transaction that pauses for longer is not about to end. */
  private static final long PAUSE_MILLIS = 1_000;

  /** The note is repeated for the members that have restarted. */
  private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final TransactionContext context;
  private final Collection<ActiveTransaction> open;
  private final ReturningHolders returning;

  /** The number of planned changes that are under way. */
  private final AtomicInteger changes = new AtomicInteger();

  /** When these changes stop waiting for open transactions. */
  private volatile long drainedNanos;

  private volatile long notedNanos;

  Handover(
      TransactionContext context, Collection<ActiveTransaction> open, ReturningHolders returning) {
    this.context = context;
    this.open = open;
    this.returning = returning;
  }

  /** Whether new transactions must wait. */
  public boolean isUnderWay() {
    return changes.get() > 0;
  }

  /**
   * Holds new transactions back until {@link #end}, waits for the open ones for a bounded time, and
   * notes those that still have locks.
   */
  public void begin(ReplicatedLog log) {
    if (changes.getAndIncrement() == 0) {
      drainedNanos = System.nanoTime() + DRAIN_NANOS_MAX;
    }
    while (mayAnyEndSoon()
        && System.nanoTime() - drainedNanos < 0
        && !Thread.currentThread().isInterrupted()) {
      Blocking.run(() -> LockSupport.parkNanos(POLL_NANOS));
    }
    Set<Long> holders = holders(true);
    if (mayNote(log.status()) && !(holders.isEmpty() && returning.noted().isEmpty())) {
      Blocking.await(note(log, holders), NOTE_MILLIS_MAX);
    }
  }

  /** Admits new transactions again, whether or not the leader has changed. */
  public void end() {
    changes.decrementAndGet();
  }

  private boolean mayAnyEndSoon() {
    long now = context.nanoTime.getAsLong();
    Map<Long, TransactionView> views = new HashMap<>();
    open.forEach(each -> views.put(each.id(), each.view(now)));
    // A waiter can only end after its blocker, which may have ended just now.
    return views.values().stream()
        .anyMatch(view -> view.idleMillis() < PAUSE_MILLIS && !views.containsKey(view.waitsFor()));
  }

  /** Notes the holders that have paused, in case this node fails. Call periodically. */
  public void sweep(ReplicatedLog log) {
    // Any entry would undo a slow step, or the work that a long transaction has on the writer.
    if (isUnderWay()
        || !mayNote(log.status())
        || context.writer.lock().isRunningFor(BlockingBudget.SHORT_MILLIS)
        || open.stream().anyMatch(ActiveTransaction::isLong)) {
      return;
    }
    Set<Long> holders = holders(false);
    if (!holders.equals(returning.noted())
        || (!holders.isEmpty() && System.nanoTime() - notedNanos > REPEAT_NANOS)) {
      var unused = note(log, holders);
    }
  }

  private boolean mayNote(LogStatus status) {
    return status.leads()
        && !returning.areAwaited()
        && context.replica.format() >= FirstFormat.LOCK_HOLDERS
        && context.replica.members().members().size() > 1;
  }

  /** Returns the seeds of all holders, or only of those that have paused at some time. */
  private Set<Long> holders(boolean all) {
    long now = context.nanoTime.getAsLong();
    Set<Long> noted = returning.noted();
    return open.stream()
        .filter(ActiveTransaction::isReturningHolder)
        .filter(each ->
            all || noted.contains(each.start.seed()) || each.view(now).idleMillis() >= PAUSE_MILLIS)
        .map(each -> each.start.seed())
        .limit(NoteLockHolders.SEEDS_MAX)
        .collect(Collectors.toSet());
  }

  private CompletableFuture<Void> note(ReplicatedLog log, Set<Long> holders) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    notedNanos = System.nanoTime();
    log.propose(
        log.status().term(),
        CommandProposal.of(
            new NoteLockHolders(context.database, List.copyOf(holders)),
            (result, index) -> done.complete(null),
            failure -> done.complete(null)));
    return done;
  }
}
