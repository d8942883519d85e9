package dev.lockstep.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.base.Schema;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;

/**
 * The schema {@code main}, which can only be filled and emptied. In the standard mode, creating
 * another schema gives {@code main} a second name, provided that the database is empty.
 */
final class LockstepSchema extends Schema<LockstepFlywayDatabase, LockstepTable> {
  static final String MAIN = "main";

  /** The view that stores the second name. */
  private static final String NAME_VIEW = "lockstep_schema";

  /**
   * Excludes the internal tables of SQLite and Lockstep, which share the {@code sqlite_} prefix.
   */
  static final String OF_THE_USER = "name NOT LIKE 'sqlite\\_%' ESCAPE '\\'";

  /**
   * Lists user tables, except shadow tables, which are created and dropped with their virtual
   * tables.
   */
  private static final String TABLES =
      "SELECT name FROM pragma_table_list WHERE schema = ? AND type IN ('table', 'virtual') AND "
          + OF_THE_USER
          + " ORDER BY type DESC, name";

  /**
   * Generates the DROP statements for the user's objects. The views that store triggers and
   * routines go first. Other views go before the tables that they read. A virtual table goes before
   * its content, without which FTS4 cannot load it, and takes its shadow tables with it. Those are
   * listed all the same, since a user's table can be named like one.
   */
  private static final String DROP_STATEMENTS =
      """
      SELECT 'DROP ' || iif(type = 'view', 'VIEW', 'TABLE')
          || ' IF EXISTS main."' || replace(name, '"', '""') || '"'
      FROM pragma_table_list AS listed
      WHERE schema = 'main' AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\'
        AND name <> 'lockstep_schema'
      ORDER BY CASE
          WHEN type IN ('table', 'shadow') THEN 4
        WHEN name GLOB 'lockstep_trigger_*' THEN -1
        WHEN name GLOB 'lockstep_routine_*' THEN 0
          WHEN type = 'virtual' THEN 2
          WHEN EXISTS (SELECT 1 FROM sqlite_schema WHERE lower(sql)
              GLOB 'create virtual*fts4*content=*' || lower(listed.name) || '[^a-z0-9_]*') THEN 3
          ELSE 1 END, name
      """;

  LockstepSchema(JdbcTemplate jdbcTemplate, LockstepFlywayDatabase database, String name) {
    super(jdbcTemplate, database, name);
  }

  @Override
  protected boolean doExists() throws SQLException {
    return name.equals(MAIN) || name.equalsIgnoreCase(secondName());
  }

  /** Returns the name that a migration has given to the schema, or null. */
  private String secondName() throws SQLException {
    return jdbcTemplate.queryForInt("SELECT count(*) FROM pragma_table_list(?)", NAME_VIEW) == 0
        ? null
        : jdbcTemplate.queryForString("SELECT name FROM " + NAME_VIEW);
  }

  @Override
  protected boolean doEmpty() throws SQLException {
    return !doExists() || jdbcTemplate.queryForStringList(DROP_STATEMENTS).isEmpty();
  }

  @Override
  protected void doCreate() throws SQLException {
    if (!"standard".equals(jdbcTemplate.getConnection().getClientInfo("sqlMode"))) {
      throw new FlywayException("Lockstep has the schema main only; cannot create " + name);
    }
    jdbcTemplate.execute("CREATE SCHEMA IF NOT EXISTS " + database.quote(name));
  }

  @Override
  protected void doDrop() throws SQLException {
    doClean();
    if (!name.equals(MAIN)) {
      jdbcTemplate.execute("DROP SCHEMA IF EXISTS " + database.quote(name));
    }
  }

  /**
   * Drops all views and tables in one transaction, and with them indexes, triggers, routines, feeds
   * and sequences. Foreign keys are off meanwhile, so that a drop neither checks nor changes the
   * rows of other tables.
   */
  @Override
  protected void doClean() throws SQLException {
    if (!doExists()) {
      return;
    }
    checkOwnership();
    boolean foreignKeys = jdbcTemplate.queryForBoolean("PRAGMA foreign_keys");
    setForeignKeys(false);
    try {
      database
          .getDatabaseType()
          .createTransactionalExecutionTemplate(jdbcTemplate.getConnection(), true)
          .execute(this::dropAll);
    } finally {
      // A closed connection would throw here and mask the original error.
      if (!jdbcTemplate.getConnection().isClosed()) {
        setForeignKeys(foreignKeys);
      }
    }
  }

  /**
   * Refuses to clean {@code public} if that would also wipe a schema that Flyway does not manage.
   */
  private void checkOwnership() throws SQLException {
    String second = secondName();
    Configuration configuration = database.getConfiguration();
    if (second != null
        && name.equals(MAIN)
        && !second.equalsIgnoreCase(configuration.getDefaultSchema())
        && Arrays.stream(configuration.getSchemas()).noneMatch(second::equalsIgnoreCase)) {
      throw new FlywayException(
          "public is also the schema %s, which clean would wipe; if it is yours, add it to Flyway's schemas"
              .formatted(second));
    }
  }

  /** Changes the setting between two transactions, where it takes effect at once. */
  private void setForeignKeys(boolean on) throws SQLException {
    Connection connection = jdbcTemplate.getConnection();
    boolean autoCommit = connection.getAutoCommit();
    connection.setAutoCommit(true);
    try {
      jdbcTemplate.execute("PRAGMA foreign_keys = " + on);
    } finally {
      connection.setAutoCommit(autoCommit);
    }
  }

  private Void dropAll() throws SQLException {
    for (String drop : jdbcTemplate.queryForStringList(DROP_STATEMENTS)) {
      jdbcTemplate.execute(drop);
    }
    return null;
  }

  @Override
  protected LockstepTable[] doAllTables() throws SQLException {
    if (!doExists()) {
      return new LockstepTable[0];
    }
    return jdbcTemplate.queryForStringList(TABLES, MAIN).stream()
        .map(this::getTable)
        .toArray(LockstepTable[]::new);
  }

  @Override
  public LockstepTable getTable(String tableName) {
    return new LockstepTable(jdbcTemplate, database, this, tableName);
  }
}
