package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Fingerprint;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.TransactionParameters;
import dev.lockstep.server.query.QueryRunner;
import dev.lockstep.server.query.ReaderPool;
import dev.lockstep.server.state.WalLimit;
import dev.lockstep.server.transaction.state.TransactionView;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A read-only transaction of one client. It holds a read-only SQLite connection, whose snapshot is
 * fixed by the first statement, and shares that connection with its cursors. Thread-safe, but
 * requests must run sequentially.
 */
final class SnapshotTransaction {
  /** A request that the transaction has answered, and the fingerprint of its answer. */
  record Answered(Execute request, int firstStatement, Fingerprint seen) {}

  final TransactionParameters options;

  // At READ COMMITTED: the savepoints and certified queries, and whether there is such a query.
  // Accessed only by the thread that runs the current request.
  final List<Answered> answered = new ArrayList<>(0);
  boolean hasLocked;

  private final long number;
  private final long clock;
  private final long seed;
  private final long idleNanosMax;
  private final long totalNanosMax;
  private final long beganNanos = System.nanoTime();

  private ReaderPool.Lease lease;
  private long idleSinceNanos = beganNanos;
  private boolean inUse;
  private boolean over;
  private Failure expired;

  // The number of statements run so far. Accessed only by the thread that runs the current request.
  private int statements;
  private long pinnedIndex = -1;

  SnapshotTransaction(
      long number,
      TransactionParameters options,
      long clock,
      long seed,
      long idleMillisMax,
      long totalMillisMax) {
    this.number = number;
    this.options = options;
    this.clock = clock;
    this.seed = seed;
    this.idleNanosMax = TimeUnit.MILLISECONDS.toNanos(idleMillisMax);
    this.totalNanosMax = TimeUnit.MILLISECONDS.toNanos(totalMillisMax);
  }

  long number() {
    return number;
  }

  long clock() {
    return clock;
  }

  long seed() {
    return seed;
  }

  /**
   * Creates the receipt that the client sends back to replay a request on another node after a
   * failover.
   */
  Receipt receipt(Fingerprint seen) {
    return new Receipt(clock, seed, seen);
  }

  /**
   * Counts more statements of this transaction, and returns the clock of the first. With it, a
   * replay gets the same times and random values.
   */
  QueryRunner.Tick nextClock(int count) {
    statements += count;
    return new QueryRunner.Tick(clock, seed, statements - count);
  }

  /**
   * Returns how many statements this transaction has run. The count is combined with the
   * transaction's seed to generate the next statement's random values.
   */
  int statementsRun() {
    return statements;
  }

  /**
   * Corrects the count of statements that this transaction has run. Random values depend on the
   * count, so it must equal the count that another node would reach by replaying the transaction
   * after a failover.
   */
  void setStatementsRun(int count) {
    statements = count;
  }

  /** Returns the failure if the transaction has timed out, otherwise null. */
  synchronized Failure expired() {
    return expired;
  }

  synchronized boolean over() {
    return over;
  }

  /**
   * Gives up a snapshot that is older than this log index, so that the next statement takes
   * another. Returns whether it did. Call between requests.
   */
  boolean unpinBefore(long appliedIndex) {
    ReaderPool.Lease former;
    synchronized (this) {
      if (over || lease == null || pinnedIndex >= appliedIndex) {
        return false;
      }
      former = lease;
      lease = null;
      pinnedIndex = -1;
    }
    former.release();
    return true;
  }

  /** Whether a statement has run and thereby fixed the transaction's snapshot. */
  synchronized boolean pinned() {
    return lease != null;
  }

  /**
   * Marks the transaction's SQLite connection as in use until {@link #leave}, and returns it.
   * Returns null if the transaction has no connection yet or has ended.
   */
  synchronized ReaderPool.Lease enter() {
    if (over || lease == null) {
      return null;
    }
    inUse = true;
    return lease;
  }

  /**
   * Takes ownership of a newly borrowed SQLite connection, and marks it as in use until {@link
   * #leave}.
   *
   * @return false if the transaction has ended, in which case the caller must release the lease
   */
  synchronized boolean enter(ReaderPool.Lease fresh) {
    if (over) {
      return false;
    }
    lease = fresh;
    inUse = true;
    return true;
  }

  void leave() {
    ReaderPool.Lease unused = null;
    synchronized (this) {
      inUse = false;
      idleSinceNanos = System.nanoTime();
      if (over) {
        unused = lease;
        lease = null;
      }
    }
    if (unused != null) {
      unused.release();
    }
  }

  /**
   * Marks the transaction as ended. The caller must then call {@link #end} to release its SQLite
   * connection.
   *
   * @return false if the transaction had already ended
   */
  synchronized boolean finish() {
    boolean open = !over;
    over = true;
    return open;
  }

  /**
   * Ends the transaction and releases its SQLite connection. If a request is running, the
   * connection is released when that request finishes. Idempotent.
   */
  void end() {
    ReaderPool.Lease unused = null;
    synchronized (this) {
      over = true;
      if (!inUse) {
        unused = lease;
        lease = null;
      }
    }
    if (unused != null) {
      unused.release();
    }
  }

  /**
   * Marks the transaction as ended if it has timed out, and returns whether it did so. The caller
   * must then call {@link #end} to release its SQLite connection.
   */
  synchronized boolean expires(long nanoTime, WalLimit wal) {
    boolean tooOld = lease != null && lease.isTooOld(wal);
    if (over || (inUse && !tooOld)) {
      return false;
    }
    if (tooOld) {
      expired =
          new Failure(
              FailureKind.TRANSACTION_LOST, SqlState.SNAPSHOT_TOO_OLD.code(), WalLimit.TOO_OLD);
    } else if (nanoTime - idleSinceNanos > idleNanosMax) {
      expired = expired(SqlState.IDLE_IN_TRANSACTION_TIMEOUT.code(), "was idle for", idleNanosMax);
    } else if (nanoTime - beganNanos > totalNanosMax) {
      expired = expired(SqlState.TRANSACTION_TIMEOUT.code(), "took", totalNanosMax);
    }
    over = expired != null;
    return over;
  }

  private static Failure expired(String sqlState, String what, long nanosMax) {
    return new Failure(
        FailureKind.TRANSACTION_LOST,
        sqlState,
        "the read-only transaction "
            + what
            + " more than "
            + TimeUnit.NANOSECONDS.toMillis(nanosMax)
            + " ms");
  }

  /** Describes the transaction for monitoring, or returns null if it is over. */
  synchronized TransactionView view(long nanoTime) {
    return over
        ? null
        : new TransactionView(
            SessionId.NONE,
            "read only",
            lease == null ? "new" : "active",
            TimeUnit.NANOSECONDS.toMillis(nanoTime - beganNanos),
            inUse ? 0 : TimeUnit.NANOSECONDS.toMillis(nanoTime - idleSinceNanos),
            0,
            false,
            null,
            null,
            null,
            null,
            TransactionView.Progress.NONE,
            options.isolation());
  }

  /** Resets the idle timer while the client fetches rows. */
  synchronized void used() {
    idleSinceNanos = System.nanoTime();
  }

  /**
   * Returns whether a query saw the same database snapshot as the transaction's first query. If
   * not, the snapshot was lost and the transaction must be aborted.
   *
   * @param appliedIndex the last Raft log entry that the query's snapshot includes; the first call
   *     saves this index for comparison
   */
  boolean isAt(long appliedIndex) {
    if (pinnedIndex < 0) {
      pinnedIndex = appliedIndex;
    }
    return pinnedIndex == appliedIndex;
  }
}
