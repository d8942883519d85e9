package dev.lockstep.server.apply;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.state.Session;
import dev.lockstep.server.state.SessionState;
import dev.lockstep.server.state.SessionTable;
import dev.lockstep.server.state.SessionValues;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The client sessions of a replica, as of its last commit. Thread-safe. */
public final class CommittedSessions {
  private final SessionTable sessions;

  CommittedSessions(SessionTable sessions) {
    this.sessions = sessions;
  }

  /** Returns the committed state of a session, or empty if the session is not open. */
  public Optional<SessionState> find(SessionId id) {
    Session session = sessions.committed(id);
    if (session == null) {
      return Optional.empty();
    }
    byte[] result = session.result();
    SessionValues values = session.values();
    return Optional.of(
        new SessionState(
            session.lastSequence(),
            session.lastIndex(),
            result == null ? null : CommandResult.decode(new WireReader(result)),
            values.lastInsertRowid(),
            values.changes(),
            values.totalChanges()));
  }

  /**
   * Returns the sequence number of the session's last write: 0 before its first write, or -1 if the
   * session is not open.
   */
  public long lastSequence(SessionId id) {
    Session session = sessions.committed(id);
    return session == null ? -1 : session.lastSequence();
  }

  /** The sessions that have named locks, as of the last commit. */
  public Set<SessionId> lockHolders() {
    return sessions.locks().holders();
  }

  /** Returns the session that has a named lock as of the last commit, or null. */
  public SessionId lockHolder(String name) {
    return sessions.locks().holderOf(name);
  }

  /** Returns the sessions that share an advisory lock as of the last commit. */
  public Set<SessionId> lockSharers(String name) {
    return sessions.locks().sharersOf(name);
  }

  /** Returns a session's committed values of last_insert_rowid(), changes() and total_changes(). */
  public SessionValues valuesOf(SessionId id) {
    Session session = sessions.committed(id);
    return session == null ? SessionValues.NONE : session.values();
  }

  void describe(Map<String, String> values) {
    values.put("sessions", String.valueOf(sessions.committedCount()));
    values.put("locks", String.valueOf(sessions.locks().committedCount()));
  }
}
