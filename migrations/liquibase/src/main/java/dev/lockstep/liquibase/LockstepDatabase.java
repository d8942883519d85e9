package dev.lockstep.liquibase;

import java.util.List;
import liquibase.CatalogAndSchema;
import liquibase.Scope;
import liquibase.changelog.RanChangeSet;
import liquibase.database.Database;
import liquibase.database.DatabaseConnection;
import liquibase.database.core.SQLiteDatabase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;
import liquibase.exception.LiquibaseException;
import liquibase.exception.ValidationErrors;
import liquibase.executor.jvm.JdbcExecutor;
import liquibase.snapshot.SnapshotControl;
import liquibase.structure.DatabaseObject;
import liquibase.structure.core.Catalog;

/**
 * SQLite as Lockstep has it. Liquibase's own {@link SQLiteDatabase} has catalogs and no schemas,
 * and takes the schema {@code main}, which the driver names, for a catalog other than its own: it
 * would not find its tables again.
 *
 * <p>Its short name stays {@code sqlite}, so that change sets with {@code dbms="sqlite"} apply. Of
 * those with the same short name, Liquibase asks only the one with the highest priority, this one:
 * so it takes SQLite's own connections as well, and treats them as a {@link SQLiteDatabase} does.
 * Only the generators of SQL are the same for both, since Liquibase remembers them by short name.
 */
public final class LockstepDatabase extends SQLiteDatabase {
  private static final String URL_PREFIX = "jdbc:lockstep:";

  /** Here, since Liquibase throws its lock services away whenever one of its commands ends. */
  private final NamedLock lock = new NamedLock(this);

  /** For Liquibase, which finds it as a service. */
  public LockstepDatabase() {
    sequenceNextValueFunction = "nextval('%s')";
  }

  /** The lock of its table of changes, for its own connection. */
  NamedLock lock() {
    return lock;
  }

  @Override
  public int getPriority() {
    return PRIORITY_DATABASE;
  }

  @Override
  public boolean isCorrectDatabaseImplementation(DatabaseConnection connection)
      throws DatabaseException {
    return isLockstep(connection.getURL()) || super.isCorrectDatabaseImplementation(connection);
  }

  @Override
  public String getDefaultDriver(String url) {
    return isLockstep(url) ? "dev.lockstep.jdbc.Driver" : super.getDefaultDriver(url);
  }

  @Override
  public boolean supportsCatalogs() {
    return !isConnected(this) && super.supportsCatalogs();
  }

  @Override
  public boolean supports(Class<? extends DatabaseObject> type) {
    return !(isConnected(this) && type == Catalog.class) && super.supports(type);
  }

  /**
   * Drops everything in one transaction, Liquibase's table of changes included. Liquibase itself
   * would drop foreign keys one by one, which SQLite cannot.
   *
   * @param schemaToDrop counts for SQLite's own connections only, as does {@code control}
   */
  @Override
  public void dropDatabaseObjects(CatalogAndSchema schemaToDrop, SnapshotControl control)
      throws LiquibaseException {
    if (isConnected(this)) {
      AllObjects.drop((JdbcConnection) getConnection());
    } else {
      super.dropDatabaseObjects(schemaToDrop, control);
    }
  }

  /**
   * The change sets that were run. An update that goes by them takes the lock here, if it has not:
   * up to Liquibase 5.0 one object has the updates of all threads, and in it the note of whether
   * the lock was taken, so that a thread can take another one's for its own.
   */
  @Override
  public List<RanChangeSet> getRanChangeSetList() throws DatabaseException {
    if (isConnected(this)
        && Scope.getCurrentScope().has(JdbcExecutor.ROWS_AFFECTED_SCOPE_KEY)
        && !lock.hold(NamedLock.waitSeconds())) {
      throw new DatabaseException(lock.timeoutMessage());
    }
    return super.getRanChangeSetList();
  }

  /** Releases the lock, which Liquibase may have forgotten for the same reason. */
  @Override
  public void close() throws DatabaseException {
    try {
      if (lock.isHeld() && !getConnection().isClosed()) {
        lock.releaseAll();
      }
    } finally {
      super.close();
    }
  }

  /** Whether it has a connection to Lockstep, not one to SQLite, and not none. */
  static boolean isConnected(Database database) {
    return database instanceof LockstepDatabase
        && database.getConnection() instanceof JdbcConnection
        && isLockstep(database.getConnection().getURL());
  }

  /** Adds an error if the database is SQLite itself, which cannot make this change. */
  static ValidationErrors requireConnected(
      Database database, ValidationErrors errors, String change) {
    if (!isConnected(database)) {
      errors.addError("SQLite does not " + change + " once the table exists");
    }
    return errors;
  }

  static String alterColumn(Database database, String table, String column) {
    return "ALTER TABLE "
        + database.escapeTableName(null, null, table)
        + " ALTER COLUMN "
        + database.escapeColumnName(null, null, table, column);
  }

  private static boolean isLockstep(String url) {
    return url != null && url.startsWith(URL_PREFIX);
  }
}
