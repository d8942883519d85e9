package dev.lockstep.server.transaction.locking;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockMode;
import dev.lockstep.server.lock.LockOwner;
import dev.lockstep.server.lock.LockRequest;
import dev.lockstep.server.lock.RowLockManager;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.shared.Footprint;
import dev.lockstep.server.transaction.shared.ProposedWrites;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RowCapture;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The locks on the rows that a transaction has written. FOR UPDATE waits for them at every level.
 * At READ COMMITTED, so do all writes of that level, and the transaction may rely on that while its
 * locks {@linkplain #areIntact are intact}. Confined to the thread that runs the transaction,
 * except for {@link #close}.
 */
public final class RowLocks {
  /** The most rows that a transaction's writes lock. As many new keys come on top. */
  public static final int ROWS_MAX = RowCapture.ROWS_MAX;

  private final TransactionContext context;
  private final RowLockManager manager;
  private final LockOwner owner;
  private final boolean isReadCommitted;
  private final boolean relies;

  private volatile Set<Lock> rows = new HashSet<>();
  private int newKeys;
  private final Set<String> tables = new HashSet<>(0);

  /** The locks since {@link #takeRecent}. */
  private List<Lock> recent = new ArrayList<>(0);

  /** Whether a write has changed rows that it could not lock, or has not waited for a lock. */
  private boolean hasGaps;

  /** Whether the transaction relies on more than these locks can promise. */
  private boolean isDistrusted;

  /**
   * The rows that the client believes locked, although no writer at READ COMMITTED waits for them:
   * those of LOCK TABLE, of a serializable FOR UPDATE, and of a clause that cannot name its rows.
   */
  private volatile Set<KeyRange> claims = new HashSet<>();

  // Guarded by this.
  private boolean isHolder;
  private boolean isClosed;
  private ProposedWrites.Write bypass;

  RowLocks(TransactionContext context, LockOwner owner, TransactionStart start) {
    this.context = context;
    this.manager = context.locks.rows();
    this.owner = owner;
    this.isReadCommitted = start.isolation() == Isolation.READ_COMMITTED;
    this.relies = !start.certifiesQueries();
  }

  public boolean isReadCommitted() {
    return isReadCommitted;
  }

  /** Whether the transaction has locked all its rows, and nobody has passed a lock. */
  public boolean areIntact() {
    return !hasGaps && !isDistrusted && !owner.isBroken();
  }

  /** Records {@link #claims}. Certification protects them, and the commit breaks their locks. */
  public void claim(List<KeyRange> unlocked) {
    isDistrusted = true;
    unlocked.stream()
        .filter(range -> range.table() != null)
        .forEach(range -> claims.add(range.withAllColumns()));
    if (claims.size() > ROWS_MAX) {
      claims = new HashSet<>(KeyRange.hulls(List.copyOf(claims)));
    }
  }

  public List<KeyRange> claims() {
    return List.copyOf(claims);
  }

  /** Returns the tables in which the transaction has locked rows at READ COMMITTED. */
  public Set<String> tables() {
    return tables;
  }

  /** Records that the transaction holds these locks. */
  void noteLocked(List<Lock> locks) {
    if (relies) {
      recent.addAll(locks);
    }
    if (isReadCommitted) {
      for (Lock lock : locks) {
        if (lock.range().table() != null) {
          tables.add(lock.range().table());
        }
      }
    }
  }

  /** Returns the locks that the transaction has got since the last call. */
  public List<Lock> takeRecent() {
    List<Lock> taken = recent;
    recent = new ArrayList<>(0);
    return taken;
  }

  /** Records that the locks miss some rows, as those of a write whose rows are unknown. */
  public void noteGap() {
    hasGaps = true;
  }

  /** Whether a {@link RowWatch} finds the locks of this step. */
  public boolean watches(StepRanges step) {
    return isReadCommitted && step.writes() && !step.hasHiddenEffects();
  }

  /** Call before a step that may lock rows, without the write connection. May block. */
  public void prepare() throws SQLException {
    synchronized (this) {
      if (!isReadCommitted || isHolder || isClosed) {
        return;
      }
      isHolder = true;
      context.proposed.addHolder(relies);
    }
    context.proposed.lockAll(relies);
  }

  /**
   * Takes the locks of a write at READ COMMITTED. They last only as long as the request, unless
   * they are {@linkplain #keep kept}.
   *
   * @param waits false if the write passes the locks of others
   * @return null, or the request to wait for
   */
  LockRequest acquire(RowWatch.Needs needs, boolean waits) {
    if (needs.kept().isEmpty() && needs.awaited().isEmpty()) {
      return null;
    } else if (waits) {
      return context.locks.acquire(owner, needs.all());
    }
    hasGaps |= manager.isTaken(owner, needs.kept());
    return null;
  }

  /** Keeps the locks of a write that has become a step. */
  public void keep(RowWatch.Needs needs) {
    List<Lock> kept = new ArrayList<>(needs.kept().size());
    hasGaps |= !needs.isExact();
    // A range stands for many rows, so it must not be the lock that finds no room.
    for (Lock lock : needs.kept()) {
      if (!lock.range().isOneRow() && rows.size() < 2 * ROWS_MAX && rows.add(lock)) {
        kept.add(lock);
      }
    }
    for (Lock lock : needs.kept()) {
      if (lock.isNewKey() ? newKeys++ < ROWS_MAX : rows.size() < ROWS_MAX && rows.add(lock)) {
        kept.add(lock);
      } else {
        // Certification finds a duplicate key anyway.
        hasGaps |= !lock.isNewKey() && !rows.contains(lock);
      }
    }
    noteLocked(kept);
    manager.keep(owner, kept);
  }

  /** Locks what a serializable write has changed, so that FOR UPDATE cannot take it. */
  public void pin(List<KeyRange> changes, StepRanges step) {
    Set<String> appendedTables = step.appendedTables();
    List<Lock> locks = new ArrayList<>(changes.size());
    // Large batches may use half of the pins, so that the rest is left for later statements.
    for (KeyRange change : step.existingRowsAmong(changes, ROWS_MAX / 2 - rows.size())) {
      // Where SQLite generates rowids, a change that names no single row is an insert.
      boolean named =
          change.table() != null && (change.isOneRow() || !appendedTables.contains(change.table()));
      Lock lock = new Lock(LockMode.CHANGED_ROW, change);
      if (named && rows.size() < ROWS_MAX && rows.add(lock)) {
        locks.add(lock);
      }
    }
    context.locks.acquireAtOnce(owner, locks);
  }

  /** Begins an attempt to commit, which may have to wait for locks. */
  public void beginCommit() {
    if (relies) {
      manager.unseal(owner);
    }
  }

  /** See {@link RowLockManager#seal}. */
  public boolean seal() {
    return areIntact() && manager.seal(owner);
  }

  /**
   * Before the commit of a transaction that has not waited for all its rows, breaks their locks.
   */
  public void bypassOthers(ExecutedSteps steps) throws LockWaitException, SQLException {
    boolean hasWaited = isReadCommitted && !hasGaps;
    if (hasWaited && claims.isEmpty()) {
      return;
    }
    Footprint footprint =
        (hasWaited ? Footprint.NONE : Footprint.of(steps, context.analyzer)).with(claims());
    ProposedWrites.Write write = context.proposed.begin(LockOwner.Role.BYPASS, () -> footprint);
    ProposedWrites.Write former;
    synchronized (this) {
      former = isClosed ? write : bypass;
      bypass = write;
    }
    if (former != null) {
      former.close();
    }
    LockRequest request = context.proposed.mustLock(false) ? write.bypass() : null;
    if (request != null) {
      throw new LockWaitException(request);
    }
  }

  /** Called once, by any thread. */
  void close() {
    // An idle connection keeps its finished transaction in memory.
    rows = new HashSet<>();
    claims = new HashSet<>();
    ProposedWrites.Write write;
    synchronized (this) {
      isClosed = true;
      write = bypass;
      bypass = null;
      if (isHolder) {
        context.proposed.removeHolder(relies);
      }
    }
    if (write != null) {
      write.close();
    }
  }
}
