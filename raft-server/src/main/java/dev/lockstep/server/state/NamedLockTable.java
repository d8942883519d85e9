package dev.lockstep.server.state;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.sql.runtime.FirstFormat;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/**
 * The in-memory table of named locks. Like {@link SessionTable}, it keeps the open transaction's
 * changes separate from the committed data. Confined to the thread that applies log entries, except
 * for {@link #committedCount}, {@link #holders}, {@link #holderOf} and {@link #sharersOf}.
 */
public final class NamedLockTable {
  /** The maximum number of locks held in a database. All replicas must use the same limit. */
  static final int LOCKS_MAX = 10_000;

  /**
   * The maximum number of named locks per session. Enforced from log format {@link
   * FirstFormat#NAMED_LOCK_LIMIT} on.
   */
  static final int SESSION_LOCKS_MAX = 1_000;

  /**
   * A named lock and the session that holds it.
   *
   * @param opened the log index at which that session was opened
   * @param count how many times the session must release the lock before it is free
   */
  record Lock(String name, SessionId session, long opened, int count) {}

  private final NavigableMap<String, Lock> committed = new ConcurrentSkipListMap<>();

  /** The locks changed since the last commit, by name. A null value marks a released lock. */
  private final NavigableMap<String, Lock> changed = new TreeMap<>();

  /** The locks released since the last call of {@link #takeReleased}. */
  private final Set<String> released = new HashSet<>();

  private int count;

  /** The number of locks held as of the last commit. */
  private volatile int committedCount;

  /** Replaces the table's content with the locks stored in the database file. */
  void load(StateConnection connection) throws SQLException {
    committed.clear();
    connection.sessions().readLocks(lock -> committed.put(lock.name(), lock));
    rollback();
  }

  /** Returns the lock with this name, or null if no session holds it. */
  Lock get(String name) {
    return changed.containsKey(name) ? changed.get(name) : committed.get(name);
  }

  /** Returns the number of held locks, including the open transaction's changes. */
  int count() {
    return count;
  }

  /**
   * Counts the locks that one session holds, by scanning all locks.
   *
   * @param opened identifies the session by the log index at which it was opened
   */
  int countOf(long opened) {
    return (int) held().stream().filter(lock -> lock.opened() == opened).count();
  }

  /** Returns the number of locks held as of the last commit. Thread-safe. */
  public int committedCount() {
    return committedCount;
  }

  /**
   * Returns the sessions that hold locks as of the last commit, including long-idle sessions whose
   * locks other sessions may take over. Thread-safe.
   */
  public Set<SessionId> holders() {
    return committed.values().stream().map(Lock::session).collect(Collectors.toSet());
  }

  /** Returns the session that holds a lock as of the last commit, or null. Thread-safe. */
  public SessionId holderOf(String name) {
    Lock lock = committed.get(name);
    return lock == null ? null : lock.session();
  }

  /** Returns the sessions that share an advisory lock as of the last commit. Thread-safe. */
  public Set<SessionId> sharersOf(String name) {
    return SharedHolds.of(name, committed).values().stream()
        .map(Lock::session)
        .collect(Collectors.toSet());
  }

  /** Returns a copy of the rows that share an advisory lock. A released one has a null value. */
  Map<String, Lock> sharedHolds(String name) {
    Map<String, Lock> holds = new TreeMap<>(SharedHolds.of(name, committed));
    holds.putAll(SharedHolds.of(name, changed));
    return holds;
  }

  void put(Lock lock) {
    count += get(lock.name()) == null ? 1 : 0;
    changed.put(lock.name(), lock);
  }

  void remove(String name) {
    count -= get(name) == null ? 0 : 1;
    changed.put(name, null);
  }

  /**
   * Returns all held locks, taking into account the uncommitted changes of the open SQLite
   * transaction.
   */
  List<Lock> held() {
    List<Lock> held = new ArrayList<>(changed.values());
    committed.forEach((name, lock) -> {
      if (!changed.containsKey(name)) {
        held.add(lock);
      }
    });
    held.removeIf(Objects::isNull);
    return held;
  }

  /** Releases all locks of the sessions that were opened at these log indexes. */
  void removeHeldBy(Set<Long> opened) {
    if (count == 0 || opened.isEmpty()) {
      return;
    }
    List<String> names = new ArrayList<>();
    for (Lock lock : committed.values()) {
      if (!changed.containsKey(lock.name()) && opened.contains(lock.opened())) {
        names.add(lock.name());
      }
    }
    changed.values().stream()
        .filter(Objects::nonNull)
        .filter(lock -> opened.contains(lock.opened()))
        .forEach(lock -> names.add(lock.name()));
    names.forEach(this::remove);
  }

  /** Writes the pending lock changes to the database, within the open SQLite transaction. */
  void write(StateConnection connection) throws SQLException {
    for (Map.Entry<String, Lock> change : changed.entrySet()) {
      if (change.getValue() == null) {
        connection.sessions().deleteLock(change.getKey());
      } else {
        connection.sessions().writeLock(change.getValue());
      }
    }
  }

  /** Makes the pending lock changes permanent, after the SQLite transaction has committed. */
  void commit() {
    changed.forEach((name, lock) -> {
      if (lock != null) {
        committed.put(name, lock);
      } else if (committed.remove(name) != null) {
        released.add(SharedHolds.lockOf(name));
      }
    });
    changed.clear();
    committedCount = count;
  }

  /** Discards the pending lock changes, after the SQLite transaction has rolled back. */
  void rollback() {
    changed.clear();
    count = committed.size();
    committedCount = count;
  }

  /** The names of the locks that were released by commits since the last call. */
  public Set<String> takeReleased() {
    if (released.isEmpty()) {
      return Set.of();
    }
    Set<String> names = Set.copyOf(released);
    released.clear();
    return names;
  }
}
