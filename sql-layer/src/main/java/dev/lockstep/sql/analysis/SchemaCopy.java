package dev.lockstep.sql.analysis;

import dev.lockstep.sql.connection.Cancellation;
import dev.lockstep.sql.connection.CancellationHandler;
import dev.lockstep.sql.connection.Connections;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.function.ReplacedFunctions;
import dev.lockstep.sql.function.StatementContext;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.sqlite.SQLiteConnection;

/**
 * An empty database in memory with the schema of another: there the DDL of a text is executed, so
 * that the statements after it can be analysed before any of them runs.
 *
 * <p>What cannot be defined there is left out, and is unknown to the statements that name it alone:
 * a table of full-text search, say, whose content table is gone.
 */
final class SchemaCopy implements AutoCloseable {
  /**
   * After so many definitions SQLite's list of them is emptied. It looks through all of the list
   * for each, which is long for some thousand; what it has read once, it does not need the list
   * for, until something is altered or dropped.
   */
  private static final int LISTED_MAX = 64;

  /** A virtual table may need any other table or view for its content, and none needs it. */
  private static final String DEFINITIONS =
      "SELECT type = 'table' AND rootpage = 0, sql FROM sqlite_schema AS s"
          + " WHERE sql IS NOT NULL AND %s"
          // What a virtual table or AUTOINCREMENT creates for itself is left to it.
          + " AND name <> 'sqlite_sequence' AND tbl_name NOT IN"
          + " (SELECT name FROM temp.pragma_table_list WHERE schema = 'main'"
          + " AND type = 'shadow') ORDER BY CASE type WHEN 'table' THEN iif(rootpage = 0, 3, 0)"
          + " WHEN 'index' THEN 1 WHEN 'view' THEN 2 ELSE 4 END, rowid";

  private static final String ORDINARY =
      " FROM sqlite_schema WHERE type <> 'table' OR rootpage > 0";

  private final SQLiteConnection connection;
  private final List<Object[]> unlisted = new ArrayList<>();
  private int listed;
  private ReplacedFunctions functions;
  private boolean impatient;

  private SchemaCopy(SQLiteConnection connection) {
    this.connection = connection;
  }

  static SchemaCopy of(Connection source) throws SQLException {
    return of(source, "TRUE", List.of(), true);
  }

  /** A copy that works for somebody who does not wait for ever. */
  static SchemaCopy of(Connection source, Cancellation patience) throws SQLException {
    SchemaCopy copy = of(source);
    try {
      CancellationHandler.install(copy.connection).use(patience);
      copy.impatient = true;
      return copy;
    } catch (SQLException | RuntimeException | Error failure) {
      copy.close();
      throw failure;
    }
  }

  /**
   * Without views and triggers.
   *
   * @param others definitions of further tables
   */
  static SchemaCopy ofTables(Connection source, List<String> others) throws SQLException {
    return of(source, "type IN ('table', 'index')", others, true);
  }

  /** The same with SQLite's own functions instead of those of nodes. */
  static SchemaCopy ofTablesForSqlite(Connection source) throws SQLException {
    return of(source, "type IN ('table', 'index')", List.of(), false);
  }

  private static SchemaCopy of(
      Connection source, String condition, List<String> others, boolean ofANode)
      throws SQLException {
    SchemaCopy copy = new SchemaCopy(Connections.memory());
    try {
      if (ofANode) {
        StatementContext context = new StatementContext();
        context.begin(0, 0, 0);
        copy.functions =
            ReplacedFunctions.register(
                copy.connection, context, ReplacedFunctions.Session.OF_THE_CLIENT);
      }
      copy.load(source, condition, others);
      return copy;
    } catch (SQLException | RuntimeException | Error failure) {
      copy.close();
      throw failure;
    }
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
    try (Statement writing = connection.createStatement()) {
      writing.execute("PRAGMA foreign_keys = OFF");
      // Among the definitions are Lockstep's own tables.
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

  /** Defines something after which SQLite needs no list: nothing is altered or dropped. */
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
   * Completes SQLite's list again: for what alters, drops or asks for names.
   *
   * @return whether it was not complete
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
      // All in their order: SQLite reads the list again when something is altered, and must find
      // the table of an index before it.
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

  /** Of the copy itself, which stays its owner. */
  Connection connection() {
    return connection;
  }

  StatementCompiler compiler() throws SQLException {
    return new StatementCompiler(connection);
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
