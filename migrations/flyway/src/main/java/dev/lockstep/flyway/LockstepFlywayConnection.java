package dev.lockstep.flyway;

import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.internal.database.base.Connection;
import org.flywaydb.core.internal.database.base.Table;

/**
 * Flyway's connection to Lockstep. The only schema is {@code main}, alias {@code public}, and may
 * have one further name.
 */
final class LockstepFlywayConnection extends Connection<LockstepFlywayDatabase> {
  /** The lock timeout: one week, longer than any concurrent migration. */
  private static final int WAIT_SECONDS = 604_800;

  private final MigrationSession session;

  LockstepFlywayConnection(
      LockstepFlywayDatabase database, java.sql.Connection connection, MigrationSession session) {
    super(database, ConnectionProxy.of(connection, session));
    this.session = session;
  }

  @Override
  protected void doRestoreOriginalState() throws SQLException {
    session.abandonBlock();
  }

  @Override
  protected String getCurrentSchemaNameOrSearchPath() throws SQLException {
    return Objects.requireNonNullElse(getJdbcConnection().getSchema(), LockstepSchema.MAIN);
  }

  @Override
  public LockstepSchema getSchema(String name) {
    return new LockstepSchema(
        jdbcTemplate, database, name.equalsIgnoreCase("public") ? LockstepSchema.MAIN : name);
  }

  /**
   * Runs the callable while holding a cluster-wide named lock, so that only one Flyway instance
   * migrates at a time. The lock survives failover and never outlives this connection. If
   * autocommit is off, no lock is taken, and only Flyway's transaction provides isolation.
   */
  @Override
  public <T> T lock(Table table, Callable<T> callable) {
    String name = "flyway:" + table.getName();
    if (!take(name)) {
      return super.lock(table, callable);
    }
    T result;
    try {
      result = super.lock(table, callable);
    } catch (RuntimeException e) {
      try {
        release(name);
      } catch (RuntimeException release) {
        e.addSuppressed(release);
      }
      throw e;
    }
    release(name);
    return result;
  }

  private boolean take(String name) {
    try {
      if (!getJdbcConnection().getAutoCommit()) {
        return false;
      }
      if (jdbcTemplate.queryForInt(
              "SELECT lockstep_lock('" + quoted(name) + "', " + WAIT_SECONDS + ")")
          == 0) {
        throw new FlywayException(
            "the lock " + name + " is held by another migrator for more than a week");
      }
      return true;
    } catch (SQLException e) {
      throw new FlywayException("the lock " + name + " could not be taken: " + e.getMessage(), e);
    }
  }

  private void release(String name) {
    try {
      jdbcTemplate.queryForInt("SELECT lockstep_unlock('" + quoted(name) + "')");
    } catch (SQLException e) {
      throw new FlywayException(
          "the lock " + name + " could not be released: " + e.getMessage(), e);
    }
  }

  private static String quoted(String name) {
    return name.replace("'", "''");
  }
}
