package dev.lockstep.server.state;

import dev.lockstep.protocol.SessionId;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds the client sessions and their named locks in memory. The thread that applies log entries
 * also sees uncommitted changes; other threads see only committed sessions, through {@link
 * #committed(SessionId)}.
 *
 * <p>All replicas must evict the same sessions and keep the same write results for retries. These
 * decisions therefore depend only on the stored sessions and the log, and not on how a replica
 * groups entries into SQLite transactions.
 */
public final class SessionTable {
  private final SessionLimits limits;
  private volatile Map<SessionId, Session> committed = new ConcurrentHashMap<>();

  /** The sessions changed since the last commit. A null value marks a removed session. */
  private final Map<SessionId, Session> changed = new LinkedHashMap<>();

  private final NamedLockTable locks = new NamedLockTable();
  private final Set<Long> removedRows = new TreeSet<>();
  private int count;

  /** The total size of the write results stored for retries, including uncommitted results. */
  private long resultBytes;

  /** The value of {@link #resultBytes} at the last commit. */
  private long committedResultBytes;

  /**
   * The total size of the write results that the sessions in {@link #committed} cache in memory for
   * retries.
   */
  private long memoryBytes;

  public SessionTable(SessionLimits limits) {
    this.limits = limits;
  }

  /** Replaces the table's content with the sessions and locks stored in the database file. */
  public void load(StateConnection connection) throws SQLException {
    Map<SessionId, Session> stored = new ConcurrentHashMap<>();
    committedResultBytes = 0;
    memoryBytes = 0;
    connection
        .sessions()
        .readSessions(
            limits.memoryBytesEach(),
            session -> {
              committedResultBytes += session.resultBytes();
              store(stored, session);
            });
    committed = stored;
    locks.load(connection);
    rollback();
  }

  public NamedLockTable locks() {
    return locks;
  }

  /** Returns the number of open sessions as of the last commit. Thread-safe. */
  public int committedCount() {
    return committed.size();
  }

  /** Returns the session as of the last commit, or null if it does not exist. Thread-safe. */
  public Session committed(SessionId id) {
    return committed.get(id);
  }

  /** The session as the transaction in progress sees it, or null. */
  public Session get(SessionId id) {
    Session session = changed.get(id);
    return session != null || changed.containsKey(id) ? session : committed.get(id);
  }

  /** Adds a session, evicting the least recently used sessions if the table is full. */
  public void add(Session session) {
    if (count >= limits.sessionsMax()) {
      removeAll(
          all().stream()
              .sorted(Comparator.comparingLong(Session::usedAt))
              .limit(limits.removedTogether())
              .toList());
    }
    changed.put(session.id(), session);
    count++;
  }

  /**
   * Returns whether the result of a session's latest write is small enough to be kept for answering
   * a retry of that write. Checks the limits on one result and on all sessions' results together,
   * given that the new result replaces the session's previous one.
   */
  public boolean keeps(Session session, int newResultBytes) {
    long total = resultBytes - session.resultBytes() + newResultBytes;
    return newResultBytes <= limits.resultBytesAlways()
        || (newResultBytes <= limits.resultBytesMax() && total <= limits.resultBytesTotal());
  }

  /** Replaces a session by a later version of itself. */
  public void update(Session session) {
    resultBytes += session.resultBytes() - get(session.id()).resultBytes();
    changed.put(session.id(), session);
  }

  /**
   * Keeps named locks from expiring, by marking the sessions that hold them as used at {@code
   * clockMillis}. A lock expires when its session has been idle for too long.
   *
   * @param before the timestamp of the previous log entry; locks that had expired by then stay
   *     expired
   */
  public void renewLockHolders(long before, long clockMillis) {
    if (locks.count() == 0) {
      return;
    }
    for (NamedLockTable.Lock lock : locks.held()) {
      Session holder = get(lock.session());
      if (holder != null
          && holder.opened() == lock.opened()
          && before - holder.lastUsedMillis() <= LockCalls.LEASE_MILLIS) {
        update(holder.used(clockMillis));
      }
    }
  }

  /** Removes a session, and releases its locks. */
  public void remove(Session session) {
    removeAll(List.of(session));
  }

  private void removeAll(List<Session> removed) {
    Set<Long> opened = new HashSet<>();
    for (Session session : removed) {
      changed.put(session.id(), null);
      removedRows.add(session.opened());
      opened.add(session.opened());
      resultBytes -= session.resultBytes();
      count--;
    }
    locks.removeHeldBy(opened);
  }

  /**
   * Removes the sessions that have been idle since before {@code clockMillis}. Times are those of
   * the database's replicated clock, not of this node's system clock.
   */
  public void removeUnusedSince(long clockMillis) {
    removeAll(all().stream().filter(session -> session.lastUsedMillis() < clockMillis).toList());
  }

  /**
   * Adjusts the sessions after the database's clock was set back to {@code clockMillis}. Last-use
   * times that now lie in the future are set to the new time, so that the sessions' named locks can
   * still expire.
   */
  public void clockWentBack(long clockMillis) {
    all().stream()
        .filter(session -> session.lastUsedMillis() > clockMillis)
        .forEach(session -> update(session.used(clockMillis)));
  }

  /** All sessions as the transaction in progress sees them. */
  private List<Session> all() {
    List<Session> sessions = new ArrayList<>(count);
    for (Session session : committed.values()) {
      if (!changed.containsKey(session.id())) {
        sessions.add(session);
      }
    }
    changed.values().stream().filter(Objects::nonNull).forEach(sessions::add);
    return sessions;
  }

  /**
   * Writes the pending session and lock changes to the database, within the open SQLite
   * transaction.
   */
  public void write(StateConnection connection) throws SQLException {
    for (long row : removedRows) {
      connection.sessions().deleteSession(row);
    }
    for (Session session : changed.values()) {
      if (session != null) {
        connection.sessions().writeSession(session);
      }
    }
    locks.write(connection);
  }

  /** Publishes the pending changes to other threads, after the SQLite transaction has committed. */
  public void commit() {
    changed.forEach((id, session) -> {
      if (session == null) {
        Session former = committed.remove(id);
        memoryBytes -= former == null ? 0 : former.memoryBytes();
      } else {
        store(committed, session);
      }
    });
    changed.clear();
    removedRows.clear();
    locks.commit();
    committedResultBytes = resultBytes;
  }

  private void store(Map<SessionId, Session> sessions, Session session) {
    Session former = sessions.get(session.id());
    memoryBytes -= former == null ? 0 : former.memoryBytes();
    boolean held =
        session.memoryBytes() <= limits.memoryBytesEach()
            && memoryBytes + session.memoryBytes() <= limits.memoryBytesTotal();
    Session stored = held ? session : session.withoutResult();
    memoryBytes += stored.memoryBytes();
    sessions.put(session.id(), stored);
  }

  /** Discards the pending changes, after the SQLite transaction has rolled back. */
  public void rollback() {
    changed.clear();
    removedRows.clear();
    locks.rollback();
    count = committed.size();
    resultBytes = committedResultBytes;
  }

  /** Returns the total size of the write results that are cached in memory for retries. */
  long memoryBytes() {
    return memoryBytes;
  }
}
