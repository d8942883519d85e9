package dev.lockstep.jdbc.link;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Connects to several nodes in parallel and keeps the first suitable connection, so that an
 * unresponsive node causes no delay. The other connections are closed as they open. Each attempt
 * runs on a short-lived thread. The nodes that a refusal names are tried too.
 */
final class ProbeRound {
  private static final ThreadPoolExecutor THREADS =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          1,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          task -> {
            Thread thread = new Thread(task, "lockstep-probe");
            thread.setDaemon(true);
            // Do not retain the caller's class loader: the thread may outlive that application.
            thread.setContextClassLoader(null);
            return thread;
          });

  /** Connects to a node. */
  interface Opener {
    Link open(NodeAddress address) throws IOException;
  }

  /**
   * How long silent nodes are awaited once a node has denied that the database exists. That node
   * might belong to another cluster.
   */
  private static final long AFTER_DENIAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How long the other nodes are awaited once one suits, if they may show another history. */
  private static final long IN_DOUBT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final Opener opener;
  private final BooleanSupplier isDoubtful;
  private final Predicate<Link> suits;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition progress = lock.newCondition();
  private final Map<NodeAddress, IOException> failures = new LinkedHashMap<>();
  private final Set<NodeAddress> tried = new HashSet<>();
  private long endNanos;
  private boolean welcomed;
  private int running;
  private boolean finished;
  private Link found;

  ProbeRound(Opener opener, Predicate<Link> suits, BooleanSupplier isDoubtful) {
    this.isDoubtful = isDoubtful;
    this.opener = opener;
    this.suits = suits;
  }

  /**
   * Connects to all addresses in parallel, and returns the first suitable connection that opens
   * before the deadline.
   */
  Optional<Link> run(List<NodeAddress> addresses, long deadline) throws InterruptedException {
    lock.lock();
    try {
      endNanos = deadline;
      addresses.forEach(this::begin);
      while (running > 0 && (found == null || isDoubtful.getAsBoolean())) {
        long left = endNanos - System.nanoTime();
        if (left <= 0 || progress.awaitNanos(left) <= 0) {
          break;
        }
      }
      return Optional.ofNullable(found);
    } catch (InterruptedException e) {
      if (found != null) {
        found.close();
      }
      throw e;
    } finally {
      finished = true;
      lock.unlock();
    }
  }

  private void begin(NodeAddress address) {
    if (!finished && tried.add(address)) {
      THREADS.execute(() -> probe(address));
      running++;
    }
  }

  /** Whether any node has accepted this client, even one that does not suit. */
  boolean wasWelcomed() {
    lock.lock();
    try {
      return welcomed;
    } finally {
      lock.unlock();
    }
  }

  private void failed(NodeAddress address, IOException failure) {
    failures.put(address, failure);
    Redirects.targets(failure).forEach(this::begin);
    if (Redirects.isUnknownName(failure) || Redirects.isDropped(failure)) {
      endWithin(AFTER_DENIAL_NANOS);
    }
  }

  private void endWithin(long nanos) {
    long soon = System.nanoTime() + nanos;
    if (soon - endNanos < 0) {
      endNanos = soon;
    }
  }

  /** Returns the error of each node that was unreachable or rejected this client. */
  Map<NodeAddress, IOException> failures() {
    lock.lock();
    try {
      return new LinkedHashMap<>(failures);
    } finally {
      lock.unlock();
    }
  }

  private void probe(NodeAddress address) {
    Link link = null;
    IOException failure = null;
    try {
      link = opener.open(address);
    } catch (IOException e) {
      failure = e;
    } catch (RuntimeException e) {
      // Treat an unchecked exception, such as for an invalid host name, as a failure to connect.
      failure = new IOException(address + ": " + e, e);
    }
    List<Link> unused = new ArrayList<>();
    lock.lock();
    try {
      running--;
      welcomed |= failure == null;
      if (failure != null) {
        failed(address, failure);
      } else if (!finished && found == null && suits.test(link)) {
        found = link;
        endWithin(IN_DOUBT_NANOS);
      } else {
        unused.add(link);
      }
      progress.signalAll();
    } finally {
      lock.unlock();
    }
    unused.forEach(Link::close);
  }
}
