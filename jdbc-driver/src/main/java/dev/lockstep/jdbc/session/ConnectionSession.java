package dev.lockstep.jdbc.session;

import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.jdbc.client.AdvisoryLocks;
import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.jdbc.text.SqlText;
import dev.lockstep.protocol.ServerMessage.Welcome;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.ZoneNames;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A connection's changed settings, and what commits, rollbacks and savepoints do to them and to its
 * advisory locks. Not thread-safe.
 */
public final class ConnectionSession {

  /** Commits or rolls back. */
  interface Ending {
    void run() throws SQLException;
  }

  /** The state to which a rollback returns. */
  private record Mark(String savepoint, SettingScopes settings, int locks) {}

  private final ClusterClient client;
  private final AdvisoryLocks locks;

  /** The zone until SET TIME ZONE; null if the session has none. */
  private final ZoneId firstZone;

  /** Whether the database's setting {@code timestamps} applies to this session. */
  private final boolean isGuarded;

  private final List<Mark> savepoints = new ArrayList<>();
  private volatile SettingScopes settings = SettingScopes.NONE;

  /** What the URL's {@code options} have set. A reset returns to these values. */
  private SettingScopes defaults = SettingScopes.NONE;

  /** The settings before the transaction's first change; null if it has made none. */
  private SettingScopes beforeTransaction;

  /** The latest conflict whose rollback has been followed. */
  private SQLException conflict;

  ConnectionSession(ClusterClient client, ZoneId firstZone, boolean isGuarded) {
    this.client = client;
    this.locks = client.advisoryLocks();
    this.firstZone = firstZone;
    this.isGuarded = isGuarded;
  }

  /** Makes the present settings those of a new connection. */
  public void keepAsDefaults() {
    defaults = settings;
  }

  /** Returns the value to which a reset returns, or null if the node knows it. */
  String defaultOf(String name) {
    return defaults.current().get(name);
  }

  /** Returns the settings that differ from those of the greeting. */
  SessionSettings changed() {
    followConflict();
    return settings.current();
  }

  /** Returns the value of a changed setting, or null. Thread-safe. */
  String get(String name) {
    return settings.current().get(name);
  }

  /** Returns the session's time zone, or null in SQLite's kind. */
  public ZoneId zone() {
    String name = get(SessionSettings.TIME_ZONE);
    return name == null ? firstZone : ZoneNames.zoneOf(name);
  }

  /** Whether a transaction has changed a setting, though no node may know that transaction. */
  boolean hasUncommittedChange() {
    return beforeTransaction != null;
  }

  boolean hasSavepoint() {
    return !savepoints.isEmpty();
  }

  /** Sets a checked value, or resets the setting if that is null. */
  void set(String name, String value, boolean isLocal, boolean inTransaction) throws SQLException {
    if (name.equals(SessionSettings.TIME_ZONE) && value != null) {
      checkZone(ZoneNames.zoneOf(value));
    }
    SettingScopes next = settings.with(name, value, isLocal);
    if (!next.current().fitsSession() || !next.ofSession().fitsSession()) {
      throw DriverSqlState.TOO_LARGE.exception(
          "a session can have "
              + SessionSettings.COUNT_MAX
              + " changed settings, with "
              + SessionSettings.BYTES_MAX
              + " bytes in all");
    }
    change(next, inTransaction);
  }

  private void checkZone(ZoneId zone) throws SQLException {
    if (isGuarded
        && "utc".equals(client.welcome().settings().get(Welcome.TIMESTAMPS))
        && !zone.normalized().equals(ZoneOffset.UTC)) {
      throw DriverSqlState.WRONG_SQL_MODE.exception(
          "this upgraded database may hold timestamps in UTC, so its sessions stay in UTC. Convert"
              + " the timestamp columns, confirm with ALTER DATABASE SET timestamps = local, and"
              + " connect again. See \"From 0.5.0\" in UPGRADING.md");
    }
  }

  void resetAll(boolean inTransaction) {
    // As in PostgreSQL, the role stays.
    change(settings.rolledBackTo(defaults).keeping(SessionSettings.ROLE, settings), inTransaction);
  }

  private void change(SettingScopes next, boolean inTransaction) {
    if (inTransaction && beforeTransaction == null) {
      beforeTransaction = settings;
    }
    settings = inTransaction ? next : next.committed();
  }

  /** Ends the transaction. A commit that fails counts as a rollback. */
  void end(boolean commits, Ending ending) throws SQLException {
    followConflict();
    boolean committed = false;
    try {
      ending.run();
      committed = commits;
    } finally {
      ended(committed);
    }
  }

  /** Follows a conflict that has ended the transaction without waiting for a rollback. */
  void followConflict() {
    if (!Objects.equals(conflict, client.lastConflict())) {
      ended(false);
    }
  }

  private void ended(boolean committed) {
    conflict = client.lastConflict();
    if (beforeTransaction != null) {
      settings = committed ? settings.committed() : settings.rolledBackTo(beforeTransaction);
      beforeTransaction = null;
    }
    savepoints.clear();
    locks.releaseSince(0);
  }

  /** Follows a statement of a transaction that a node has executed, if it concerns a savepoint. */
  void executed(String sql) {
    if (!SqlTraits.of(sql).concernsSavepoint()) {
      return;
    }
    List<DriverSqlToken> tokens = DriverSqlToken.of(sql);
    tokens.removeIf(token -> token.is(";"));
    String name = SqlText.folded(tokens.get(tokens.size() - 1).text());
    if (tokens.get(0).is("SAVEPOINT")) {
      savepoints.add(new Mark(name, settings, locks.mark()));
      return;
    }
    int index = savepoints.size() - 1;
    while (index >= 0 && !savepoints.get(index).savepoint().equals(name)) {
      index--;
    }
    if (index >= 0 && tokens.get(0).is("ROLLBACK")) {
      Mark mark = savepoints.get(index);
      settings = settings.rolledBackTo(mark.settings());
      locks.releaseSince(mark.locks());
      savepoints.subList(index + 1, savepoints.size()).clear();
    } else if (index >= 0) {
      savepoints.subList(index, savepoints.size()).clear();
    }
  }

  /** Returns to the state of a new connection. Call between transactions. */
  void discard() throws SQLException {
    settings = defaults;
    locks.unlockAll();
  }
}
