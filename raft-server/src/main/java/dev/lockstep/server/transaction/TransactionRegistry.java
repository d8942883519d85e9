package dev.lockstep.server.transaction;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.keys.RowidAllocator;
import dev.lockstep.server.lock.Alarm;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.policy.TransactionPolicy;
import dev.lockstep.server.share.Share;
import dev.lockstep.server.transaction.range.AppliedChanges;
import dev.lockstep.server.transaction.shared.ProposedWrites;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.LogHold;
import dev.lockstep.server.transaction.state.TransactionCounters.Event;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionOptions;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.server.transaction.state.TransactionState;
import dev.lockstep.server.transaction.state.TransactionState.Phase;
import dev.lockstep.server.transaction.state.TransactionView;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.error.SqlState;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tracks the open transactions on the leader until their commits are applied. The registry listens
 * to the replica's events; the replica itself is unaware of open transactions. Thread-safe.
 */
public final class TransactionRegistry implements ReplicaListener, AutoCloseable {
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  /**
   * The memory budget for the statements of all open transactions. It is normally an eighth of the
   * heap. On a small heap it is up to a quarter, to fit one maximum-size transaction and some small
   * ones.
   */
  private static final long STEP_BYTES_MAX =
      Math.max(
          HEAP_BYTES / 8,
          Math.min(TransactionOptions.SCRIPT_BYTES_MAX + (4 << 20), HEAP_BYTES / 4));

  /**
   * A transaction counts as busy for this long after a request, because its next request is likely
   * to follow soon.
   */
  private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final TransactionContext context;
  private final Alarm alarm;
  private final Map<Long, ActiveTransaction> open = new ConcurrentSkipListMap<>();
  private final Host host = new Host();
  private final ReturningHolders returning;
  private final Handover handover;

  // The bytes reserved by each transaction, by transaction id. Guarded by {@code this}.
  private final Map<Long, Long> heldBytes = new HashMap<>();
  private long stepBytesMax = STEP_BYTES_MAX;
  private Share stepBytes = Share.whole();

  private boolean leads;

  /** Whether a hung statement was detected. Written only by {@link #expire}. */
  private volatile boolean hangs;

  private TransactionRegistry(TransactionContext context, Alarm alarm) {
    this.context = context;
    this.alarm = alarm;
    this.returning = new ReturningHolders(context.nanoTime);
    this.handover = new Handover(context, open.values(), returning);
  }

  public ReturningHolders returningHolders() {
    return returning;
  }

  public Handover handover() {
    return handover;
  }

  public ProposedWrites proposedWrites() {
    return context.proposed;
  }

  /**
   * Creates a registry and adds it as a listener to the replica. Call before the replica's log
   * starts.
   *
   * @param analyzer the analyzer for the replica's database; the registry does not notify it of
   *     schema changes
   */
  public static TransactionRegistry open(
      String database,
      Replica replica,
      StatementAnalyzer analyzer,
      TransactionOptions options,
      LongSupplier nanoTime,
      Alarm alarm) {
    TransactionRegistry registry =
        new TransactionRegistry(
            new TransactionContext(database, replica, analyzer, options, nanoTime, alarm), alarm);
    replica.addListener(registry);
    return registry;
  }

  /** Shares the memory for statements with other databases. Call before the first transaction. */
  public synchronized void shareMemory(Share share) {
    stepBytes = share;
  }

  private final class Host implements ActiveTransaction.Host {
    /**
     * Sets a transaction's memory reservation, or returns false if the budget would be exceeded. A
     * transaction may exceed the budget if no other transaction has a reservation.
     */
    @Override
    public boolean reserveMemory(long id, long bytes) {
      synchronized (TransactionRegistry.this) {
        long others = stepBytes.used() - heldBytes.getOrDefault(id, 0L);
        if (!open.containsKey(id)) {
          // Reserve nothing: the transaction has already ended, so the memory would never be
          // released.
          return true;
        } else if (others > 0 && others + bytes > stepBytes.limit(stepBytesMax)) {
          return false;
        }
        heldBytes.put(id, bytes);
        stepBytes.set(others + bytes);
        return true;
      }
    }

    @Override
    public void ended(long id) {
      synchronized (TransactionRegistry.this) {
        open.remove(id);
        stepBytes.add(-Objects.requireNonNullElse(heldBytes.remove(id), 0L));
      }
    }
  }

  /**
   * Begins a transaction; never blocks. The caller must end it with {@link
   * ActiveTransaction#rollback} or {@link ActiveTransaction#commit}, unless the transaction has
   * thrown {@link TransactionLostException}.
   */
  public ActiveTransaction begin(TransactionStart start) {
    return begin(start, start.limits().cappedBy(limits()), context.options.stepMillisMax());
  }

  public ActiveTransaction begin(
      TransactionStart start, TransactionLimits limits, long budgetMillis) {
    context.counters.count(Event.BEGUN);
    ActiveTransaction transaction;
    synchronized (this) {
      long id = context.lastOwnerId.incrementAndGet();
      transaction = new ActiveTransaction(context, host, id, start, limits, budgetMillis);
      if (leads) {
        open.put(id, transaction);
        return transaction;
      }
    }
    transaction.state().lose(SqlState.CANNOT_CONNECT_NOW, "this node does not lead");
    return transaction;
  }

