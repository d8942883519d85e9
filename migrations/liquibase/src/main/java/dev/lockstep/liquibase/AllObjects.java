package dev.lockstep.liquibase;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;

/** Drops all views and tables of the default schema, with their indexes, keys and triggers. */
final class AllObjects {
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
        AND name <> 'lockstep_collation_default'
      ORDER BY CASE
          WHEN type IN ('table', 'shadow') THEN 4
        WHEN name GLOB 'lockstep_trigger_*' THEN -1
        WHEN name GLOB 'lockstep_routine_*' THEN 0
          WHEN type = 'virtual' THEN 2
          WHEN EXISTS (SELECT 1 FROM sqlite_schema WHERE lower(sql)
              GLOB 'create virtual*fts4*content=*' || lower(listed.name) || '[^a-z0-9_]*') THEN 3
          ELSE 1 END, name
      """;

  /** Finds the schemas besides {@code public}, each of which is stored as a view. */
  private static final String FURTHER_SCHEMAS =
      "SELECT 1 FROM sqlite_schema WHERE type = 'view'"
          + " AND name GLOB 'lockstep_schema_*' AND instr(sql, 'CREATE SCHEMA*/') > 0";

  private AllObjects() {}

  /**
   * Rolls back pending work, then drops all objects in one transaction. Foreign keys are off
   * meanwhile, so that a drop neither checks nor changes the rows of other tables.
   */
  static void drop(JdbcConnection liquibase) throws DatabaseException {
    Connection connection = liquibase.getUnderlyingConnection();
    try {
      boolean autoCommit = connection.getAutoCommit();
      if (!autoCommit) {
        connection.rollback();
      }
      connection.setAutoCommit(false);
      try {
        dropAll(connection);
        connection.commit();
      } catch (SQLException e) {
        try {
          connection.rollback();
        } catch (SQLException rollback) {
          e.addSuppressed(rollback);
        }
        throw e;
      } finally {
        // A closed connection would throw here and mask the original error.
        if (!connection.isClosed()) {
          connection.setAutoCommit(autoCommit);
        }
      }
    } catch (SQLException e) {
      throw new DatabaseException("dropping all objects: " + e.getMessage(), e);
    }
  }

  private static void dropAll(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      boolean foreignKeys;
      try (ResultSet setting = statement.executeQuery("PRAGMA foreign_keys")) {
        foreignKeys = setting.next() && setting.getBoolean(1);
      }
      statement.execute("PRAGMA foreign_keys = OFF");
      try {
        for (String drop : dropStatements(statement)) {
          statement.execute(drop);
        }
      } finally {
        if (foreignKeys && !connection.isClosed()) {
          // This takes effect when the transaction ends.
          statement.execute("PRAGMA foreign_keys = ON");
        }
      }
    }
  }

  private static List<String> dropStatements(Statement statement) throws SQLException {
    try (ResultSet further = statement.executeQuery(FURTHER_SCHEMAS)) {
      if (further.next()) {
        return List.of("ALTER SCHEMA public DROP ALL OBJECTS");
      }
    }
    List<String> drops = new ArrayList<>();
    try (ResultSet rows = statement.executeQuery(DROP_STATEMENTS)) {
      while (rows.next()) {
        drops.add(rows.getString(1));
      }
    }
    return drops;
  }
}
