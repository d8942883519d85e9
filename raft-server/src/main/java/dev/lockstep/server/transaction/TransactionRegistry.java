package dev.lockstep.server.transaction;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.transaction.ProvisionalTransaction.State;
import dev.lockstep.sql.rows.Footprint;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transactions that run on this node, the leader, before their commit is applied. Safe for use
 * by several threads; its monitor is held for moments only, never while SQLite works.
 */
public final class TransactionRegistry implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TransactionRegistry.class);

  private static final long READ_INDEX_SECONDS_MAX = 10;

  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  /** An eighth of the heap, but room for the largest script beside small ones, up to a quarter. */
  private static final long STEP_BYTES_MAX =
      Math.max(
          HEAP_BYTES / 8,
          Math.min(TransactionOptions.SCRIPT_BYTES_MAX + (4 << 20), HEAP_BYTES / 4));

  private final String database;
  private final TransactionOptions options;
  private final LongSupplier nanoTime;
  private final TurnAlarm alarm;
  private final WriterAccess access;
  private final TransactionCounters counters;
  private final Consumer<ReplicaFault> onFault;
  private final DrawnKeys keys;
  private final AtomicLong numbers = new AtomicLong();

  // Guarded by this, with the state and times of all transactions.
  private final Turns turns;
  private final Set<ProvisionalTransaction> open = new LinkedHashSet<>();
  private final RowLocking locking = new RowLocking(this, open);

  /** Memory that the steps of the open ones may take together, and what they have taken. */
  private long stepBytesMax = STEP_BYTES_MAX;

  private long stepBytes;
  private boolean alarmSet;
  private boolean leads;

  /** Written by the one thread that looks for it. */
  private volatile boolean hangs;

  private volatile ReadIndex readIndex;
  private volatile LogHold.Source holds;

  public TransactionRegistry(
      String database,
      TransactionOptions options,
      LongSupplier nanoTime,
      TurnAlarm alarm,
      WriterAccess access,
      TransactionCounters counters,
      Consumer<ReplicaFault> onFault) {
    this.database = database;
    this.options = options;
    this.nanoTime = nanoTime;
    this.alarm = alarm;
    this.access = access;
    this.counters = counters;
    this.onFault = onFault;
    this.keys = new DrawnKeys(nanoTime);
    this.turns = new Turns(options, counters);
  }

  /** Called at most once. */
  public interface TurnCompletion {
    /**
     * @param lost null if the turn has come; else the transaction is over
     */
    void completed(TransactionLostException lost);
  }

  /**
   * Begins a transaction; never blocks. Its requests wait for their turn by {@link
   * ProvisionalTransaction#whenTurn}. Whoever begins it ends it: by {@link
   * ProvisionalTransaction#rollback} or {@link ProvisionalTransaction#commit}, unless one of its
   * methods has thrown {@link TransactionLostException}.
   */
  public ProvisionalTransaction begin(TransactionStart start) {
    return begin(start, start.limits().cappedBy(options.limits()));
  }

  /**
   * As {@link #begin}, of what its client knows as an autocommit write: this node's limits for
   * transactions do not count.
   */
  ProvisionalTransaction beginTrial(TransactionStart start) {
    return begin(start, start.limits());
  }

  private ProvisionalTransaction begin(TransactionStart start, TransactionLimits limits) {
    ProvisionalTransaction transaction =
        new ProvisionalTransaction(this, numbers.incrementAndGet(), start, limits);
    counters.begun();
    synchronized (this) {
      transaction.beganNanos = nanoTime.getAsLong();
      transaction.activeNanos = transaction.beganNanos;
      if (leads) {
        open.add(transaction);
      } else {
        transaction.state = State.ENDED;
        transaction.lost = new TransactionLostException("57P03", "this node does not lead");
      }
    }
    return transaction;
  }

  /** How read indexes are asked for; without it, long reads are certified by running them again. */
  public interface ReadIndex {
    /** As {@link ReplicatedLog#readIndex}. */
    void readIndex(ReplicatedLog.ReadIndexCompletion completion);
  }

  /** To be called once, before the first transaction. */
  public void useReadIndex(ReadIndex source) {
    readIndex = source;
  }

  /** To be called once, before the first transaction; without it others undo long ones' steps. */
  public void useHolds(LogHold.Source source) {
    holds = source;
  }

  /** As {@link LogHold.Source#hold}. */
  LogHold hold(SessionId session, String sql, BooleanSupplier wanted, Runnable look) {
    LogHold.Source source = holds;
    return source == null ? null : source.hold(session, sql, wanted, look);
  }

  synchronized int siblingsOf(ProvisionalTransaction transaction) {
    return turns.busyBeside(transaction, nanoTime.getAsLong());
  }

  /** Whether other transactions wait for the turn that this one has. */
  synchronized boolean isWaitedFor(ProvisionalTransaction transaction) {
    return turns.holds(transaction) && turns.waiting() > 0;
  }

  /**
   * Waits until this node has applied everything that is committed now. Blocks.
   *
   * @return false if that is not known
   */
  boolean awaitReadIndex() {
    if (readIndex == null) {
      return false;
    }
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    readIndex.readIndex((index, failure) -> done.complete(failure == null));
    return Blocking.join(done.completeOnTimeout(false, READ_INDEX_SECONDS_MAX, TimeUnit.SECONDS));
  }

  /**
   * Finds out what is committed now. Does not block.
   *
   * @param then is told the index of a state that has all of it; never called if that cannot be
   *     known
   */
  void askReadIndex(LongConsumer then) {
    ReadIndex source = readIndex;
    if (source != null) {
      source.readIndex(
          (index, failure) -> {
            if (failure == null) {
              // The log's own entries, such as the first of each leader, are in no state.
              then.accept(Math.min(index, access.appliedIndex()));
            }
          });
    }
  }

  /**
   * Takes memory for the steps of a transaction; its end gives it back. One gets whatever it wants
   * while no other one holds anything.
   *
   * @param bytes all that it wants to hold
   * @return false if others hold too much
   */
  synchronized boolean takeRoom(ProvisionalTransaction transaction, long bytes) {
    if (transaction.state == State.ENDED) {
      // It finds that out by itself, and gives nothing back any more.
      return true;
    }
    long others = stepBytes - transaction.heldBytes;
    if (others > 0 && others + bytes > stepBytesMax) {
      return false;
    }
    transaction.heldBytes = bytes;
    stepBytes = others + bytes;
    return true;
  }

  /** For tests, which want less than a part of their heap. */
  synchronized void limitSteps(long bytesMax) {
    stepBytesMax = bytesMax;
  }

  void requestTurn(ProvisionalTransaction transaction, Intent intent, TurnCompletion onTurn) {
    List<ProvisionalTransaction> next = List.of(transaction);
    TransactionLostException lost;
    synchronized (this) {
      if (transaction.state == State.COMMITTING) {
        throw new IllegalStateException("a request after the commit");
      }
      transaction.noteText(intent.text());
      transaction.onTurn = onTurn;
      lost = transaction.lost;
      if (lost == null && transaction.start().mode() == TransactionMode.OPTIMISTIC) {
        transaction.state = State.ACTIVE;
        transaction.requesting = true;
      } else if (lost == null) {
        long now = nanoTime.getAsLong();
        turns.queue(transaction, intent, now);
        next = nextTurns(now);
      }
    }
    next.forEach(each -> notify(each, lost));
  }

  void endRequest(ProvisionalTransaction transaction) {
    List<ProvisionalTransaction> next;
    boolean over;
    synchronized (this) {
      over = transaction.state == State.ENDED;
      long now = nanoTime.getAsLong();
      transaction.onTurn = null;
      transaction.requesting = false;
      transaction.claims.looksUp = false;
      transaction.activeNanos = now;
      if (transaction.state == State.WAITING) {
        turns.giveUp(transaction);
      }
      next = nextTurns(now);
    }
    if (over) {
      transaction.dropSteps();
    }
    notifyTurn(next);
  }

  /** The transaction does not need its turn for what it does now. */
  void passTurn(ProvisionalTransaction transaction) {
    List<ProvisionalTransaction> next;
    synchronized (this) {
      if (!turns.holds(transaction)) {
        return;
      }
      turns.lend(transaction);
      long now = nanoTime.getAsLong();
      next = nextTurns(now);
    }
    notifyTurn(next);
  }

  /** Lends the turn, if its holder is idle and others wait for it. */
  void lend() {
    List<ProvisionalTransaction> next;
    synchronized (this) {
      alarmSet = false;
      long now = nanoTime.getAsLong();
      next = nextTurns(now);
    }
    notifyTurn(next);
  }

  private List<ProvisionalTransaction> nextTurns(long now) {
    List<ProvisionalTransaction> next = turns.next(now);
    long nanos = alarmSet ? 0 : turns.nanosUntilLook(now);
    if (nanos > 0) {
      alarmSet = true;
      alarm.after(nanos, this::lend);
    }
    return next;
  }

  /** The generated keys that are given out. */
  public DrawnKeys keys() {
    return keys;
  }

  /** A step has found out what it touches. With the writer's lock held. */
  synchronized void claimDrawn(ProvisionalTransaction transaction, Footprint rows) {
    transaction.claims.wanted.add(rows);
    transaction.claims.held.add(rows);
    if (transaction.state == State.ENDED) {
      keys.release(transaction);
    } else if (turns.isHeldByOthers(transaction, rows)) {
      // Somebody has seen that there is no such row. The commit waits for that one.
      transaction.claims.overtaken = true;
    }
  }

  /** As {@link Turns#takeFound}. */
  synchronized boolean takeFound(
      ProvisionalTransaction transaction, Footprint found, boolean complete)
      throws TransactionLostException {
    check(transaction);
    return turns.takeFound(transaction, found, complete);
  }

  /** A transaction is about to commit: others that begin alike will probably do the same. */
  synchronized void learnFrom(ProvisionalTransaction transaction) {
    turns.learnFrom(transaction);
  }

  /**
   * Rolls back the transactions whose time is over.
   *
   * @param now the present {@link System#nanoTime}
   */
  public void expire(long now) {
    List<ProvisionalTransaction> late = new ArrayList<>();
    List<TransactionLostException> reasons = new ArrayList<>();
    synchronized (this) {
      for (ProvisionalTransaction transaction : open) {
        TransactionLostException reason = overdue(transaction, now);
        if (reason != null) {
          late.add(transaction);
          reasons.add(reason);
        }
      }
    }
    for (int i = 0; i < late.size(); i++) {
      end(late.get(i), reasons.get(i));
    }
    keys.expire(now);
    if (!hangs && access.lock().isHanging()) {
      hangs = true;
      nodeFailed(new ReplicaFault(WriterLock.HANGS));
    }
  }

  /**
   * Whether a statement went on computing although it was told to end, so that only a new process
   * helps.
   */
  public boolean isHanging() {
    return hangs;
  }

  private static TransactionLostException overdue(ProvisionalTransaction transaction, long now) {
    TransactionLimits limits = transaction.limits();
    if (transaction.state == State.COMMITTING) {
      return null;
    }
    if (transaction.state == State.WAITING) {
      if (isOver(now, transaction.waitsNanos, limits.turnMillisMax())) {
        return new TransactionLostException(
            "55P03",
            "the transaction waited for its turn for more than "
                + limits.turnMillisMax()
                + " ms: other transactions take too long");
      }
    } else if (!transaction.requesting
        && isOver(now, transaction.activeNanos, limits.idleMillisMax())) {
      return new TransactionLostException(
          "25P03", "the transaction was idle for more than " + limits.idleMillisMax() + " ms");
    }
    if (isOver(now, transaction.beganNanos, limits.totalMillisMax())) {
      return new TransactionLostException(
          "25P04", "the transaction took more than " + limits.totalMillisMax() + " ms");
    }
    return null;
  }

  private static boolean isOver(long now, long since, long millisMax) {
    return now - since > TimeUnit.MILLISECONDS.toNanos(millisMax);
  }

  /** Transactions that are not at their end, those included that are being committed. */
  public synchronized int count() {
    return open.size();
  }

  /** All of them. */
  public synchronized List<TransactionView> views() {
    long now = nanoTime.getAsLong();
    List<TransactionView> views = new ArrayList<>(open.size());
    for (ProvisionalTransaction transaction : open) {
      boolean busy =
          transaction.requesting
              || transaction.state == State.WAITING
              || transaction.state == State.COMMITTING;
      ProvisionalTransaction blocker = transaction.claims.blocker;
      views.add(
          new TransactionView(
              transaction.start().session(),
              transaction.start().mode().name().toLowerCase(Locale.ROOT),
              transaction.state.name().toLowerCase(Locale.ROOT),
              TimeUnit.NANOSECONDS.toMillis(now - transaction.beganNanos),
              busy ? 0 : TimeUnit.NANOSECONDS.toMillis(now - transaction.activeNanos),
              transaction.stepCount(),
              transaction.hasWritten(),
              transaction.number(),
              blocker == null ? null : blocker.number(),
              blocker == null
                  ? null
                  : transaction.claims.wanted.describeConflict(blocker.claims.held)));
    }
    return views;
  }

  /** Adds how transactions stand, and what has happened to them, for a node's status. */
  public void describe(Map<String, String> values) {
    synchronized (this) {
      values.put("transactions", String.valueOf(open.size()));
      values.put("transactions.waiting", String.valueOf(turns.waiting()));
      values.put("transactions.proposed", String.valueOf(turns.proposed()));
      values.put("transactions.heldBytes", String.valueOf(stepBytes));
    }
    counters.describe(values);
  }

  public synchronized void leadershipGained() {
    leads = true;
  }

  public void leadershipLost(String reason) {
    synchronized (this) {
      leads = false;
    }
    endAll("57P03", reason);
  }

  /** Ends all transactions, those included that wait. */
  private void endAll(String sqlState, String reason) {
    List<ProvisionalTransaction> all;
    synchronized (this) {
      // Who waits first, so that a turn goes to nobody.
      all = turns.allWaiting();
      open.stream().filter(transaction -> transaction.state != State.WAITING).forEach(all::add);
    }
    for (ProvisionalTransaction transaction : all) {
      end(transaction, new TransactionLostException(sqlState, reason));
    }
  }

  /**
   * Ends a transaction, whatever its state, and gives the turn on. Idempotent; never blocks.
   *
   * @param lost why, or null if its owner wants it so
   */
  void end(ProvisionalTransaction transaction, TransactionLostException lost) {
    List<ProvisionalTransaction> next;
    boolean idle;
    synchronized (this) {
      if (transaction.state == State.ENDED) {
        return;
      }
      transaction.state = State.ENDED;
      transaction.lost =
          lost != null ? lost : new TransactionLostException("25P01", "the transaction is over");
      open.remove(transaction);
      stepBytes -= transaction.heldBytes;
      transaction.heldBytes = 0;
      idle = !transaction.requesting;
      turns.remove(transaction);
      locking.release(transaction);
      keys.release(transaction);
      if (transaction.proposal != null) {
        access.proposalEnded(transaction.proposal);
        turns.removeProposed(transaction.proposal.entry().length);
      }
      long now = nanoTime.getAsLong();
      next = nextTurns(now);
    }
    transaction.interrupt();
    transaction.leaveSnapshot();
    access.abandon(transaction);
    if (idle) {
      transaction.dropSteps();
    }
    notify(transaction, transaction.lost);
    notifyTurn(next);
  }

  private void notifyTurn(List<ProvisionalTransaction> next) {
    next.forEach(each -> notify(each, null));
  }

  private void notify(ProvisionalTransaction transaction, TransactionLostException lost) {
    TurnCompletion completion;
    synchronized (this) {
      completion = transaction.onTurn;
      transaction.onTurn = null;
    }
    if (completion == null) {
      return;
    }
    try {
      completion.completed(lost);
    } catch (RuntimeException e) {
      LOG.error("reporting a transaction's turn threw an exception", e);
    }
  }

  RowLocking locking() {
    return locking;
  }

  /** From here on the log decides about the transaction. */
  synchronized void beginCommit(ProvisionalTransaction transaction, ProposedTransaction proposal)
      throws TransactionLostException {
    check(transaction);
    transaction.state = State.COMMITTING;
    transaction.proposal = proposal;
    turns.addProposed(proposal.entry().length);
  }

  /** The proposal is in the log's hands: the next one's turn begins on top of it. */
  void proposed(ProvisionalTransaction transaction) {
    List<ProvisionalTransaction> next;
    synchronized (this) {
      turns.remove(transaction);
      long now = nanoTime.getAsLong();
      next = nextTurns(now);
    }
    notifyTurn(next);
  }

  /**
   * @throws TransactionLostException if the transaction has ended
   */
  synchronized void check(ProvisionalTransaction transaction) throws TransactionLostException {
    if (transaction.state == State.ENDED) {
      throw new TransactionLostException(
          transaction.lost.sqlState(), transaction.lost.getMessage());
    }
  }

  /** A request that has passed its turn on goes on without it. */
  synchronized void checkActive(ProvisionalTransaction transaction)
      throws TransactionLostException {
    check(transaction);
    boolean passed = transaction.state == State.LENT && transaction.requesting;
    if (transaction.state != State.ACTIVE && !passed) {
      throw new IllegalStateException("a request of a transaction that is " + transaction.state);
    }
  }

  synchronized boolean isOver(ProvisionalTransaction transaction) {
    return transaction.state == State.ENDED;
  }

  synchronized boolean isActive(ProvisionalTransaction transaction) {
    return transaction.state == State.ACTIVE;
  }

  String database() {
    return database;
  }

  WriterAccess access() {
    return access;
  }

  /** What a transaction may take at most on this node. */
  public TransactionLimits limits() {
    return options.limits();
  }

  TransactionOptions options() {
    return options;
  }

  TransactionCounters counters() {
    return counters;
  }

  /** The clock of turns and limits. */
  long nanoTime() {
    return nanoTime.getAsLong();
  }

  /**
   * Undoes what is open on the writer after a fault, and stops the replica unless it has only
   * lacked room. With the writer's lock held.
   *
   * @return what the client is told
   */
  TransactionLostException writerFailed(ReplicaFault fault) {
    boolean undone = access.rollbackAfter(fault);
    if (fault.isNoMemory() && !undone) {
      // Half a step may be left, which must not stand there as a whole one.
      nodeFailed(fault);
    }
    if (fault.isDiskFull() || fault.isNoMemory()) {
      return TransactionLostException.of(fault);
    }
    nodeFailed(fault);
    return new TransactionLostException("58030", fault.getMessage());
  }

  private void nodeFailed(ReplicaFault fault) {
    onFault.accept(fault);
  }

  @Override
  public void close() {
    alarm.close();
  }
}
