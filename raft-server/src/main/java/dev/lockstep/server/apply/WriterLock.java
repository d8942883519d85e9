package dev.lockstep.server.apply;

import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.state.ReplicaFault;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The lock that guards the SQLite write connection. The thread that applies log entries takes turns
 * with the requests of open transactions. A request that keeps others waiting for too long is
 * interrupted. Among requests the lock is not fair: a new request may take it ahead of a waiting
 * one, so that the connection is not idle while the waiting thread wakes up. Thread-safe.
 */
public final class WriterLock {
  private static final long TICK_MILLIS = 10;

  /**
   * A statement counts as hung if it uses this much more CPU time after being interrupted. A
   * running SQL function delays an interrupt, but normally by far less, even for a large value.
   * Measuring CPU time keeps a slow disk or a paused process from looking like a hang.
   */
  private static final long HANGS_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long NOT_INTERRUPTED = -1;

  static final String HANGS =
      "SQLite does not end a call of a function on two long values; start this node again";

  private final ReentrantLock lock = new ReentrantLock(true);
  private final AtomicInteger applying = new AtomicInteger();
  private final Object monitor = new Object();

  /**
   * The latest reservation of the write connection by a long transaction, or null. Guarded by
   * {@link #lock}.
   */
  private WriterLease reservation;

  /**
   * The interruptible work that the lock holder is running, or null. Guarded by {@link #monitor}.
   */
  private Interruptible running;

  /**
   * The id of the thread that is running interruptible work on the write connection. The next field
   * holds the CPU time that this thread had used when it was first asked to stop. Both fields are
   * guarded by {@link #monitor}.
   */
  private long thread;

  private long interruptedAtCpuNanos = NOT_INTERRUPTED;

  /**
   * When the thread that holds the lock started its current work. Guarded by {@link #monitor}, as
   * is the next field.
   */
  private long runningSinceNanos;

  private long polledNanos;

  /** Work on the writing connection that can be asked to end early. */
  public interface Interruptible {
    /**
     * Returns whether this work has blocked other threads for too long and should be interrupted.
     * Called repeatedly while threads wait for the lock.
     *
     * @param allNanos how long they have waited in total
     * @param nanos how long they have waited since the previous call
     */
    boolean isOver(long allNanos, long nanos);

    /** Asks the running work to stop. Must not block. */
    void interrupt();

    /**
     * Whether the work may ignore an interrupt for hours. SQLite checks only between bytecode
     * operations, and a function call is a single operation.
     */
    default boolean mayHang() {
      return false;
    }
  }

  /**
   * Acquires the lock for the apply thread. Preserves the interrupt status.
   *
   * @throws ReplicaFault if the current holder is stuck in a statement that ignores interrupts
   */
  public void lockForApply() {
    lockBeforeSteps();
    WriterLease found = reservation;
    if (found != null && found.isInForce()) {
      // A long transaction has reserved the write connection, so wait until the reservation ends.
      // Do not check again afterwards: a series of new reservations could otherwise block the apply
      // thread forever.
      lock.unlock();
      found.await();
      lockBeforeSteps();
    }
  }

