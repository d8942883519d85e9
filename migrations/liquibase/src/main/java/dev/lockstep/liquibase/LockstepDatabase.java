package dev.lockstep.liquibase;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Set;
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
import liquibase.structure.core.Sequence;

/**
 * Liquibase's database type for Lockstep. Liquibase's own {@link SQLiteDatabase} does not support
 * schemas. It would take the schema {@code main}, which the driver reports, for another catalog,
 * and would not find the tables.
 *
 * <p>This type keeps the short name {@code sqlite}, so that change sets with {@code dbms="sqlite"}
 * apply. Liquibase uses only one type per short name, the one with the highest priority. This class
 * must therefore also accept plain SQLite connections, for which it behaves like its superclass.
 * The SQL generators, however, are the same for both kinds of connection, because Liquibase caches
 * them by short name.
 */
public final class LockstepDatabase extends SQLiteDatabase {
  private static final String URL_PREFIX = "jdbc:lockstep:";

  /**
   * Keywords of standard SQL that SQLite takes as names only in quotes. The driver reports SQLite's
   * own.
   */
  private static final Set<String> RESERVED_WORDS =
      Set.of(
          """
          ADD ALL ALTER AND AS BETWEEN CASE CAST CHECK COLLATE COMMIT CONSTRAINT CREATE DEFAULT
          DELETE DISTINCT DROP ELSE ESCAPE EXCEPT EXISTS FOREIGN FROM GROUP HAVING IN INSERT
          INTERSECT INTO IS JOIN NOT NOTHING ON OR ORDER PRIMARY REFERENCES SELECT SET TABLE
          THEN TO TRANSACTION UNION UNIQUE UPDATE USING VALUES WHEN WHERE
          """
              .split("\\s+"));

  /**
   * The change log lock. Kept here because Liquibase discards its lock services after each command.
   */
  private final NamedLock lock = new NamedLock(this);

  /** Whether foreign keys were on when the running command acquired the lock. */
  private boolean restoresForeignKeys;

  /** Called by Liquibase's service loader. */
  public LockstepDatabase() {
    sequenceNextValueFunction = "nextval('%s')";
  }

  /** Returns this connection's change log lock. */
  NamedLock lock() {
    return lock;
  }

  /** Acquires the change log lock unless it is held, and returns whether it is held now. */
  boolean beginCommand(long waitSeconds) throws DatabaseException {
    if (!lock.isHeld() && lock.hold(waitSeconds)) {
      restoresForeignKeys = new StoredSchema(this).enforcesForeignKeys();
      rollback();
    }
    return lock.isHeld();
  }

  /**
   * Releases the lock, and switches foreign keys on again, because the connection may return to a
   * pool. The end of a change set would be too early: a table rebuild can span several.
   */
  void endCommand() throws DatabaseException {
    lock.releaseAll();
    if (restoresForeignKeys) {
      try (Statement statement = ((JdbcConnection) getConnection()).createStatement()) {
        statement.execute("PRAGMA foreign_keys = ON");
      } catch (SQLException e) {
        throw new DatabaseException("switching foreign keys on again: " + e.getMessage(), e);
      }
      commit();
      restoresForeignKeys = false;
    }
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
  public void setConnection(DatabaseConnection connection) {
    if (connection != null && isLockstep(connection.getURL())) {
      LiquibaseVersion.check();
    }
    super.setConnection(connection);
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
    if (type == Sequence.class) {
      return isConnected(this);
    }
    return !(isConnected(this) && type == Catalog.class) && super.supports(type);
  }

  @Override
  public boolean isReservedWord(String word) {
    return RESERVED_WORDS.contains(word.toUpperCase(Locale.ROOT)) || super.isReservedWord(word);
  }

  /**
   * Drops everything, including the change log table, in one transaction. Liquibase would drop
   * foreign keys one by one, which SQLite cannot do.
   *
   * @param schemaToDrop used, like {@code control}, only for plain SQLite connections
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
   * Returns the change sets that have been executed. During a Liquibase update, first acquires the
   * change log lock unless this connection already holds it. Liquibase itself may have skipped that
   * step, because up to version 5.0 all its threads share one "lock acquired" flag.
   */
  @Override
  public List<RanChangeSet> getRanChangeSetList() throws DatabaseException {
    if (isConnected(this)
        && Scope.getCurrentScope().has(JdbcExecutor.ROWS_AFFECTED_SCOPE_KEY)
        && !beginCommand(NamedLock.waitSeconds())) {
      throw new DatabaseException(lock.timeoutMessage());
    }
    return super.getRanChangeSetList();
  }

  /**
   * Closes the database, first releasing the change log lock if it is still held. Liquibase may
   * fail to release it, because up to version 5.0 all its threads share one "lock acquired" flag.
   */
  @Override
  public void close() throws DatabaseException {
    try {
      if (lock.isHeld() && !getConnection().isClosed()) {
        endCommand();
      }
    } finally {
      super.close();
    }
  }

  /**
   * Whether the database is connected to Lockstep, rather than offline or connected to plain
   * SQLite.
   */
  static boolean isConnected(Database database) {
    return database instanceof LockstepDatabase
        && database.getConnection() instanceof JdbcConnection
        && isLockstep(database.getConnection().getURL());
  }

  /**
   * Adds a validation error unless Liquibase is connected to Lockstep. Used for schema changes that
   * plain SQLite does not support.
   */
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
