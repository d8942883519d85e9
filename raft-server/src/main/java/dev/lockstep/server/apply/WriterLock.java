package dev.lockstep.server.apply;

import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.state.ReplicaFault;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The lock on the write connection, shared by the apply thread and the requests of open
 * transactions. The apply thread and those requests take turns, and a request that blocks others
 * for too long is interrupted. Requests may overtake each other, so that the connection is not idle
 * while a waiting thread wakes up. Thread-safe.
 */
public final class WriterLock {
  private static final long TICK_MILLIS = 10;

  /**
   * A statement counts as hung if it uses this much CPU time after an interrupt. That is far more
   * than an SQL function needs for one large value. CPU time is used so that slow disks and process
   * pauses do not count.
   */
  private static final long HANGS_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long NOT_TOLD = -1;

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
   * The id of the thread that is running interruptible work on the write connection. {@link
   * #toldNanos} is that thread's CPU time at the first interrupt. Both are guarded by {@link
   * #monitor}.
   */
  private long thread;

  private long toldNanos = NOT_TOLD;

  /**
   * The time at which the lock holder's current work started. This field and {@link #lookedNanos}
   * are guarded by {@link #monitor}.
   */
  private long runningSinceNanos;

  private long lookedNanos;

  /** Work on the writing connection that can be asked to end early. */
  public interface Interruptible {
    /**
     * Decides whether to interrupt this work, while other threads wait for the lock.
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
      // A long transaction has reserved the write connection. Wait for this one reservation only,
      // so that repeated reservations cannot starve the apply thread.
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
          lookAfterHolder(start);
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

  private void lookAfterHolder(long waitsSinceNanos) {
    synchronized (monitor) {
      long now = System.nanoTime();
      long waited = now - waitsSinceNanos;
      // Several threads may be waiting for the lock. Count only the time since any of them last
      // checked, so that the lock holder is not charged twice for the same period.
      long sinceLook = Math.min(waited, now - lookedNanos);
      lookedNanos = now;
      if (running != null && running.isOver(Math.min(waited, now - runningSinceNanos), sinceLook)) {
        interruptRunning();
      }
    }
  }

  /**
   * Acquires the write connection's lock; not for the apply thread. A long wait is declared through
   * {@link Blocking}, so that the worker pool can run other tasks meanwhile.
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
        lookAfterHolder(start);
      }
    } catch (InterruptedException e) {
      lock.lock();
      Thread.currentThread().interrupt();
    }
  }

  /** Whether a thread waits for the lock. */
  public boolean isWaitedFor() {
    return lock.hasQueuedThreads();
  }

  /**
   * Acquires the lock for a transaction's request. If another transaction has reserved the write
   * connection, waits for that lease to end.
   *
   * @param own the transaction's own latest lease, or null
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
   * Reserves the write connection with the given lease, which takes effect when the caller releases
   * the lock.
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
      lookedNanos = runningSinceNanos;
      thread = Thread.currentThread().getId();
      toldNanos = NOT_TOLD;
    }
  }

  /** Interrupts {@code work} if it is currently running on the write connection. */
  public void interrupt(Interruptible work) {
    synchronized (monitor) {
      if (running == work) {
        interruptRunning();
      }
    }
  }

  private void interruptRunning() {
    if (toldNanos == NOT_TOLD && running.mayHang()) {
      toldNanos = processorNanos();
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
    return toldNanos != NOT_TOLD && processorNanos() - toldNanos > HANGS_NANOS;
  }

  /**
   * Returns the CPU time of the thread that is running statements on the write connection, or
   * {@link #NOT_TOLD} if unavailable.
   */
  private long processorNanos() {
    return ManagementFactory.getThreadMXBean().getThreadCpuTime(thread);
  }
}
