package dev.lockstep.web.hrana;

import dev.lockstep.web.server.Account;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.WebLimits;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Connections to the cluster, each for one account, under one limit for all accounts. Safe for use
 * by several threads; connections are opened and closed outside of the monitor.
 *
 * <p>An idle connection can be reserved for a baton, so that the stream's next request finds its
 * {@code last_insert_rowid()}. Other streams take a reserved connection only if the pool is full.
 */
final class ConnectionPool implements AutoCloseable {
  private static final Duration IDLE_MAX = Duration.ofMinutes(1);

  /** The baton is null unless the connection is reserved. */
  private record Idle(StreamConnection connection, String baton, long sinceNanoTime) {}

  private final WebLimits limits;

  /** One permit for each connection that is lent or being opened. */
  private final Semaphore permits;

  /** The most recently used connection comes first. */
  private final Deque<Idle> idle = new ArrayDeque<>();

  private final Set<StreamConnection> open = new HashSet<>();
  private int opening;
  private boolean closed;

  ConnectionPool(WebLimits limits) {
    this.limits = limits;
    this.permits = new Semaphore(limits.connectionsMax(), true);
  }

  /** Lends the connection that is reserved for a baton; null if there is none, or others wait. */
  StreamConnection reclaim(Account account, String baton) {
    if (permits.hasQueuedThreads() || !permits.tryAcquire()) {
      return null;
    }
    StreamConnection reserved = takeIdle(account, baton);
    if (reserved == null) {
      permits.release();
    }
    return reserved;
  }

  /** Lends a connection that has no state of an earlier stream. */
  StreamConnection borrow(Account account) throws HttpException, SQLException {
    try {
      if (!permits.tryAcquire(limits.connectionTimeout().toNanos(), TimeUnit.NANOSECONDS)) {
        throw HttpException.unavailable(
            "all "
                + limits.connectionsMax()
                + " connections of the web port are in use; nothing was executed");
      }
    } catch (InterruptedException e) {
      throw HttpException.interrupted();
    }
    StreamConnection connection = null;
    try {
      connection = reuseOrOpen(account);
      connection.forgetStream();
      return connection;
    } finally {
      if (connection == null) {
        permits.release();
      }
    }
  }

  private StreamConnection reuseOrOpen(Account account) throws HttpException, SQLException {
    StreamConnection evicted = null;
    synchronized (this) {
      StreamConnection free = takeIdle(account, null);
      if (free != null) {
        return free;
      }
      if (open.size() + opening >= limits.connectionsMax() && !idle.isEmpty()) {
        evicted = idle.removeLast().connection();
        if (evicted.account().equals(account)) {
          return evicted;
        }
        open.remove(evicted);
      }
      opening++;
    }
    try {
      if (evicted != null) {
        evicted.close();
      }
      return register(new StreamConnection(account));
    } finally {
      synchronized (this) {
        opening--;
      }
    }
  }

  private StreamConnection register(StreamConnection connection) throws HttpException {
    synchronized (this) {
      if (!closed) {
        open.add(connection);
        return connection;
      }
    }
    connection.close();
    throw HttpException.unavailable("the web port is closing");
  }

  private synchronized StreamConnection takeIdle(Account account, String baton) {
    for (Iterator<Idle> entries = idle.iterator(); entries.hasNext(); ) {
      Idle entry = entries.next();
      if (entry.connection().account().equals(account) && Objects.equals(entry.baton(), baton)) {
        entries.remove();
        return entry.connection();
      }
    }
    return null;
  }

  /**
   * Takes a connection back, and rolls its transaction back.
   *
   * @param baton with which the stream goes on; null if the stream has ended
   */
  void giveBack(StreamConnection connection, String baton) {
    try {
      if (connection.reset()) {
        synchronized (this) {
          idle.addFirst(
              new Idle(connection, connection.remembersStream() ? baton : null, System.nanoTime()));
        }
      } else {
        discard(connection);
      }
    } finally {
      permits.release();
    }
  }

  private void discard(StreamConnection connection) {
    synchronized (this) {
      open.remove(connection);
    }
    connection.close();
  }

  void expire(long nanoTime) {
    List<Idle> expired;
    synchronized (this) {
      expired =
          idle.stream()
              .filter(
                  entry ->
                      nanoTime - entry.sinceNanoTime() > IDLE_MAX.toNanos()
                          || !entry.connection().account().isValid())
              .toList();
      idle.removeAll(expired);
    }
    expired.forEach(entry -> discard(entry.connection()));
  }

  /** Closes the lent connections too. */
  @Override
  public void close() {
    List<StreamConnection> all;
    synchronized (this) {
      closed = true;
      idle.clear();
      all = List.copyOf(open);
    }
    all.forEach(this::discard);
  }
}