  private void lockBeforeSteps() {
    boolean interrupted = false;
    applying.incrementAndGet();
    try {
      long start = System.nanoTime();
      while (true) {
        try {
          if (lock.tryLock(TICK_MILLIS, TimeUnit.MILLISECONDS)) {
            return;
          }
          if (isHanging()) {
            throw new ReplicaFault(HANGS);
          }
          interruptHolderIfOverdue(start);
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      applying.decrementAndGet();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void interruptHolderIfOverdue(long waitsSinceNanos) {
    synchronized (monitor) {
      long now = System.nanoTime();
      long waited = now - waitsSinceNanos;
      // Several threads may be waiting for the lock. Count only the time since any of them last
      // checked, so that the lock holder is not charged twice for the same period.
      long sincePoll = Math.min(waited, now - polledNanos);
      polledNanos = now;
      if (running != null && running.isOver(Math.min(waited, now - runningSinceNanos), sincePoll)) {
        interruptRunning();
      }
    }
  }

  /**
   * Acquires the write connection's lock. If that takes long, notifies the worker pool through
   * {@link Blocking}, so that the pool can run other tasks meanwhile. The apply thread must use
   * {@code lockForApply} instead.
   */
  public void lock() {
    if (applying.get() == 0 && lock.tryLock()) {
      return;
    }
    try {
      if (!lock.tryLock(TICK_MILLIS, TimeUnit.MILLISECONDS)) {
        Blocking.run(this::lockAfterWaiting);
      }
    } catch (InterruptedException e) {
      lock.lock();
      Thread.currentThread().interrupt();
    }
  }

  private void lockAfterWaiting() {
    long start = System.nanoTime();
    try {
      while (!lock.tryLock(TICK_MILLIS, TimeUnit.MILLISECONDS)) {
        interruptHolderIfOverdue(start);
      }
    } catch (InterruptedException e) {
      lock.lock();
      Thread.currentThread().interrupt();
    }
  }

  /** Whether the same work has been running for longer than this. */
  public boolean isRunningFor(long millis) {
    synchronized (monitor) {
      return running != null
          && System.nanoTime() - runningSinceNanos > TimeUnit.MILLISECONDS.toNanos(millis);
    }
  }

  /** Whether a thread waits for the lock. */
  public boolean isWaitedFor() {
    return lock.hasQueuedThreads();
  }

  /**
   * Acquires the lock in order to run a transaction's request. If another transaction has reserved
   * the write connection, first waits for that reservation to end.
   *
   * @param own the calling transaction's latest reservation, which is not waited for; may be null
   */
  public void lockForSteps(WriterLease own) {
    lock();
    WriterLease found = reservation;
    if (found != null && found != own && found.isInForce()) {
      lock.unlock();
      Blocking.run(found::await);
      lock();
    }
  }

  /**
   * Reserves the write connection for the caller's transaction. After the caller releases the lock,
   * other users of the connection wait until the lease {@code made} ends.
   */
  public void reserve(WriterLease made) {
    reservation = made;
  }

  /**
   * Tries to acquire the lock within {@code millis}. Returns false on timeout, or if a long
   * transaction has reserved the write connection.
   */
  public boolean tryLockBriefly(long millis) {
    try {
      if (!(applying.get() == 0 && lock.tryLock())
          && !lock.tryLock(millis, TimeUnit.MILLISECONDS)) {
        return false;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
    if (reservation != null && reservation.isInForce()) {
      lock.unlock();
      return false;
    }
    return true;
  }

  boolean tryLock() {
    return lock.tryLock();
  }

  public void unlock() {
    lock.unlock();
  }

  boolean isHeldByCurrentThread() {
    return lock.isHeldByCurrentThread();
  }

  /** Registers the interruptible work that the lock holder is about to run, or null for none. */
  void setRunning(Interruptible work) {
    synchronized (monitor) {
      running = work;
      runningSinceNanos = System.nanoTime();
      polledNanos = runningSinceNanos;
      thread = Thread.currentThread().getId();
      interruptedAtCpuNanos = NOT_INTERRUPTED;
    }
  }

  /** Interrupts {@code work} if it is currently running on the write connection. */
  @SuppressWarnings("ReferenceEquality")
  public void interrupt(Interruptible work) {
    synchronized (monitor) {
      if (running == work) {
        interruptRunning();
      }
    }
  }

  private void interruptRunning() {
    if (interruptedAtCpuNanos == NOT_INTERRUPTED && running.mayHang()) {
      interruptedAtCpuNanos = processorNanos();
    }
    running.interrupt();
  }

  /**
   * Whether the lock holder keeps using the CPU long after an interrupt. Only terminating the
   * process can stop such work.
   */
  public boolean isHanging() {
    synchronized (monitor) {
      return hangs();
    }
  }

  private boolean hangs() {
    return interruptedAtCpuNanos != NOT_INTERRUPTED
        && processorNanos() - interruptedAtCpuNanos > HANGS_NANOS;
  }

  /**
   * Returns the CPU time of the thread that is running statements on the write connection, or
   * {@link #NOT_INTERRUPTED} if unavailable.
   */
  private long processorNanos() {
    return ManagementFactory.getThreadMXBean().getThreadCpuTime(thread);
  }
}
