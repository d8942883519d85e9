package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Fingerprint;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.ScriptStep;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.StatementResult.RowSet;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.execute.StepDigest;
import dev.lockstep.server.keys.RowidAllocator;
import dev.lockstep.server.log.CommitDelay;
import dev.lockstep.server.query.PermittedWrites;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.sequence.TransactionSequences;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.TransactionRegistry;
import dev.lockstep.server.transaction.script.StepOutcome.Recorded;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.RowLockedException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** An uncommitted read-write transaction of one connection. Thread-safe. */
final class OpenTransaction {
  static final String REVOKED =
      "could not serialize access: the rights for a write of the transaction have changed";

  static final String OVER = "the transaction is over: it was rolled back";

  /**
   * Marks a result hash that also carries an INSERT's first generated key. In such a hash, which is
   * sent to the client, the low 64 bits are replaced by this marker ("KEY" in ASCII) and the key.
   */
  private static final long HAS_KEY = 0x4B4559;

  private final long number;
  private final TransactionStart start;
  private final ActiveTransaction active;
  private final LargeResults results;
  private final PermittedWrites writes;
  private boolean over;
  private boolean committing;
  private boolean rollbackWanted;

  /**
   * The total time that this transaction's requests have waited before running. Needs no lock,
   * because requests run one at a time.
   */
  private long queuedNanos;

  /** The latest INSERT without RETURNING, or null. Used by one request at a time. */
  String lastInsert;

  /**
   * The latest request once a step may have deferred a trigger, and null before. The triggers fire
   * with its settings. Used by one request at a time.
   */
  Execute deferring;

  /** The keys of the deferrable triggers that the steps may have queued. */
  final Set<String> queuedTriggers = new HashSet<>();

  /** Null before the first step. Used by one request at a time. */
  TransactionSequences sequences;

  /** The plan of the latest step. Used by one request at a time. */
  Plan lastPlan;

  /**
   * The numbers of a routine's step: before it those from an earlier leader, and after it all. Used
   * by one request at a time.
   */
  List<NumberRange> numbersOfCall = List.of();

  /** Whether the next steps are those of a routine. Used by one request at a time. */
  boolean isInCall;

  /** Whether a statement, failed or not, has asked for row locks. Used by one request at a time. */
  private boolean requestedRowLocks;

  OpenTransaction(
      long number,
      TransactionStart start,
      ActiveTransaction active,
      LargeResults results,
      PermittedWrites writes) {
    this.number = number;
    this.start = start;
    this.active = active;
    this.results = results;
    this.writes = writes;
  }

  long number() {
    return number;
  }

  ActiveTransaction active() {
    return active;
  }

  LargeResults results() {
    return results;
  }

  PermittedWrites writes() {
    return writes;
  }

  /** Returns the time that all statements of the transaction see as the current time. */
  long clock() {
    return start.clock();
  }

  /**
   * Creates a request's receipt, which the client sends to the new leader after a failover so that
   * the request can be replayed. The new leader also needs the first key allocated for an INSERT.
   * That key is stored in place of half of the result hash, because even old drivers send the hash
   * back.
   *
   * @param firstKey the first allocated key, or 0 if none
   */
  Receipt receipt(Digest seen, long firstKey) {
    long low = firstKey == 0 ? seen.low() : HAS_KEY << RowidAllocator.KEY_BITS | firstKey;
    return new Receipt(start.clock(), start.seed(), new Fingerprint(seen.high(), low));
  }

  /**
   * Whether a replayed step has the result that the client's receipt stands for. A script does not
   * say whether the client took the rows of RETURNING as a result or as generated keys, so both
   * forms count.
   */
  boolean matchesReceipt(ScriptStep step, Recorded replayed, long firstKey) {
    return receipt(replayed.seen(), firstKey).seen().equals(step.seen())
        || (step.keys().wanted()
            && replayed.result() instanceof CommandResult.Executed executed
            && receipt(digestAsKeys(executed), firstKey).seen().equals(step.seen()));
  }

  private static Digest digestAsKeys(CommandResult.Executed executed) {
    List<StatementResult> results =
        executed.results().stream().map(OpenTransaction::asKeys).toList();
    return new StepDigest().of(new CommandResult.Executed(results, executed.warning()));
  }

  private static StatementResult asKeys(StatementResult result) {
    RowSet rows = result.rows();
    return rows == null
        ? result
        : new StatementResult(
            result.updateCounts(), new RowSet(true, rows.columns(), rows.batch(), rows.cursor()));
  }

  /**
   * Returns an INSERT's first generated key, which the leader embedded in the result hash that it
   * sent to the client. Returns 0 if the hash contains no key.
   */
  static long firstKeyOf(Fingerprint seen) {
    long key = seen.low() ^ (HAS_KEY << RowidAllocator.KEY_BITS);
    return key >>> RowidAllocator.KEY_BITS == 0 ? key : 0;
  }

  void noteRowLockRequest() {
    requestedRowLocks = true;
  }

