package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.ddl.mode.ModeWarnings;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.legacy.schema.SchemaView;
import dev.lockstep.sql.legacy.schema.TypeView;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.connection.CancellationHandler;
import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.ReplacedFunctions;
import dev.lockstep.sql.runtime.function.StatementContext;
import dev.lockstep.sql.runtime.stored.DatabaseName;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.sqlite.SQLiteConnection;

/**
 * An empty in-memory database with a copy of another database's schema. A script's DDL is executed
 * on the copy, so that later statements can be analysed before anything runs.
 *
 * <p>Objects that cannot be recreated, such as a full-text table whose content table is gone, are
 * omitted. This affects only statements that name them.
 */
final class SchemaCopy implements AutoCloseable {
  /**
   * The number of CREATE statements after which this class empties the copy's {@code sqlite_schema}
   * table and keeps its rows in memory. This speeds up copying thousands of objects, because SQLite
   * scans that table for every CREATE. The rows are put back when they are needed, as for ALTER and
   * DROP.
   */
  private static final int LISTED_MAX = 64;

  /**
   * A query for the schema's CREATE statements in dependency order. Virtual tables follow the
   * tables and views that they may read.
   */
  private static final String DEFINITIONS =
      "SELECT type = 'table' AND rootpage = 0, sql FROM sqlite_schema AS s"
          + " WHERE sql IS NOT NULL AND %s"
          // Skip tables that virtual tables and AUTOINCREMENT create automatically.
          + " AND name <> 'sqlite_sequence' AND tbl_name NOT IN"
          + " (SELECT name FROM temp.pragma_table_list WHERE schema = 'main'"
          + " AND type = 'shadow') ORDER BY CASE type WHEN 'table' THEN iif(rootpage = 0, 3, 0)"
          + " WHEN 'index' THEN 1 WHEN 'view' THEN 2 ELSE 4 END, rowid";

  /** Finds the AUTOINCREMENT counters, which outlive the last table that has one. */
  private static final String COUNTERS =
      "SELECT sql FROM sqlite_schema WHERE name = 'sqlite_sequence'";

  private static final String ORDINARY =
      " FROM sqlite_schema WHERE type <> 'table' OR rootpage > 0";

  private final SQLiteConnection connection;
  private final List<Object[]> unlisted = new ArrayList<>();
  private int listed;
  private final StatementContext context = new StatementContext();
  private ReplacedFunctions functions;
  private boolean impatient;

  private SchemaCopy(SQLiteConnection connection) {
    this.connection = connection;
  }

  static SchemaCopy of(Connection source) throws SQLException {
    return of(source, "TRUE", List.of(), true);
  }

  /**
   * Copies the schema of {@code source}. Statements on the copy are interrupted when the request is
   * cancelled.
   */
  static SchemaCopy of(Connection source, Cancellation cancellation) throws SQLException {
    return of(source).stoppedBy(cancellation);
  }

  /** Lets a cancellation interrupt this copy's statements. Closes the copy if that fails. */
  SchemaCopy stoppedBy(Cancellation cancellation) throws SQLException {
    try {
      CancellationHandler.install(connection).use(cancellation);
      impatient = true;
      return this;
    } catch (SQLException | RuntimeException | Error failure) {
      close();
      throw failure;
    }
  }

  /**
   * Copies only tables and indexes.
   *
   * @param others CREATE statements for additional tables
   */
  static SchemaCopy ofTables(Connection source, List<String> others) throws SQLException {
    return of(source, "type IN ('table', 'index')", others, true);
  }

  /**
   * Copies only tables and indexes, and keeps SQLite's built-in functions instead of Lockstep's.
   */
  static SchemaCopy ofTablesForSqlite(Connection source) throws SQLException {
    return of(source, "type IN ('table', 'index')", List.of(), false);
  }

  /** Copies the other tables, and the types, routines and schemas that their definitions need. */
  static SchemaCopy ofOtherTables(Connection source, String except) throws SQLException {
    return of(
        source,
        "(type = 'table' OR name GLOB '%s*' OR name GLOB '%s*' OR name GLOB '%s*') AND name <> %s"
            .formatted(
                TypeView.PREFIX,
                RoutineView.ROUTINE_PREFIX,
                SchemaView.PREFIX,
                Words.string(except)),
        List.of(),
        true);
  }

  /** Copies only the objects with these CREATE statements. */
  static SchemaCopy ofOnly(Connection source, List<String> definitions) throws SQLException {
    return of(source, "FALSE", definitions, true);
  }

