package dev.lockstep.server.transaction.shared;

import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockManager;
import dev.lockstep.server.lock.LockOwner;
import dev.lockstep.server.lock.LockOwner.Role;
import dev.lockstep.server.lock.LockRequest;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * The writes on their way through the log that hold no row locks of a transaction: autocommit
 * writes, and the commits of transactions that have not waited for rows. Each locks its {@link
 * Footprint} until it is answered, in the role {@link Role#AUTOCOMMIT} or {@link Role#BYPASS}.
 *
 * <p>While no transaction cares, a write only enters a set. A transaction that is about to lock its
 * first row counts itself, and then locks the footprints of that set. A write enters the set, and
 * then reads the count. So one of the two sees the other. Thread-safe.
 */
public final class ProposedWrites {
  /** Computes a footprint. May block to analyse SQL. */
  public interface Source {
    Footprint get() throws SQLException;
  }

  /** Bounds the wait for an autocommit write's transaction, which may in turn wait for a row. */
  private static final long OWN_TRANSACTION_MILLIS_MAX = 50;

  private final LockManager locks;
  private final LongSupplier nextOwnerId;

  private final Set<Write> unlocked = ConcurrentHashMap.newKeySet();

  /** The transactions at READ COMMITTED that lock rows. */
  private final AtomicInteger holders = new AtomicInteger();

  /** Those of the holders that need to know if their locks are broken. */
  private final AtomicInteger relyingHolders = new AtomicInteger();

  /** The ends of the transactions that run autocommit writes. */
  private final Set<CompletableFuture<Void>> ownTransactions = ConcurrentHashMap.newKeySet();

  ProposedWrites(LockManager locks, LongSupplier nextOwnerId) {
    this.locks = locks;
    this.nextOwnerId = nextOwnerId;
  }

  /** Whether a write must lock its footprint before it is proposed. Does not block. */
  public boolean mustLock(boolean waitsForRows) {
    return (waitsForRows ? holders : relyingHolders).get() > 0;
  }

  /** Counts a transaction until {@link #removeHolder}. Call {@link #lockAll} next. */
  public void addHolder(boolean relies) {
    holders.incrementAndGet();
    relyingHolders.addAndGet(relies ? 1 : 0);
  }

  public void removeHolder(boolean relies) {
    holders.decrementAndGet();
    relyingHolders.addAndGet(relies ? -1 : 0);
  }

  /** Counts an autocommit write that runs as a transaction, until the result is run. */
  public Runnable addOwnTransaction() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    ownTransactions.add(end);
    return () -> {
      ownTransactions.remove(end);
      end.complete(null);
    };
  }

  /** Returns null unless the only holders seem to be the transactions of autocommit writes. */
  public CompletableFuture<?> endOfOwnTransactions() {
    CompletableFuture<?>[] ends = ownTransactions.toArray(CompletableFuture<?>[]::new);
    return ends.length == 0 || ends.length < holders.get()
        ? null
        : CompletableFuture.allOf(ends)
            .completeOnTimeout(null, OWN_TRANSACTION_MILLIS_MAX, TimeUnit.MILLISECONDS);
  }

  /** Locks the footprints of the writes that have begun before a new holder was counted. */
  public void lockAll(boolean relies) throws SQLException {
    for (Write write : unlocked) {
      if (relies || write.role == Role.AUTOCOMMIT) {
        write.lockAtOnce();
      }
    }
  }

  /** Begins a write. Ask {@link #mustLock} afterwards. Does not block. */
  public Write begin(Role role, Source source) {
    Write write = new Write(role, source);
    unlocked.add(write);
    return write;
  }

  /** One write, from before it is proposed until it is closed. */
  public final class Write implements AutoCloseable {
    private final Role role;
    private final Source source;
    private volatile List<Lock> footprint;
    private LockOwner owner;
    private boolean isClosed;

    private Write(Role role, Source source) {
      this.role = role;
      this.source = source;
    }

    public List<Lock> footprint() throws SQLException {
      if (footprint == null) {
        footprint = source.get().locks();
      }
      return footprint;
    }

    /** Returns the owner of the write's locks, which gets none once the write is closed. */
    public synchronized LockOwner owner() {
      if (owner == null) {
        owner = new LockOwner(nextOwnerId.getAsLong(), role);
        if (isClosed) {
          locks.close(owner);
        }
      }
      return owner;
    }

    private void lockAtOnce() throws SQLException {
      locks.acquireAtOnce(owner(), footprint());
      unlocked.remove(this);
    }

    /** Says that the write takes its locks itself, before it is proposed. */
    public void locksItself() {
      unlocked.remove(this);
    }

    /** See {@link dev.lockstep.server.lock.RowLockManager#bypass}. */
    public LockRequest bypass() throws SQLException {
      LockRequest request = locks.rows().bypass(owner(), footprint());
      locksItself();
      return request;
    }

    @Override
    public void close() {
      unlocked.remove(this);
      LockOwner locking;
      synchronized (this) {
        isClosed = true;
        locking = owner;
      }
      if (locking != null) {
        locks.close(locking);
      }
    }
  }
}
