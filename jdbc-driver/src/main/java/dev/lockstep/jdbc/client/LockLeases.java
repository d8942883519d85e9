package dev.lockstep.jdbc.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Keeps the named locks (from the SQL function {@code lockstep_lock}) of idle connections from
 * expiring, by periodically renewing the connections' sessions. One background thread does all
 * renewals, and exits when there is nothing to renew. Connections are weakly referenced, so renewal
 * stops when a leaked connection is garbage collected. {@link IdleHolder} keeps row locks with
 * another instance. Thread-safe.
 */
final class LockLeases {
  /** The renewal interval: a quarter of the lease time that the cluster grants. */
  static final long PERIOD_MILLIS = 15_000;

  private static volatile LockLeases shared = new LockLeases(PERIOD_MILLIS, SessionRenewal::renew);

  private final long periodNanos;
  private final Consumer<List<ClusterClient>> renewal;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** Connections whose sessions are renewed. */
  private final Set<ClusterClient> holders = Collections.newSetFromMap(new WeakHashMap<>());

  private boolean running;

  /**
   * Creates an instance that renews sessions every {@code periodMillis}.
   *
   * @param renewal renews the sessions of the given connections; must not throw, and must finish
   *     within the lease time
   */
  LockLeases(long periodMillis, Consumer<List<ClusterClient>> renewal) {
    this.periodNanos = TimeUnit.MILLISECONDS.toNanos(periodMillis);
    this.renewal = renewal;
  }

  /** Returns the JVM-wide instance. */
  static LockLeases shared() {
    return shared;
  }

  /** Replaces the JVM-wide instance and returns the old one, for tests that need a short period. */
  static LockLeases share(LockLeases leases) {
    LockLeases former = shared;
    shared = leases;
    return former;
  }

  /** Returns half a lease: a lock that was confirmed this long ago is still safe for as long. */
  long halfLeaseNanos() {
    return 2 * periodNanos;
  }

  /** Starts renewing the connection's session. */
  void hold(ClusterClient client) {
    lock.lock();
    try {
      if (holders.add(client) && !running) {
        running = true;
        Thread thread = new Thread(this::run, "lockstep-lock-leases");
        thread.setDaemon(true);
        thread.start();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Stops renewing the connection's session, if it was being renewed. */
  void drop(ClusterClient client) {
    lock.lock();
    try {
      if (holders.remove(client) && holders.isEmpty()) {
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns the number of connections whose sessions are being renewed. */
  int count() {
    lock.lock();
    try {
      return holders.size();
    } finally {
      lock.unlock();
    }
  }

  private void run() {
    List<ClusterClient> present = next();
    while (!present.isEmpty()) {
      renewal.accept(present);
      // While next() waits, the previous list is no longer in use. The garbage collector can
      // therefore free any connection in it that the application has leaked.
      present = next();
    }
  }

  /** Waits one period and returns the connections to renew. An empty list ends the thread. */
  private List<ClusterClient> next() {
    lock.lock();
    try {
      long left = periodNanos;
      while (left > 0 && !holders.isEmpty()) {
        left = changed.awaitNanos(left);
      }
      List<ClusterClient> present = new ArrayList<>(holders);
      running = !present.isEmpty();
      return present;
    } catch (InterruptedException e) {
      // An interrupt is not expected, since no other code has a reference to this thread.
      running = false;
      return List.of();
    } finally {
      lock.unlock();
    }
  }
}
