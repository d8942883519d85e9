package dev.lockstep.testkit.junit;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/** Drops all tables, views, indexes, triggers and schemas in one transaction. */
final class DatabaseReset {
  /**
   * Generates the DROP statements for the user's objects. Views go before the tables that they
   * read. A virtual table goes before its content, without which FTS4 cannot load it, and takes its
   * shadow tables with it. Those are listed all the same, since a user's table can be named like
   * one. A schema is stored as a view, and goes once it is empty.
   */
  private static final String DROP_STATEMENTS =
      """
      WITH schemas AS (SELECT name FROM sqlite_schema
          WHERE name GLOB 'lockstep_schema_*' AND instr(sql, 'CREATE SCHEMA*/'))
      SELECT iif(name IN (SELECT name FROM schemas),
          'DROP SCHEMA "' || replace(substr(name, length('lockstep_schema_') + 1), '"', '""'),
          'DROP ' || iif(type = 'view', 'VIEW', 'TABLE') || ' IF EXISTS main."'
              || replace(name, '"', '""')) || '"'
      FROM pragma_table_list AS listed
      WHERE schema = 'main' AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\'
      ORDER BY CASE
          WHEN name IN (SELECT name FROM schemas) THEN 5
          WHEN type IN ('table', 'shadow') THEN 4
          WHEN type = 'virtual' THEN 2
          WHEN EXISTS (SELECT 1 FROM sqlite_schema WHERE lower(sql)
              GLOB 'create virtual*fts4*content=*' || lower(listed.name) || '[^a-z0-9_]*') THEN 3
          ELSE 1 END, name
      """;

  private DatabaseReset() {}

  static void run(DataSource dataSource) throws SQLException {
    try (Connection connection = dataSource.getConnection();
        Statement statement = connection.createStatement()) {
      // Without foreign keys, a drop neither checks nor changes the rows of other tables. The
      // setting ends with the connection, which is not pooled.
      statement.execute("PRAGMA foreign_keys = OFF");
      connection.setAutoCommit(false);
      for (String drop : dropStatements(statement)) {
        statement.execute(drop);
      }
      connection.commit();
    }
  }

  private static List<String> dropStatements(Statement statement) throws SQLException {
    List<String> drops = new ArrayList<>();
    try (ResultSet rows = statement.executeQuery(DROP_STATEMENTS)) {
      while (rows.next()) {
        drops.add(rows.getString(1));
      }
    }
    return drops;
  }
}
