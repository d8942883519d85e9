package dev.lockstep.importer.sqlite;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.FirstColumn;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.meaning.UtcKeys;
import dev.lockstep.importer.rights.ReplacedObjects;
import dev.lockstep.importer.rights.TargetRights;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.ddl.plan.NotValid;
import dev.lockstep.sql.legacy.schema.TypeView;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Holds imported tables under temporary names and renames them all in one transaction, so that
 * clients never see a partial import. Each instance serves one import and is not thread-safe.
 */
public final class StagedTables implements AutoCloseable {
  static final String PREFIX = GeneratedNames.IMPORT_PREFIX;
  public static final int ID_CHARS = 16;
  private static final Pattern STAGED =
      Pattern.compile(
          "(" + PREFIX + "[0-9a-f]{" + ID_CHARS + "})" + GeneratedNames.TRANSLATED + "?_.*",
          Pattern.DOTALL);

  /**
   * Matches SQLite's error about a broken view or trigger, and captures its name. While such an
   * object exists, no table can be renamed.
   */
  private static final Pattern IN_THE_WAY =
      Pattern.compile("error in (?:view|trigger) (.+?)(?: after rename)?: ", Pattern.DOTALL);

  private static final int TRIES = 5;

  /**
   * A callback that runs after the imported tables have been renamed to their final names, in the
   * same transaction.
   */
  interface End {
    void run(Statement statement) throws SQLException, ImportException;
  }

  private final Connection connection;

  /**
   * This import's unique id. It prefixes the temporary table names, and is also the name of a lock
   * that tells other imports that this import is still running.
   */
  private final String id = newId();

  /** Maps each table's final name, in lower case, to its temporary name. */
  private final Map<String, String> names = new HashMap<>();

  /** The final names of the tables that currently exist under temporary names. */
  private final List<String> made = new ArrayList<>();

  /** The statements that add the NOT VALID checks, which the imported rows may violate. */
  private final List<String> lateChecks = new ArrayList<>();

  /** The statements that drop the types and routines of this import, the newest first. */
  private final List<String> drops = new ArrayList<>();

  /**
   * Acquires this import's lock and drops the tables left by killed imports.
   *
   * @param tables the final names of the tables to import
   */
  StagedTables(Connection connection, List<String> tables) throws SQLException {
    this.connection = connection;
    tables.forEach(table -> names.put(SqlNames.lower(table), id + "_" + table));
    lock(connection, id);
    removeAbandoned(connection);
  }

  /** Returns an id for an import. */
  public static String newId() {
    return PREFIX + UUID.randomUUID().toString().replace("-", "").substring(0, ID_CHARS);
  }

  /** Removes the tables of imports that were killed. */
  public static void removeAbandoned(Connection connection) throws SQLException {
    Map<String, List<String>> tables = new TreeMap<>();
    for (String name :
        FirstColumn.of(
            connection,
            "SELECT name FROM pragma_table_list WHERE schema = 'main'"
                + " AND type IN ('table', 'virtual') AND name LIKE ?",
            PREFIX + "%")) {
      Matcher staged = STAGED.matcher(name);
      if (staged.matches()) {
        tables.computeIfAbsent(staged.group(1), any -> new ArrayList<>()).add(name);
      }
    }
    if (tables.isEmpty()) {
      return;
    }
    // Disable foreign keys while dropping, because the tables may reference each other in a cycle.
    DatabaseCopy.switchForeignKeys(connection, "OFF");
    try {
      for (Map.Entry<String, List<String>> abandoned : tables.entrySet()) {
        if (lock(connection, abandoned.getKey())) {
          dropIfPermitted(connection, abandoned.getValue());
          unlock(connection, abandoned.getKey());
        }
      }
    } finally {
      DatabaseCopy.switchForeignKeys(connection, "ON");
    }
  }

  private static void dropIfPermitted(Connection connection, List<String> tables)
      throws SQLException {
    try {
      drop(connection, tables);
    } catch (SQLException e) {
      if (!SqlState.INSUFFICIENT_PRIVILEGE.code().equals(e.getSQLState())) {
        throw e;
      }
    }
  }

  /** Creates a table under its temporary name, or an index on such a table. */
  void create(SchemaObject definition) throws SQLException {
    String sql = definition.with(names);
    execute(definition.isTable() ? NotValid.withoutChecks(sql) : sql);
    if (definition.isTable()) {
      made.add(definition.name());
      for (String check : NotValid.checks(definition.sql())) {
        lateChecks.add("ALTER TABLE " + ImportSql.quoted(definition.name()) + " ADD " + check);
      }
    }
  }

  /**
   * Creates an enum, a domain or a collation. It has its final name at once, because columns store
   * that.
   */
  void createType(SchemaObject type) throws SQLException {
    execute(type.typeDefinition());
    if (type.collation() == null) {
      drops.add(
          0, "DROP TYPE " + ImportSql.quoted(type.name().substring(TypeView.PREFIX.length())));
    }
  }

