package dev.lockstep.liquibase;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import liquibase.GlobalConfiguration;
import liquibase.Scope;
import liquibase.changelog.ChangeLogHistoryServiceFactory;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;

/**
 * The reentrant cluster lock for one change log table. It is owned by Liquibase's connection,
 * survives failover, and is released when the connection ends.
 */
final class NamedLock {
  private final Database database;

  /** Whether {@link #hold} has acquired the lock. */
  private boolean held;

  NamedLock(Database database) {
    this.database = database;
  }

  /**
   * Acquires the lock and keeps it until {@link #releaseAll} is called. Further calls before then
   * do nothing.
   *
   * @return whether the connection now holds the lock
   */
  boolean hold(long waitSeconds) throws DatabaseException {
    if (!held && take(waitSeconds)) {
      held = true;
      // Discard the cached history, because the lock's previous holder may have run more change
      // sets.
      Scope.getCurrentScope()
          .getSingleton(ChangeLogHistoryServiceFactory.class)
          .getChangeLogService(database)
          .reset();
      database.setCanCacheLiquibaseTableInfo(true);
    }
    return held;
  }

  boolean isHeld() {
    return held;
  }

  /**
   * Rolls back the connection's open transaction and acquires the lock. The lock is reentrant, so
   * each successful call needs a matching release.
   *
   * @param waitSeconds how long to wait for another holder
   * @return whether the lock was acquired
   */
  boolean take(long waitSeconds) throws DatabaseException {
    return call("SELECT lockstep_lock(?, ?)", name(), waitSeconds);
  }

  /** Rolls back pending work and releases one hold acquired by {@link #take}. */
  void release() throws DatabaseException {
    call("SELECT lockstep_unlock(?)", name());
  }

  /** Releases all of this connection's holds on the lock. */
  void releaseAll() throws DatabaseException {
    held = false;
    database.setCanCacheLiquibaseTableInfo(false);
    while (call("SELECT lockstep_unlock(?)", name())) {
      // The lock is reentrant, so it must be unlocked as often as it was acquired.
    }
  }

  /** Returns Liquibase's configured timeout for the change log lock, in seconds. */
  static long waitSeconds() {
    return GlobalConfiguration.CHANGELOGLOCK_WAIT_TIME.getCurrentValue() * 60;
  }

  String timeoutMessage() {
    return "Could not acquire change log lock: another connection has " + name();
  }

  String name() {
    return "liquibase:" + database.getDatabaseChangeLogTableName();
  }

  /**
   * Calls a lock function in autocommit mode, since named locks cannot be used inside a
   * transaction.
   */
  private boolean call(String sql, Object... parameters) throws DatabaseException {
    Connection connection = ((JdbcConnection) database.getConnection()).getUnderlyingConnection();
    try {
      boolean autoCommit = connection.getAutoCommit();
      if (!autoCommit) {
        connection.rollback();
        connection.setAutoCommit(true);
      }
      try {
        return isOne(connection, sql, parameters);
      } finally {
        // A closed connection would throw here and mask the original error.
        if (!connection.isClosed()) {
          connection.setAutoCommit(autoCommit);
        }
      }
    } catch (SQLException e) {
      throw new DatabaseException("the lock " + name() + ": " + e.getMessage(), e);
    }
  }

  private static boolean isOne(Connection connection, String sql, Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      try (ResultSet rows = statement.executeQuery()) {
        return rows.next() && rows.getInt(1) == 1;
      }
    }
  }
}