  private static SchemaCopy of(
      Connection source, String condition, List<String> others, boolean ofANode)
      throws SQLException {
    SchemaCopy copy = new SchemaCopy(Connections.memory());
    try {
      if (ofANode) {
        copy.beginStatement();
        copy.functions =
            ReplacedFunctions.register(
                copy.connection, copy.context, ReplacedFunctions.Session.OF_THE_CLIENT);
      }
      copy.load(source, condition, others);
      DatabaseName.copy(source, copy.connection);
      return copy;
    } catch (SQLException | RuntimeException | Error failure) {
      copy.close();
      throw failure;
    }
  }

  /** Makes the functions forget what they have read. */
  void beginStatement() {
    context.begin(0, 0, 0);
  }

  private void load(Connection source, String condition, List<String> others) throws SQLException {
    List<String> ordinary = new ArrayList<>();
    List<String> virtual = new ArrayList<>();
    try (Statement reading = source.createStatement();
        ResultSet rows = reading.executeQuery(DEFINITIONS.formatted(condition))) {
      while (rows.next()) {
        (rows.getBoolean(1) || !virtual.isEmpty() ? virtual : ordinary).add(rows.getString(2));
      }
    }
    ordinary.addAll(others);
    try (Statement reading = source.createStatement();
        ResultSet counters = reading.executeQuery(COUNTERS)) {
      if (counters.next()) {
        ordinary.add(0, counters.getString(1));
      }
    }
    try (Statement writing = connection.createStatement()) {
      writing.execute("PRAGMA foreign_keys = OFF");
      // Lockstep's internal tables have reserved sqlite_ names, which need writable_schema.
      writing.execute("PRAGMA writable_schema = ON");
      for (String definition : ordinary) {
        repeat(writing, definition);
        if (++listed >= LISTED_MAX) {
          unlist(writing);
        }
      }
      list(writing);
      for (String definition : virtual) {
        repeat(writing, definition);
      }
      writing.execute("PRAGMA writable_schema = OFF");
      writing.execute("PRAGMA foreign_keys = ON");
    }
  }

  private static void repeat(Statement writing, String definition) throws SQLException {
    try {
      writing.execute(definition);
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
    }
  }

  /**
   * Executes DDL that only adds an object. Such DDL works even while this class has temporarily
   * removed rows from {@code sqlite_schema} for speed.
   */
  void create(String definition) throws SQLException {
    execute(definition);
    if (++listed >= LISTED_MAX) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("PRAGMA writable_schema = ON");
        unlist(statement);
        statement.execute("PRAGMA writable_schema = OFF");
      }
    }
  }

  void execute(String definition) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(definition);
    }
  }

  private void unlist(Statement statement) throws SQLException {
    try (ResultSet row =
        statement.executeQuery("SELECT type, name, tbl_name, rootpage, sql" + ORDINARY)) {
      while (row.next()) {
        Object[] values = new Object[5];
        for (int i = 0; i < values.length; i++) {
          values[i] = row.getObject(i + 1);
        }
        unlisted.add(values);
      }
    }
    statement.execute("DELETE" + ORDINARY);
    listed = 0;
  }

  /**
   * Restores the rows that this class temporarily removed from {@code sqlite_schema} to speed up
   * CREATE. ALTER, DROP and schema queries need those rows.
   *
   * @return whether any rows were missing
   */
  boolean list() throws SQLException {
    if (unlisted.isEmpty()) {
      return false;
    }
    try (Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA writable_schema = ON");
      list(statement);
      statement.execute("PRAGMA writable_schema = OFF");
    }
    return true;
  }

  private void list(Statement statement) throws SQLException {
    if (!unlisted.isEmpty()) {
      // Reinsert all rows in their original order: after ALTER, SQLite rereads them and must see a
      // table before its indexes.
      unlist(statement);
    }
    statement.execute("SAVEPOINT listing");
    try (PreparedStatement insertion =
        connection.prepareStatement("INSERT INTO sqlite_schema VALUES (?, ?, ?, ?, ?)")) {
      for (Object[] values : unlisted) {
        for (int i = 0; i < values.length; i++) {
          insertion.setObject(i + 1, values[i]);
        }
        insertion.execute();
      }
    }
    statement.execute("RELEASE listing");
    unlisted.clear();
    listed = 0;
  }

  /** Returns the copy's connection, which the caller must not close. */
  Connection connection() {
    return connection;
  }

  StatementCompiler compiler(ClientOptions options) throws SQLException {
    list();
    return new StatementCompiler(
        new SchemaReader().catalog(connection, options), new ModeWarnings());
  }

  /** Returns a compiler that takes its model from the catalog of the copied database. */
  StatementCompiler compilerLike(Catalog original) throws SQLException {
    list();
    return new StatementCompiler(
        new Catalog(connection, original.options(), original::schema), new ModeWarnings());
  }

  @Override
  public void close() throws SQLException {
    try (connection) {
      if (impatient) {
        CancellationHandler.remove(connection);
      }
    } finally {
      if (functions != null) {
        functions.close();
      }
    }
  }
}
