package dev.lockstep.server.lock;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** A holder of locks. Its state is guarded by the {@link LockManager}, except where noted. */
public final class LockOwner {
  private final long id;

  final Set<Lock> locks = new HashSet<>();

  /** The owner's queued request, or null. */
  LockRequest request;

  /** Written by the owner's thread: since when it has been idle, or null while it works. */
  volatile Idleness idleness;

  private volatile boolean irrevocable;
  volatile boolean revoked;
  volatile LockOwner yieldedTo;
  boolean closed;

  /** Caller-defined data that identifies the owner returned by {@link #yieldedTo}. */
  private volatile Object tag;

  /**
   * @param patient whether its locks deserve the longer of the two idle times
   */
  record Idleness(long sinceNanos, BooleanSupplier patient) {}

  /**
   * @param id increases with the owner's start time
   */
  public LockOwner(long id) {
    this.id = id;
  }

  public long id() {
    return id;
  }

  /** The owner works, so its locks are not revoked for idleness. For the owner's thread. */
  public void setBusy() {
    idleness = null;
    revoked = false;
  }

  /**
   * The owner's locks may be revoked if it stays idle. For the owner's thread.
   *
   * @param patient whether it gets the long idle time
   */
  public void setIdle(long nowNanos, BooleanSupplier patient) {
    idleness = new Idleness(nowNanos, patient);
  }

  /** Sets whether the owner's locks are exempt from revocation by timeout. Thread-safe. */
  public void setIrrevocable(boolean now) {
    irrevocable = now;
  }

  boolean isIrrevocable() {
    return irrevocable;
  }

  /** Whether a lock was revoked since it last worked. For any thread. */
  public boolean wasRevoked() {
    return revoked;
  }

  /** The owner to which it has given way in a deadlock, or null. For any thread. */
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
