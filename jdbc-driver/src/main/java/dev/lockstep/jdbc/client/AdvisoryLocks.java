package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.Advisory;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.HeldLocks;
import dev.lockstep.protocol.StatementCall;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A connection's advisory locks. Each is a named lock, which is taken and released by an autocommit
 * write beside the open transaction. The cluster sees a lock once, and this class counts how often
 * and for how long the application holds it. A key that ends with {@link Advisory#SHARED} stands
 * for the shared mode. Not thread-safe.
 */
public final class AdvisoryLocks {

  /** Waits without a limit, as far as no deadlock is possible. */
  public static final int NO_LIMIT = -1;

  private static final int LONGEST_WAIT_MILLIS = 3_600_000;
  private static final int AT_ONCE_MAX = 100;

  /** Gives 1 if the session has the lock, and changes nothing. */
  private static final String IS_HELD =
      "CASE WHEN lockstep_unlock(?) = 1 THEN lockstep_lock(?, 0) ELSE 0 END";

  private final ClusterClient client;

  /** How often each lock is held until it is released by name. */
  private final Map<String, Integer> ofSession = new HashMap<>();

  /** The locks that end with the transaction, oldest first. */
  private final List<String> ofTransaction = new ArrayList<>();

  /** Whether the database is known to have {@link Advisory#FORMAT}, which it then keeps. */
  private boolean areChecked;

  /** When the cluster last showed that it has the locks. */
  private long confirmedNanos;

  AdvisoryLocks(ClusterClient client) {
    this.client = client;
  }

  boolean holdsAny() {
    return !ofSession.isEmpty() || !ofTransaction.isEmpty();
  }

  boolean hasLockOfSession() {
    return !ofSession.isEmpty();
  }

  /**
   * Whether replicas check the locks of a write. Until an upgrade is complete they cannot, so what
   * is read under a lock must be certified instead.
   */
  public boolean areChecked() {
    return areChecked;
  }

  /** Returns the locks that replicas are to check before they store a write. */
  HeldLocks forWrite() {
    return areChecked && holdsAny()
        ? new HeldLocks(keys().stream().map(key -> Advisory.PREFIX + key).toList())
        : HeldLocks.NONE;
  }

  private List<String> keys() {
    Set<String> keys = new LinkedHashSet<>(ofSession.keySet());
    keys.addAll(ofTransaction);
    return List.copyOf(keys);
  }

  private void learnFormat(int timeoutMillis) throws SQLException {
    areChecked = areChecked || client.agreedFormat(timeoutMillis) >= Advisory.FORMAT;
  }

  /** Returns a mark for {@link #releaseSince}, which is 0 when a transaction begins. */
  public int mark() {
    return ofTransaction.size();
  }

  /**
   * Takes a lock, and returns false if another session has held it all the time.
   *
   * @param waitMillis how long to wait, or {@link #NO_LIMIT}
   * @param timeoutMillis the statement's timeout, or 0
   */
  public boolean lock(String key, boolean endsWithTransaction, int waitMillis, int timeoutMillis)
      throws SQLException {
    learnFormat(timeoutMillis);
    if (!areChecked && key.endsWith(Advisory.SHARED)) {
      throw DriverSqlState.NOT_SUPPORTED.exception(
          "shared advisory locks are available when all members run a version that has them");
    }
    if (!holds(key) && !acquire(key, waitMillis, timeoutMillis)) {
      return false;
    }
    confirmedNanos = holdsAny() ? confirmedNanos : System.nanoTime();
    if (!endsWithTransaction) {
      ofSession.merge(key, 1, Integer::sum);
    } else if (!ofTransaction.contains(key)) {
      ofTransaction.add(key);
    }
    return true;
  }

  /**
   * Closes the connection if a lock has expired and gone to another. In PostgreSQL a live
   * connection is the proof of its locks, and applications elect their leaders by that. Asks the
   * cluster at most twice in a lease.
   *
   * @param timeoutMillis the statement's timeout, or 0
   */
  public void confirm(int timeoutMillis) throws SQLException {
    long now = System.nanoTime();
    if (!holdsAny() || now - confirmedNanos < LockLeases.shared().halfLeaseNanos()) {
      return;
    }
    if (!areDone(IS_HELD, 2, keys(), timeoutMillis)) {
      throw expired();
    }
    confirmedNanos = now;
    learnFormat(timeoutMillis);
  }

  private SQLException expired() {
    client.close();
    return DriverSqlState.CONNECTION_FAILED.exception(
        "an advisory lock of this session has expired, so the connection is closed");
  }

  private boolean holds(String key) {
    return ofSession.containsKey(key) || ofTransaction.contains(key);
  }

  private boolean acquire(String key, int waitMillis, int timeoutMillis) throws SQLException {
    int limit = waitMillis;
    if (limit == NO_LIMIT && (client.isInTransaction() || holdsAny())) {
      // The leader finds no cycle that includes a row lock, so a session that may be in one gives
      // up.
      limit = client.options().transaction().turnMillisMax();
    }
    double seconds = (limit == NO_LIMIT ? LONGEST_WAIT_MILLIS : limit) / 1000.0;
    try {
      boolean locked;
      do {
        locked = isGranted(key, seconds, timeoutMillis);
      } while (!locked && limit == NO_LIMIT);
      return locked;
    } catch (SQLException e) {
      if (DriverSqlState.OUTCOME_UNKNOWN.code().equals(e.getSQLState())) {
        giveUp(e);
      } else if (DriverSqlState.DEADLOCK_DETECTED.code().equals(e.getSQLState())) {
        client.loseTransaction(e);
      }
      throw e;
    }
  }

  private boolean isGranted(String key, double seconds, int timeoutMillis) throws SQLException {
    try {
      return isDone(Advisory.LOCK, timeoutMillis, Advisory.PREFIX + key, seconds);
    } catch (SQLException e) {
      if (key.endsWith(Advisory.SHARED)
          && DriverSqlState.LOCK_NOT_AVAILABLE.code().equals(e.getSQLState())) {
        return false;
      }
      throw e;
    }
  }

  /** Releases one hold of the session. Returns false if it had none, or the lock has expired. */
  public boolean unlock(String key) throws SQLException {
    if (!ofSession.containsKey(key)) {
      return false;
    }
    ofSession.compute(key, (same, count) -> count == 1 ? null : count - 1);
    return releaseEarly(List.of(key));
  }

  /** Releases all holds of the session, but none of the transaction. */
  public void unlockAll() throws SQLException {
    Set<String> keys = new LinkedHashSet<>(ofSession.keySet());
    ofSession.clear();
    releaseEarly(keys);
  }

  /** The commit cannot check a released lock, so a transaction must not outlive its loss. */
  private boolean releaseEarly(Collection<String> keys) throws SQLException {
    boolean wereHeld = release(keys);
    if (!wereHeld && client.isTransactionAlive()) {
      throw expired();
    }
    return wereHeld;
  }

  /**
   * Releases what the transaction has taken since a mark. Throws nothing, because the transaction's
   * outcome is what the caller must report.
   *
   * <p>The release has a higher sequence number than the commit. So even a commit whose outcome is
   * unknown is applied before it, or never.
   */
  public void releaseSince(int mark) {
    if (mark >= ofTransaction.size()) {
      return;
    }
    List<String> later = ofTransaction.subList(mark, ofTransaction.size());
    List<String> keys = List.copyOf(later);
    later.clear();
    try {
      release(keys);
    } catch (SQLException e) {
      DriverLog.fine("advisory locks end with their connection", e);
    }
  }

  /** Releases those of the locks that have no hold left. Returns false if one had expired. */
  private boolean release(Collection<String> keys) throws SQLException {
    List<String> free = keys.stream().filter(key -> !holds(key)).toList();
    boolean wasInterrupted = Thread.interrupted();
    try {
      return areDone("lockstep_unlock(?)", 1, free, 0);
    } catch (SQLException e) {
      giveUp(e);
      throw e;
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Closes the connection, which would otherwise renew a lock that the application knows nothing
   * of.
   */
  private void giveUp(SQLException reason) {
    DriverLog.fine("the state of an advisory lock is unknown, so the connection is closed", reason);
    client.close();
  }

  /** Evaluates an expression for each lock, whose name is the value of all its parameters. */
  private boolean areDone(String expression, int parameters, List<String> keys, int timeoutMillis)
      throws SQLException {
    boolean all = true;
    for (int start = 0; start < keys.size(); start += AT_ONCE_MAX) {
      List<String> part = keys.subList(start, Math.min(keys.size(), start + AT_ONCE_MAX));
      Object[] names =
          part.stream()
              .flatMap(key -> Collections.nCopies(parameters, Advisory.PREFIX + key).stream())
              .toArray();
      String columns = String.join(", ", Collections.nCopies(part.size(), expression));
      all &= isDone("SELECT " + columns, timeoutMillis, names);
    }
    return all;
  }

  private boolean isDone(String sql, int timeoutMillis, Object... parameters) throws SQLException {
    StatementCall call = new StatementCall(sql, List.<Object[]>of(parameters));
    ExecutionRequest request =
        new ExecutionRequest(
            false, Expectation.ROWS, GeneratedKeys.NONE, 0, 0, timeoutMillis, List.of(call));
    return Arrays.stream(client.executeAtNode(request, false, HeldLocks.NONE).firstRow())
        .allMatch(Long.valueOf(1)::equals);
  }
}