  /**
   * Ends the transaction with this clock and seed, which its client is about to resume. This node
   * may not have noticed that the old connection is lost, and the old locks would block the replay.
   * Blocks while its commit is in the log, because the next holders of its rows must see that
   * commit.
   */
  public void supersede(long clock, long seed) {
    for (ActiveTransaction each : open.values()) {
      if (each.start.clock() == clock && each.start.seed() == seed) {
        // If the resumption is the outdated one, this SQLSTATE makes the client resume once more.
        each.state()
            .endAfterCommit(
                new TransactionLostException(
                    SqlState.CANNOT_CONNECT_NOW,
                    "the transaction was resumed on another connection"),
                limits().turnMillisMax());
      }
    }
  }

  /**
   * Sets the factory for log holds. A hold is a barrier with which a long transaction temporarily
   * keeps other writes out of the Raft log. Call once, before the first transaction.
   */
  public void useHolds(LogHold.Source source) {
    context.holds = source;
  }

  /** Lowers the memory budget for the statements of all open transactions. For tests. */
  synchronized void limitSteps(long bytesMax) {
    stepBytesMax = bytesMax;
  }

  public TransactionContext context() {
    return context;
  }

  public TransactionPolicy policy() {
    return context.policy;
  }

  /** Returns the allocator of generated keys. */
  public RowidAllocator keys() {
    return context.keys;
  }

  /** Returns this node's time and size limits for a transaction. */
  public TransactionLimits limits() {
    return context.options.limits();
  }

  /**
   * Returns the number of other transactions that are running a request or have just finished one.
   * They will probably commit soon.
   */
  public int siblingsOf(ActiveTransaction transaction) {
    long now = context.nanoTime.getAsLong();
    int busy = 0;
    for (ActiveTransaction other : open.values()) {
      TransactionState state = other.state();
      boolean works =
          state.phase() == Phase.WORKING
              || (state.phase() == Phase.IDLE && now - state.activeNanos() < BUSY_NANOS);
      busy += other != transaction && works ? 1 : 0;
    }
    return busy;
  }

  /**
   * Rolls back the transactions that have timed out. Call periodically, on one thread.
   *
   * @param now the current {@link System#nanoTime}
   */
  public void expire(long now) {
    open.values().forEach(transaction -> transaction.sweep(now));
    context.keys.expire(now);
    context.readers.sweep();
    evictOldChanges();
    if (!hangs && context.writer.lock().isHanging()) {
      hangs = true;
      context.writer.giveUpHanging();
    }
  }

  /** Frees the recorded changes that are older than every open transaction. */
  private synchronized void evictOldChanges() {
    open.values().stream()
        .findFirst()
        .ifPresent(oldest -> context.applied.evictThrough(oldest.startIndex));
  }

  /**
   * Whether a statement has kept running despite an interrupt. Only a process restart can stop such
   * a statement.
   */
  public boolean isHanging() {
    return hangs;
  }

  /** Returns the number of open transactions, including those being committed. */
  public int count() {
    return open.size();
  }

  public List<TransactionView> views() {
    long now = context.nanoTime.getAsLong();
    return open.values().stream().map(transaction -> transaction.view(now)).toList();
  }

  /** Adds transaction counts to the node's status. */
  public void describe(Map<String, String> values) {
    long proposed =
        open.values().stream().filter(each -> each.state().phase() == Phase.COMMITTING).count();
    values.put("transactions", String.valueOf(open.size()));
    values.put("transactions.waiting", String.valueOf(context.locks.waiting()));
    values.put("transactions.proposed", String.valueOf(proposed));
    values.put("transactions.turnsLent", String.valueOf(context.locks.revocations()));
    values.put("transactions.deadlocks", String.valueOf(context.locks.deadlocks()));
    synchronized (this) {
      values.put("transactions.heldBytes", String.valueOf(stepBytes.used()));
    }
    context.counters.describe(values);
    context.policy.rules().describe(values);
  }

  @Override
  public void applying(CommittedEntry entry, Command command) {
    returning.applying(command);
    if (!context.keys.isEmpty()) {
      context.keys.applying(AppliedChanges.writesOf(command));
    }
    if (open.isEmpty()) {
      context.applied.forget(entry.index());
      return;
    }
    AppliedChanges.Captured captured = null;
    if (command instanceof TransactionCommand) {
      for (Iterator<ActiveTransaction> each = open.values().iterator();
          captured == null && each.hasNext(); ) {
        captured = each.next().committer().capturedOf(entry.command());
      }
    }
    context.applied.add(entry.index(), command, entry.command().length, captured);
  }

  @Override
  public void fileReplaced(Path file) {
    // No lock has protected their rows from a restore, and their first queries are no steps.
    open.values().stream()
        .filter(each -> each.start.isolation() == Isolation.READ_COMMITTED)
        .forEach(each ->
            each.state()
                .endUnlessCommitting(
                    new TransactionLostException(
                        SqlState.SERIALIZATION_FAILURE,
                        "could not serialize access: the database was restored")));
    context.applied.forget(context.replica.appliedIndex());
    context.readers.closeUnused(reader -> true);
  }

  @Override
  public synchronized void leadershipGained(long term) {
    returning.leadershipGained();
    leads = true;
  }

  @Override
  public void leadershipLost(LogStatus status) {
    servingEnded("this node does not lead any more: the transaction is rolled back");
  }

  @Override
  public void servingEnded(String reason) {
    synchronized (this) {
      leads = false;
      returning.leadershipLost();
    }
    open.values().forEach(each -> each.state().lose(SqlState.CANNOT_CONNECT_NOW, reason));
    context.readers.closeUnused(reader -> true);
  }

  /** Rolls back all transactions, and closes their read-only connections. Idempotent. */
  @Override
  public void close() {
    context.readers.close();
    servingEnded("this node stops: the transaction is rolled back");
    alarm.close();
  }
}
