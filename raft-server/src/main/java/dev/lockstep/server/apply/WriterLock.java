package dev.lockstep.server.apply;

import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.state.ReplicaFault;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Who may use the writing connection: the applying thread or a step of a transaction. The two take
 * turns, and a step that keeps others waiting for longer than its patience is interrupted. Steps
 * may pass each other: else the writer would stand still whenever the next one's thread has to wake
 * up. Safe for use by several threads.
 */
public final class WriterLock {
  private static final long TICK_MILLIS = 10;

  /**
   * Processor time that work may take after it was told to end: many times what a call takes that
   * has one long value. A slow disk does not count, nor a process that stood still.
   */
  private static final long HANGS_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long NOT_TOLD = -1;

  static final String HANGS =
      "SQLite does not end a call of a function on two long values; start this node again";

  private final ReentrantLock lock = new ReentrantLock(true);
  private final AtomicInteger applying = new AtomicInteger();
  private final Object monitor = new Object();

  /** The latest one, or null; guarded by {@link #lock}. */
  private WriterLease reservation;

  /** What the holder is running and others may interrupt; guarded by {@link #monitor}. */
  private Interruptible running;

  /** Who runs it, and the thread's processor time when it was first told to end; guarded alike. */
  private long thread;

  private long toldNanos = NOT_TOLD;

  /** When the work began, and when a waiter last looked after it; guarded alike. */
  private long runningSinceNanos;

  private long lookedNanos;

  /** Work on the writing connection that can be asked to end early. */
  public interface Interruptible {
    /**
     * Others wait for it.
     *
     * @param allNanos for how long they have
     * @param nanos since it was asked last
     * @return whether it is to be interrupted
     */
    boolean isOver(long allNanos, long nanos);

    /** Makes it end soon; must not block. Called only while it runs. */
    void interrupt();

    /**
     * Whether SQLite may compute for hours before it looks whether the work is to end: it does so
     * between two operations of its machine, and a call of a function is one.
     */
    default boolean mayHang() {
      return false;
    }
  }

  /**
   * For the applying thread; interrupts of the thread are kept for later.
   *
   * @throws ReplicaFault if what the holder runs cannot be ended
   */
  public void lockForApply() {
    lockBeforeSteps();
    WriterLease found = reservation;
    if (found != null && found.isInForce()) {
      // Only for this one: the next must not keep it waiting again.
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
      // Several waiters count as one.
      long sinceLook = Math.min(waited, now - lookedNanos);
      lookedNanos = now;
      if (running != null && running.isOver(Math.min(waited, now - runningSinceNanos), sinceLook)) {
        interruptRunning();
      }
    }
  }

  /** For everybody else. A worker that has to wait for long has another one run in its place. */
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
   * For steps, which undo those of others.
   *
   * @param own the transaction's latest, or null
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

  /** By the holder, for the time after it has unlocked. */
  public void reserve(WriterLease made) {
    reservation = made;
  }

  /** For a dry run. False if long work has the writer, or has reserved it. */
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

  /** Says what the holder is running from now on; null for nothing that may be interrupted. */
  void setRunning(Interruptible work) {
    synchronized (monitor) {
      running = work;
      runningSinceNanos = System.nanoTime();
      lookedNanos = runningSinceNanos;
      thread = Thread.currentThread().getId();
      toldNanos = NOT_TOLD;
    }
  }

  /** Interrupts this work if it runs now. */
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
   * Whether the holder goes on computing although it was told to end. Only the end of the process
   * ends that.
   */
  public boolean isHanging() {
    synchronized (monitor) {
      return hangs();
    }
  }

  private boolean hangs() {
    return toldNanos != NOT_TOLD && processorNanos() - toldNanos > HANGS_NANOS;
  }

  /** Of the thread that runs something; {@link #NOT_TOLD} where that is not known. */
  private long processorNanos() {
    return ManagementFactory.getThreadMXBean().getThreadCpuTime(thread);
  }
}
