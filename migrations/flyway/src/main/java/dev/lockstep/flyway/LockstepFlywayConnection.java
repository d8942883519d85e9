package dev.lockstep.flyway;

import java.sql.SQLException;
import java.util.concurrent.Callable;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.base.Connection;
import org.flywaydb.core.internal.database.base.Schema;
import org.flywaydb.core.internal.database.base.Table;
import org.flywaydb.core.internal.exception.FlywaySqlException;

/** Flyway's connection to Lockstep. */
final class LockstepFlywayConnection extends Connection<LockstepFlywayDatabase> {
  /** The lock timeout: one week, longer than any concurrent migration. */
  private static final int WAIT_SECONDS = 604_800;

  private final MigrationSession session;

  /** The value of the setting {@code role} before any migration; null in SQLite's kind. */
  private final String originalRole;

  LockstepFlywayConnection(
      LockstepFlywayDatabase database, java.sql.Connection connection, MigrationSession session) {
    super(database, ConnectionProxy.of(connection, session));
    this.session = session;
    try {
      this.originalRole = hasSchemas() ? role() : null;
    } catch (SQLException e) {
      throw new FlywaySqlException("Unable to read the role", e);
    }
  }

  @Override
  protected void doRestoreOriginalState() throws SQLException {
    session.abandonBlock();
    // As on PostgreSQL, a SET ROLE ends with its migration.
    if (originalRole != null && !originalRole.equals(role())) {
      jdbcTemplate.queryForString("SELECT set_config('role', ?, false)", originalRole);
    }
  }

  private String role() throws SQLException {
    return jdbcTemplate.queryForString("SHOW role");
  }

  /** Whether the database is of PostgreSQL's kind, which has schemas and a search path. */
  boolean hasSchemas() {
    try {
      return "standard".equals(getJdbcConnection().getClientInfo("sqlMode"));
    } catch (SQLException e) {
      throw new FlywaySqlException("Unable to read the kind of the database", e);
    }
  }

  @Override
  protected String getCurrentSchemaNameOrSearchPath() throws SQLException {
    return hasSchemas() ? jdbcTemplate.queryForString("SHOW search_path") : LockstepSchema.MAIN;
  }

  /** Returns null if no schema of the search path exists, and Flyway's settings name one. */
  @Override
  protected Schema<?, ?> doGetCurrentSchema() throws SQLException {
    if (!hasSchemas()) {
      return super.doGetCurrentSchema();
    }
    String current = getJdbcConnection().getSchema();
    Configuration configuration = database.getConfiguration();
    if (current == null
        && configuration.getDefaultSchema() == null
        && configuration.getSchemas().length == 0) {
      throw new FlywayException(
          "no schema of the search path exists; name it in Flyway's schemas, which creates it");
    }
    return current == null ? null : getSchema(current);
  }

  /** Puts the schema at the head of the search path, as Flyway does on PostgreSQL. */
  @Override
  public void changeCurrentSchemaTo(Schema schema) {
    String first = database.quote(schema.getName());
    try {
      doChangeCurrentSchemaOrSearchPathTo(
          originalSchemaNameOrSearchPath.isBlank()
              ? first
              : first + ", " + originalSchemaNameOrSearchPath);
    } catch (SQLException e) {
      throw new FlywaySqlException("Unable to change to the schema " + schema, e);
    }
  }

  @Override
  protected void doChangeCurrentSchemaOrSearchPathTo(String path) throws SQLException {
    if (hasSchemas()) {
      jdbcTemplate.queryForString("SELECT set_config('search_path', ?, false)", path);
    }
  }

  @Override
  public LockstepSchema getSchema(String name) {
    if (name.equals(LockstepSchema.MAIN) && hasSchemas()) {
      // As a new schema it would have no history, and all migrations would run again.
      throw new FlywayException(
          "the default schema is public; name it instead of main in Flyway's settings");
    }
    String ofDefault = hasSchemas() ? LockstepSchema.PUBLIC : LockstepSchema.MAIN;
    return new LockstepSchema(
        jdbcTemplate, database, name.equalsIgnoreCase(LockstepSchema.PUBLIC) ? ofDefault : name);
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
