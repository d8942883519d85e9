package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverLog;
import java.sql.SQLException;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps the row locks of a connection whose application pauses. They live only on the leader, and a
 * new leader waits just a moment for their holders. So background threads confirm the transaction
 * several times a second. Callers hold the lock of the {@link ClusterClient}.
 */
final class IdleHolder {
  private static final long PERIOD_MILLIS = 250;

  /** How long one confirmation looks for a leader. The application may be waiting behind it. */
  private static final int FAILOVER_MILLIS = 2_000;

  /** A connection can block for seconds, so each gets a thread of its own while it needs one. */
  private static final Executor THREADS =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          2 * PERIOD_MILLIS,
          TimeUnit.MILLISECONDS,
          new SynchronousQueue<>(),
          task -> {
            Thread thread = new Thread(task, "lockstep-idle-holder");
            thread.setDaemon(true);
            return thread;
          });

  private static final LockLeases WATCHED =
      new LockLeases(PERIOD_MILLIS, clients -> clients.forEach(each -> each.idleHolder().poll()));

  private final ClusterClient client;
  private final ReentrantLock lock;
  private final ClientState state;
  private final RequestSender sender;
  private boolean isWatched;
  private volatile long usedNanos;
  private volatile boolean isConfirming;

  IdleHolder(ClusterClient client, ReentrantLock lock, ClientState state, RequestSender sender) {
    this.client = client;
    this.lock = lock;
    this.state = state;
    this.sender = sender;
  }

  /** Call after each step. A busy connection stays watched from one transaction to the next. */
  void used() {
    if (state.holder() != null) {
      usedNanos = System.nanoTime();
      if (!isWatched) {
        isWatched = true;
        WATCHED.hold(client);
      }
    }
  }

  /** Whether a background thread has the client's lock. Any thread may ask. */
  boolean isConfirming() {
    return isConfirming;
  }

  private void poll() {
    if (client.isClosed()) {
      WATCHED.drop(client);
    } else if (!lock.isLocked()
        && !lock.hasQueuedThreads()
        && System.nanoTime() - usedNanos > TimeUnit.MILLISECONDS.toNanos(PERIOD_MILLIS)) {
      THREADS.execute(this::confirmInBackground);
    }
  }

  private void confirmInBackground() {
    if (!lock.tryLock()) {
      return;
    }
    isConfirming = true;
    try {
      if (state.holder() == null) {
        isWatched = false;
        WATCHED.drop(client);
      } else {
        tryToConfirm(0);
      }
    } finally {
      isConfirming = false;
      lock.unlock();
    }
  }

  /** Returns false if the transaction is lost, or its locks are in doubt until the deadline. */
  boolean confirmUntil(long deadline) {
    while (state.holder() != null) {
      long millisLeft = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
      if (millisLeft <= 0 || client.isClosed() || Thread.currentThread().isInterrupted()) {
        return false;
      } else if (tryToConfirm((int) millisLeft)) {
        return true;
      }
    }
    return state.transaction == null || state.transaction.unreportedLoss() == null;
  }

  private boolean tryToConfirm(int timeoutMillis) {
    Transaction holder = state.holder();
    try {
      sender.exchange(new ConfirmTransaction(holder), FAILOVER_MILLIS, timeoutMillis, false);
      return true;
    } catch (SQLException e) {
      DriverLog.fine("the row locks of an idle transaction were not confirmed", e);
      if (holder.unreportedLoss() != null) {
        client.transactions().rollbackInBackground(holder);
      }
      return false;
    }
  }
}
