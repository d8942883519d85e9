package dev.lockstep.web.hrana;

import dev.lockstep.web.server.Account;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.SessionOptions;
import dev.lockstep.web.server.WaitingConnections;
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
import java.util.function.Predicate;

/**
 * A pool of connections to one database. Each connection belongs to one account and has fixed
 * {@link SessionOptions}. All connections share one size limit. Thread-safe; connections are opened
 * and closed without holding the lock.
 *
 * <p>An idle connection can be reserved for a baton (the token with which a client continues its
 * stream, or session), so that {@code last_insert_rowid()} still works in the client's next
 * request. Other streams take a reserved connection only if the pool is full.
 *
 * <p>A connection learns the database's settings, such as the default isolation level, when it
 * opens. So the pool replaces its connections after an ALTER DATABASE, and also when they are old,
 * because it does not see the statements of other clients.
 */
final class ConnectionPool implements AutoCloseable {
  private static final Duration IDLE_MAX = Duration.ofMinutes(1);
  private static final Duration AGE_MAX = Duration.ofMinutes(1);

  /**
   * An idle connection, which may be reserved for a client session.
   *
   * @param baton the token that the session will send with its next request; null if the connection
   *     is not reserved
   */
  private record Idle(StreamConnection connection, String baton, long sinceNanoTime) {}

  private final String database;
  private final WebLimits limits;
  private final WaitingConnections waitingLimit;

  /**
   * Enforces the pool's size limit. A connection holds one permit while it is borrowed or being
   * opened.
   */
  private final Semaphore permits;

  /** The idle connections, most recently used first. */
  private final Deque<Idle> idle = new ArrayDeque<>();

  private final Set<StreamConnection> open = new HashSet<>();

  /**
   * The borrowed connections that are used for queries with a WAIT clause. They count towards
   * {@link #waitingLimit} instead of the pool's size limit.
   */
  private final Set<StreamConnection> waiting = new HashSet<>();

  private final LostPragmas lostPragmas = new LostPragmas();

  /** Connections that were opened before this time get no new streams. */
  private long outdatedNanoTime = System.nanoTime();

  private int opening;
  private boolean closed;

  ConnectionPool(String database, WebLimits limits, WaitingConnections waitingLimit) {
    this.database = database;
    this.waitingLimit = waitingLimit;
    this.limits = limits;
    this.permits = new Semaphore(limits.connectionsMax(), true);
  }

  /**
   * Borrows the connection reserved for a baton (a stream's continuation token). Returns null if no
   * connection is reserved, or if other threads are waiting for connections.
   */
  StreamConnection reclaim(Account account, SessionOptions options, String baton) {
    if (permits.hasQueuedThreads() || !permits.tryAcquire()) {
      return null;
    }
    StreamConnection reserved = takeIdle(account, options, baton);
    if (reserved == null) {
      permits.release();
    }
    return reserved;
  }

  /**
   * Borrows a connection that carries no session state from its previous user, waiting if all
   * connections are in use.
   */
  StreamConnection borrow(Account account, SessionOptions options)
      throws HttpException, SQLException {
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
      connection = reuseOrOpen(account, options);
      connection.forgetStream();
      return connection;
    } finally {
      if (connection == null) {
        permits.release();
      }
    }
  }

  private StreamConnection reuseOrOpen(Account account, SessionOptions options)
      throws HttpException, SQLException {
    StreamConnection evicted = null;
    synchronized (this) {
      StreamConnection free = takeIdle(account, options, null);
      if (free != null) {
        return free;
      }
      if (open.size() - waiting.size() + opening >= limits.connectionsMax() && !idle.isEmpty()) {
        evicted = idle.removeLast().connection();
        if (evicted.serves(account, options) && !evicted.wasOpenedBefore(outdatedNanoTime)) {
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
      return register(new StreamConnection(account, options, lostPragmas));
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

  private synchronized StreamConnection takeIdle(
      Account account, SessionOptions options, String baton) {
    for (Iterator<Idle> entries = idle.iterator(); entries.hasNext(); ) {
      Idle entry = entries.next();
      if (entry.connection().serves(account, options) && Objects.equals(entry.baton(), baton)) {
        entries.remove();
        return entry.connection();
      }
    }
    return null;
  }

  /**
   * Frees a pool slot for other requests while this connection runs a long-polling (WAIT) query.
   * Until it is returned, the connection counts towards a separate limit for such queries.
   */
  synchronized void markWaiting(StreamConnection connection) throws SQLException {
    if (!waiting.contains(connection)) {
      waitingLimit.acquire(database);
      waiting.add(connection);
      permits.release();
    }
  }

  /**
   * Returns a connection to the pool, rolling back any open transaction.
   *
   * @param baton the token with which the client will continue its stream; null if the stream has
   *     ended
   */
  void giveBack(StreamConnection connection, String baton) {
    boolean wasWaiting;
    synchronized (this) {
      wasWaiting = waiting.remove(connection);
    }
    try {
      if (connection.hasSeenChangeOfDatabase()) {
        outdateAll(System.nanoTime());
      }
      if (!connection.reset() || !keep(connection, connection.remembersStream() ? baton : null)) {
        discard(connection);
      }
    } finally {
      if (wasWaiting) {
        waitingLimit.release(database);
      } else {
        permits.release();
      }
    }
  }

  /** Adds a connection to the idle ones, unless it is outdated and no stream needs it. */
  private synchronized boolean keep(StreamConnection connection, String baton) {
    if (baton == null && connection.wasOpenedBefore(outdatedNanoTime)) {
      return false;
    }
    idle.addFirst(new Idle(connection, baton, System.nanoTime()));
    return true;
  }

  /** Stops giving new streams the connections that were opened before a time. */
  private void outdateAll(long nanoTime) {
    synchronized (this) {
      if (nanoTime - outdatedNanoTime > 0) {
        outdatedNanoTime = nanoTime;
      }
    }
    discardIdle(entry -> entry.baton() == null && entry.connection().wasOpenedBefore(nanoTime));
  }

  private void discardIdle(Predicate<Idle> condition) {
    List<Idle> found;
    synchronized (this) {
      found = idle.stream().filter(condition).toList();
      idle.removeAll(found);
    }
    found.forEach(entry -> discard(entry.connection()));
  }

  private void discard(StreamConnection connection) {
    synchronized (this) {
      open.remove(connection);
    }
    connection.close();
  }

  synchronized boolean isEmpty() {
    return open.isEmpty() && opening == 0;
  }

  void expire(long nanoTime) {
    lostPragmas.expire(nanoTime);
    outdateAll(nanoTime - AGE_MAX.toNanos());
    discardIdle(entry ->
        nanoTime - entry.sinceNanoTime() > IDLE_MAX.toNanos()
            || !entry.connection().account().isValid());
  }

  /** Closes all connections, including borrowed connections. */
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
