package dev.lockstep.server.state;

import dev.lockstep.protocol.Advisory;
import dev.lockstep.protocol.HeldLocks;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.CommandResult.LockBusy;
import dev.lockstep.server.state.NamedLockTable.Lock;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.function.NamedLocks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Handles the calls of {@code lockstep_lock()} and {@code lockstep_unlock()} made by the command
 * being applied. The results are deterministic: they depend only on the sessions and the replicated
 * clock at this log entry. Lock changes take effect only if the whole command succeeds.
 */
public final class LockCalls implements NamedLocks {
  /**
   * The lease time of named locks: other sessions may take the locks of a session that has been
   * idle this long, measured by the timestamps in the log. Drivers renew their session four times
   * in this period.
   */
  public static final long LEASE_MILLIS = 60_000;

  private static final double SECONDS_MAX = 1e9;

  private final SessionTable sessions;
  private final NamedLockTable locks;
  private final NavigableMap<String, Lock> changed = new TreeMap<>();
  private Session session;
  private long clockMillis;
  private boolean waits;
  private int sessionMax;
  private boolean shares;

  /**
   * How many named locks the current command has acquired that no session held before. Releasing a
   * lock does not reduce this count.
   */
  private int added;

  /** The number of locks that the session holds; negative until first needed. */
  private int own = -1;

  private LockBusy busy;

  public LockCalls(SessionTable sessions) {
    this.sessions = sessions;
    this.locks = sessions.locks();
  }

  /**
   * Begins a command, whose lock calls are made on behalf of the given session.
   *
   * @param limited whether the per-session limit on the number of locks applies
   * @param sharing whether a name can ask for the shared mode
   */
  public void begin(
      Session caller, long clock, boolean callerWaits, boolean limited, boolean sharing) {
    shares = sharing;
    session = caller;
    clockMillis = clock;
    waits = callerWaits;
    sessionMax = limited ? NamedLockTable.SESSION_LOCKS_MAX : NamedLockTable.LOCKS_MAX;
  }

  /**
   * Ends the command, and applies its lock changes if it succeeded.
   *
   * @return {@code result}, or a {@link LockBusy} if the command must wait for a lock
   */
  public CommandResult end(CommandResult result) {
    if (result instanceof Executed) {
      changed.forEach((name, lock) -> {
        if (lock == null) {
          locks.remove(name);
        } else {
          locks.put(lock);
        }
      });
    }
    CommandResult told = busy == null ? result : busy;
    abandon();
    return told;
  }

  /**
   * Returns the result of a write whose session has lost one of these locks, or else null. A lock
   * whose lease has run out counts as held until another session takes it.
   */
  public Failed refusal(Session writer, HeldLocks needed) {
    for (String name : needed.names()) {
      if (!isOf(writer, locks.get(SharedHolds.rowOf(name, writer)))) {
        return new Failed(
            Cause.STATEMENT,
            SqlState.CONNECTION_FAILURE.code(),
            HeldLocks.LOST,
            "this session has lost its lock " + name + ", so nothing was stored",
            0,
            0);
      }
    }
    return null;
  }

  /** Discards the current command's pending lock changes. */
  public void abandon() {
    changed.clear();
    added = 0;
    own = -1;
    session = null;
    busy = null;
  }

  @Override
  public boolean lock(String name, double seconds) throws Refused {
    String row = rowOf(name);
    Lock held = get(row);
    if (isMine(held)) {
      if (held.count() == Integer.MAX_VALUE) {
        throw new Refused("the lock was taken too often");
      }
      changed.put(row, new Lock(row, session.id(), session.opened(), held.count() + 1));
      return true;
    }
    List<Lock> rivals = rivalsFor(name);
    if (rivals.stream().anyMatch(this::isAlive)) {
      if (waits && seconds > 0) {
        busy = new LockBusy(name, (long) (Math.min(seconds, SECONDS_MAX) * 1_000));
        throw new Refused("another session has the lock");
      }
      return false;
    }
    if (rivals.isEmpty() && locks.count() + added >= NamedLockTable.LOCKS_MAX) {
      throw new Refused("the database has " + NamedLockTable.LOCKS_MAX + " named locks already");
    }
    // Counting one session's locks takes linear time, so skip it while all sessions together hold
    // fewer locks than the per-session limit.
    if (locks.count() + added >= sessionMax && own() >= sessionMax) {
      throw new Refused("the session has " + sessionMax + " named locks already");
    }
    added += rivals.isEmpty() ? 1 : 0;
    own += own < 0 ? 0 : 1;
    rivals.forEach(expired -> changed.put(expired.name(), null));
    changed.put(row, new Lock(row, session.id(), session.opened(), 1));
    return true;
  }

  /** Returns the holds of other sessions that conflict with a request, expired or not. */
  private List<Lock> rivalsFor(String name) {
    List<Lock> holds = new ArrayList<>();
    holds.add(get(shares ? Advisory.lockOf(name) : name));
    if (shares && name.startsWith(Advisory.PREFIX) && !Advisory.isShared(name)) {
      Map<String, Lock> shared = locks.sharedHolds(name);
      shared.putAll(SharedHolds.of(name, changed));
      holds.addAll(shared.values());
    }
    return holds.stream().filter(Objects::nonNull).filter(hold -> !isMine(hold)).toList();
  }

  @Override
  public boolean unlock(String name) throws Refused {
    String row = rowOf(name);
    Lock held = get(row);
    if (!isMine(held)) {
      return false;
    }
    own -= own > 0 && held.count() == 1 ? 1 : 0;
    changed.put(
        row,
        held.count() == 1 ? null : new Lock(row, held.session(), held.opened(), held.count() - 1));
    return true;
  }

  private String rowOf(String name) throws Refused {
    if (session == null) {
      throw new Refused(ALONE);
    } else if (shares && SharedHolds.isRow(name)) {
      throw new Refused("the name is reserved for shared advisory locks");
    }
    return shares ? SharedHolds.rowOf(name, session) : name;
  }

  private Lock get(String row) {
    return changed.containsKey(row) ? changed.get(row) : locks.get(row);
  }

  private int own() {
    if (own < 0) {
      own = locks.countOf(session.opened());
      changed.forEach(
          (name, lock) -> own += (isMine(lock) ? 1 : 0) - (isMine(locks.get(name)) ? 1 : 0));
    }
    return own;
  }

  /**
   * Returns whether the current session holds the lock.
   *
   * @param lock the lock, or null if no session holds it
   */
  private boolean isMine(Lock lock) {
    return isOf(session, lock);
  }

  private static boolean isOf(Session holder, Lock lock) {
    return lock != null && lock.opened() == holder.opened() && lock.session().equals(holder.id());
  }

  private boolean isAlive(Lock lock) {
    SessionId id = lock.session();
    Session holder = sessions.get(id);
    return holder != null
        && holder.opened() == lock.opened()
        && clockMillis - holder.lastUsedMillis() <= LEASE_MILLIS;
  }
}