  /** Whether others may have to wait for its rows until it ends. Call between requests. */
  boolean mayHaveRowLocks() {
    return active.hasWritten()
        && (requestedRowLocks || start.isolation() == Isolation.READ_COMMITTED);
  }

  /**
   * Whether the client may end the transaction without waiting for the answer. Row locks rule that
   * out, because NOWAIT and SKIP LOCKED would notice their late release. Call during a request.
   */
  boolean isCommitCertain() {
    return !requestedRowLocks && active.isCommitCertain();
  }

  /** Work that may have to wait for a lock. */
  interface Locking<T> {
    T run() throws TransactionLostException, LockWaitException, RefusedException, SQLException;
  }

  /**
   * Marks the start of a client request. The caller must call {@link #endRequest} afterwards, even
   * if this method throws.
   */
  void beginRequest(Request request) throws TransactionLostException {
    active.beginRequest();
    queuedNanos += System.nanoTime() - request.arrivedNanos();
  }

  /**
   * Runs {@code work}. Each time that it needs an unavailable lock, waits for the lock and retries.
   *
   * @param interrupt interrupts the work if the request is aborted
   */
  <T> T withLocks(Request request, Runnable interrupt, Locking<T> work)
      throws TransactionLostException, RefusedException, SQLException {
    long waitedNanos = 0;
    while (true) {
      request.begun(System.nanoTime());
      request.enter(interrupt);
      try {
        return work.run();
      } catch (LockWaitException wait) {
        long since = System.nanoTime();
        request.contention().beginLockWait();
        try {
          await(request, wait, TimeUnit.NANOSECONDS.toMillis(waitedNanos));
        } finally {
          request.contention().endLockWait();
        }
        waitedNanos += System.nanoTime() - since;
      }
    }
  }

  /** Waits until the statement should try again to get its locks. */
  private void await(Request request, LockWaitException wait, long waitedMillis)
      throws TransactionLostException, RefusedException {
    int timeoutMillis =
        wait.timeoutMillis() == 0 && request.message() instanceof Execute step
            ? step.settings().lockTimeoutMillis()
            : wait.timeoutMillis();
    if (timeoutMillis > 0
        && !request.await(wait.outcome(), Math.max(1, timeoutMillis - waitedMillis))) {
      throw new RefusedException(
          new Failure(
              FailureKind.STATEMENT,
              SqlState.LOCK_NOT_AVAILABLE.code(),
              "the rows could not be locked within " + timeoutMillis + " ms"));
    }
    try {
      active.waited(request.await(wait.outcome()));
    } catch (RowLockedException e) {
      // A statement with a timeout is retried here. A retry by the driver would restart its time.
      if (timeoutMillis == 0 || (wait.timeoutMillis() == 0 && !e.waits())) {
        throw refusal(e);
      }
    }
  }

  /**
   * Converts a row lock conflict to an error for the client. A statement that should wait gets
   * BUSY, which makes the driver retry until its own timeout.
   */
  static RefusedException refusal(RowLockedException taken) {
    return new RefusedException(
        new Failure(
            taken.waits() ? FailureKind.BUSY : FailureKind.STATEMENT,
            SqlState.LOCK_NOT_AVAILABLE.code(),
            taken.getMessage()));
  }

  /**
   * Returns how long the commit may be delayed to batch it with other commits. There is no delay if
   * other transactions are waiting for this transaction's locks.
   */
  CommitDelay commitDelay(TransactionRegistry others) {
    return active.isWaitedFor()
        ? CommitDelay.NONE
        : others.policy().commitDelay(queuedNanos, others.siblingsOf(active));
  }

  /** Marks the end of a client request, whether it succeeded or failed. */
  void endRequest() {
    active.endRequest();
  }

  /** Whether the transaction has ended. */
  synchronized boolean over() {
    return over;
  }

  /** Marks the transaction as ended without rolling it back. */
  synchronized void ended() {
    over = true;
    writes.clear();
  }

  /**
   * Marks the start of a commit attempt, during which a client disconnect does not roll the
   * transaction back. Returns false if the transaction has already ended.
   */
  synchronized boolean beginCommit() {
    if (over) {
      return false;
    }
    committing = true;
    return true;
  }

  /** Ends a commit attempt, and performs a rollback that was requested meanwhile. */
  void endCommit() {
    boolean unwanted;
    synchronized (this) {
      committing = false;
      unwanted = rollbackWanted;
    }
    if (unwanted) {
      rollback();
    } else if (over()) {
      results.closeUnclaimed();
    }
  }

  /**
   * Rolls back the transaction at once, even during a commit attempt. Cannot undo a commit that has
   * already been proposed to the log.
   */
  void abort() {
    ended();
    active.rollback();
  }

  /**
   * Rolls back the transaction unless it has ended. During a commit attempt, the rollback is
   * deferred until the attempt finishes.
   */
  void rollback() {
    results.closeUnclaimed();
    synchronized (this) {
      rollbackWanted = true;
      if (over || committing) {
        return;
      }
      ended();
    }
    active.rollback();
  }
}
