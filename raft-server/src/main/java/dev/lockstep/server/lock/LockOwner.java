package dev.lockstep.server.lock;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** A holder of locks. Its state is guarded by the {@link LockManager}, except where noted. */
public final class LockOwner {
  /** What an owner's row locks mean to others. */
  public enum Role {
    /** A serializable transaction. Only FOR UPDATE waits for its rows. */
    SERIALIZABLE,

    /** A transaction at READ COMMITTED. All others of that level wait for its rows. */
    READ_COMMITTED,

    /**
     * An autocommit write at READ COMMITTED. Transactions of that level wait for it, but other such
     * writes do not, since the log orders them.
     */
    AUTOCOMMIT,

    /**
     * A write or commit on its way into the log that has not waited for row locks. Nobody waits for
     * it either. It {@linkplain RowLockManager#bypass breaks} the row locks that it meets.
     */
    BYPASS
  }

  private final long id;

  final Role role;

  /** Whether another owner has passed one of this owner's row locks, or the other way round. */
  volatile boolean broken;

  /** Whether the owner's commit relies on its unbroken row locks, and may be in the log. */
  boolean sealed;

  /**
   * Whether {@link #unused} may have row locks. Written by the owner's thread, or while it waits.
   */
  volatile boolean hasUnusedRows;

  /** See {@link RowLockManager#changedByOthers}. Used by the owner's thread. */
  long youngestAwaited = Long.MAX_VALUE;

  final Set<Lock> locks = new HashSet<>();

  /**
   * The locks that the owner's current statement got after waiting. The statement then runs again,
   * and may wait for other locks. Until it ends, no result relies on these. Cleared by the owner's
   * thread.
   */
  final Set<Lock> unused = ConcurrentHashMap.newKeySet();

  /** The owner's queued request, or null. */
  LockRequest request;

  /** When the owner became idle, or null while it is busy. Written by the owner's thread. */
  volatile Idleness idleness;

  volatile boolean irrevocable;
  volatile boolean revoked;
  volatile LockOwner yieldedTo;
  volatile int admissionLimit = 1;
  boolean closed;

  /** Whether the current statement has been granted a {@link LockMode#RESERVED} lock. */
  volatile boolean hasReserved;

  /**
   * Arbitrary data that the caller attaches to this owner. It lets the loser of a deadlock identify
   * the winner, which {@link #yieldedTo} returns.
   */
  private volatile Object tag;

  /**
   * Records since when a lock owner has been idle. The locks of an owner that stays idle may be
   * revoked after a timeout.
   *
   * @param patient whether the owner gets the longer of the two idle timeouts
   */
  record Idleness(long sinceNanos, BooleanSupplier patient) {}

  /**
   * Creates an owner that holds no locks.
   *
   * @param id greater for owners that start later
   */
  public LockOwner(long id, Role role) {
    this.id = id;
    this.role = role;
  }

  /** Creates the owner of a serializable transaction. */
  public LockOwner(long id) {
    this(id, Role.SERIALIZABLE);
  }

  /** Whether the owner's row locks have failed to keep somebody out. Thread-safe. */
  public boolean isBroken() {
    return broken;
  }

  /** Whether this is a row lock that ends with the request, unless it is kept. */
  boolean takesTentatively(Lock lock) {
    return role == Role.READ_COMMITTED && lock.mode().isPinned() && lock.mode() != LockMode.ROW;
  }

  public long id() {
    return id;
  }

  /**
   * Marks the owner as busy, so that its locks are not revoked for idleness. Call on the owner's
   * thread.
   */
  public void setBusy() {
    idleness = null;
    revoked = false;
  }

  /**
   * Marks the owner as idle, so that its locks may be revoked after a timeout. Call on the owner's
   * thread.
   *
   * @param patient whether the longer idle timeout applies
   */
  public void setIdle(long nowNanos, BooleanSupplier patient) {
    idleness = new Idleness(nowNanos, patient);
  }

  /** Sets how many other holders of an {@link LockMode#ADMISSION} lock make this owner wait. */
  public void setAdmissionLimit(int limit) {
    admissionLimit = limit;
  }

  /** Sets whether the owner's locks are exempt from revocation by timeout. Thread-safe. */
  public void setIrrevocable(boolean now) {
    irrevocable = now;
  }

  /** Whether any of this owner's locks was revoked since the last {@link #setBusy}. Thread-safe. */
  public boolean wasRevoked() {
    return revoked;
  }

  /**
   * If this owner's locks were revoked to resolve a deadlock, returns the winner of that deadlock.
   * Otherwise returns null. Thread-safe.
   */
  public LockOwner yieldedTo() {
    return yieldedTo;
  }

  public Object tag() {
    return tag;
  }

  public void setTag(Object newTag) {
    tag = newTag;
  }
}
