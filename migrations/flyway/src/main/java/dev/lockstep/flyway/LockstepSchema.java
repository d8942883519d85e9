package dev.lockstep.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.base.Schema;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;

/**
 * A schema as Flyway sees it. The default schema, {@code public} in PostgreSQL's kind and {@code
 * main} in SQLite's, can only be filled and emptied. A database from an earlier release may have a
 * second name for it.
 */
final class LockstepSchema extends Schema<LockstepFlywayDatabase, LockstepTable> {
  static final String MAIN = "main";
  static final String PUBLIC = "public";

  /** SQLite knows {@code billing.invoice} as {@code billing∷invoice}. */
  private static final char SEPARATOR = '∷';

  /** What precedes an object's name in that of the view which stores it. */
  private static final Pattern MARKER = Pattern.compile("^lockstep_(type|routine|trigger_\\d+)_");

  /** Lists the schemas besides the default one. Each is stored as a view. */
  private static final String FURTHER_SCHEMAS =
      "SELECT substr(name, 17) AS n FROM sqlite_schema WHERE type = 'view'"
          + " AND name GLOB 'lockstep_schema_*' AND instr(sql, 'CREATE SCHEMA*/') > 0";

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
      "SELECT name FROM pragma_table_list WHERE schema = 'main' AND type IN ('table', 'virtual')"
          + " AND "
          + OF_THE_USER
          + " ORDER BY type DESC, name";

  /** Lists what makes a schema not empty. */
  private static final String OBJECTS =
      "SELECT name FROM pragma_table_list WHERE schema = 'main' AND "
          + OF_THE_USER
          + " AND name NOT IN ('lockstep_schema', 'lockstep_collation_default')"
          + " AND name NOT IN (SELECT 'lockstep_schema_' || n FROM (%s) AS further)"
              .formatted(FURTHER_SCHEMAS);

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
        AND name NOT IN ('lockstep_schema', 'lockstep_collation_default')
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
    return isDefault() || isFurther() || name.equalsIgnoreCase(secondName());
  }

  private boolean isDefault() {
    return name.equals(MAIN) || name.equals(PUBLIC);
  }

  /** Whether this is an existing schema besides the default one, and not just a name for that. */
  private boolean isFurther() throws SQLException {
    return furtherSchemas().stream().anyMatch(name::equalsIgnoreCase);
  }

  private List<String> furtherSchemas() throws SQLException {
    return jdbcTemplate.queryForStringList(FURTHER_SCHEMAS);
  }

  /** Returns what SQLite's names of this schema's objects begin with. */
  String prefix() throws SQLException {
    return isFurther() ? name + SEPARATOR : "";
  }

  /** Returns the names that a query of SQLite's names has for this schema, without the prefix. */
  private List<String> ownNames(String query) throws SQLException {
    String prefix = prefix();
    return jdbcTemplate.queryForStringList(query).stream()
        .map(stored -> MARKER.matcher(stored).replaceFirst(""))
        .filter(
            stored -> stored.substring(0, stored.indexOf(SEPARATOR) + 1).equalsIgnoreCase(prefix))
        .map(stored -> stored.substring(prefix.length()))
        .toList();
  }

  /** Returns the name that a migration has given to the schema, or null. */
  private String secondName() throws SQLException {
    return jdbcTemplate.queryForInt("SELECT count(*) FROM pragma_table_list(?)", NAME_VIEW) == 0
        ? null
        : jdbcTemplate.queryForString("SELECT name FROM " + NAME_VIEW);
  }

  @Override
  protected boolean doEmpty() throws SQLException {
    return !doExists() || ownNames(OBJECTS).isEmpty();
  }

  @Override
  protected void doCreate() throws SQLException {
    if (!database.getMainConnection().hasSchemas()) {
      throw new FlywayException(
          "a database of SQLite's kind has the schema main only; cannot create " + name);
    }
    jdbcTemplate.execute("CREATE SCHEMA IF NOT EXISTS " + database.quote(name));
  }

  @Override
  protected void doDrop() throws SQLException {
    doClean();
    if (!isDefault()) {
      jdbcTemplate.execute("DROP SCHEMA IF EXISTS " + database.quote(name));
    }
  }

  /**
   * Drops the schema's objects in one transaction. A database with one schema may be of SQLite's
   * kind, so there all views and tables are dropped one by one. Foreign keys are off meanwhile, so
   * that a drop neither checks nor changes the rows of other tables.
   */
  @Override
  protected void doClean() throws SQLException {
    if (!doExists()) {
      return;
    }
    checkOwnership();
    if (!furtherSchemas().isEmpty()) {
      jdbcTemplate.execute("ALTER SCHEMA " + database.quote(name) + " DROP ALL OBJECTS");
      return;
    }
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
        && isDefault()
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
    return ownNames(TABLES).stream().map(this::getTable).toArray(LockstepTable[]::new);
  }

  @Override
  public LockstepTable getTable(String tableName) {
    return new LockstepTable(jdbcTemplate, database, this, tableName);
  }
}