  /** Creates a routine, which tables may call, from the view that stores it. */
  void createRoutine(SchemaObject routine) throws SQLException {
    execute(routine.sql());
    drops.add(0, "DROP VIEW " + ImportSql.quoted(routine.name()));
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      UtcKeys.execute(statement, sql);
    }
  }

  /** The temporary name of a table. */
  String name(String table) {
    return names.get(SqlNames.lower(table));
  }

  /**
   * Renames the imported tables from their temporary to their final names and then runs {@code
   * end}, all in one transaction.
   */
  void finish(End end) throws SQLException, ImportException {
    Set<String> inTheWay = new LinkedHashSet<>();
    int tries = 1;
    while (!made.isEmpty()) {
      try {
        rename(inTheWay, end);
        made.clear();
      } catch (SQLException e) {
        Matcher error = IN_THE_WAY.matcher(String.valueOf(e.getMessage()));
        boolean isAnother = error.find() && inTheWay.add(error.group(1));
        if (SqlState.OUTCOME_UNKNOWN.code().equals(e.getSQLState()) && isRenamed()) {
          made.clear();
        } else if (!isAnother
            && (!SqlState.SERIALIZATION_FAILURE.code().equals(e.getSQLState())
                || ++tries > TRIES)) {
          throw e;
        }
      }
    }
  }

  private void rename(Set<String> inTheWay, End end) throws SQLException, ImportException {
    ReplacedObjects views =
        inTheWay.isEmpty()
            ? null
            : new ReplacedObjects(TargetRights.of(connection), connection, new ImportReport());
    connection.setAutoCommit(false);
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      List<String> again = new ArrayList<>(lateChecks);
      for (String name : inTheWay) {
        again.addAll(takeAway(statement, name));
      }
      if (views != null) {
        views.update();
      }
      for (String table : made) {
        statement.execute(
            "ALTER TABLE "
                + ImportSql.quoted(name(table))
                + " RENAME TO "
                + ImportSql.quoted(table));
      }
      for (String definition : again) {
        statement.execute(definition);
      }
      if (views != null) {
        views.update();
      }
      end.run(statement);
      connection.commit();
    } catch (SQLException | ImportException | RuntimeException e) {
      // Roll back first, because enabling autocommit would commit the open transaction.
      connection.rollback();
      connection.setAutoCommit(true);
      throw e;
    }
    connection.setAutoCommit(true);
  }

  /**
   * Drops a view or trigger, and returns the statements that recreate it. For a view, these include
   * the triggers on the view.
   */
  private List<String> takeAway(Statement statement, String name) throws SQLException {
    List<String> again =
        FirstColumn.of(
            connection,
            "SELECT sql FROM sqlite_schema WHERE type IN ('view', 'trigger')"
                + " AND (name = ?1 OR tbl_name = ?1) ORDER BY type = 'trigger', rowid",
            name);
    boolean isView =
        !FirstColumn.of(
                connection, "SELECT 1 FROM sqlite_schema WHERE type = 'view' AND name = ?1", name)
            .isEmpty();
    statement.execute("DROP " + (isView ? "VIEW " : "TRIGGER ") + ImportSql.quoted(name));
    return again;
  }

  /**
   * Returns whether the imported tables have been renamed from their temporary to their final
   * names. Used when it is unknown whether the transaction that renames them has committed.
   */
  private boolean isRenamed() throws SQLException {
    return FirstColumn.of(
            connection, "SELECT 1 FROM sqlite_schema WHERE name = ?1", name(made.get(0)))
        .isEmpty();
  }

  /**
   * Cleans up after a failed import by dropping the tables that it created under temporary names.
   * Returns the error to report. The error says that nothing was imported or, if the cleanup fails
   * too, that either all tables or none were imported.
   */
  ImportException takenBack(Exception failure) {
    // Clear the interrupt flag temporarily, so that the cleanup also works after Ctrl-C.
    boolean interrupted = Thread.interrupted();
    try {
      drop(connection, made.stream().map(this::name).toList());
      made.clear();
      for (String drop : drops) {
        execute(drop);
      }
      return new ImportException(failure.getMessage() + "; nothing was imported", failure);
    } catch (SQLException e) {
      return new ImportException(
          failure.getMessage()
              + "; the cluster could not be asked ("
              + e.getMessage()
              + "), but either all tables were imported or none",
          failure);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static void drop(Connection connection, Iterable<String> tables) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String table : tables) {
        statement.execute("DROP TABLE " + ImportSql.quoted(table));
      }
    }
  }

  /** Takes the lock of an import, unless that import still runs. */
  public static boolean lock(Connection connection, String name) throws SQLException {
    return FirstColumn.of(connection, "SELECT lockstep_lock(?1, 0)", name).equals(List.of("1"));
  }

  public static void unlock(Connection connection, String name) throws SQLException {
    FirstColumn.of(connection, "SELECT lockstep_unlock(?1)", name);
  }

  @Override
  public void close() {
    try {
      unlock(connection, id);
    } catch (SQLException e) {
      // Ignore the failure: closing the connection also releases the lock.
    }
  }
}
