package dev.lockstep.importer.foreign;

import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.core.LocalSqlite;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Tests whether an expression is allowed in a table definition, by running the DDL in a transaction
 * that is rolled back. Both a local SQLite database and the target database must accept the
 * expression, because imported rows pass through both.
 */
final class DefinitionProbe implements AutoCloseable {
  static final String TABLE = "lockstep_import_probe";

  private final Connection local;
  private final Connection target;
  private final Map<List<String>, Boolean> results = new HashMap<>();

  DefinitionProbe(Connection target) throws SQLException {
    this.local = LocalSqlite.open();
    this.target = target;
  }

  boolean acceptsDefault(DumpType type, String expression) throws SQLException {
    // Insert a row too, because SQLite resolves the functions in a DEFAULT only when the default is
    // used.
    return accepts(
        "CREATE TABLE %s (c %s DEFAULT %s)".formatted(TABLE, type.declaration(), expression),
        "INSERT INTO " + TABLE + " DEFAULT VALUES");
  }

  boolean acceptsGenerated(DumpTable table, DumpType type, String clause) throws SQLException {
    return accepts(create(table, ", lockstep_generated " + type.declaration() + " " + clause));
  }

  boolean acceptsCheck(DumpTable table, String check) throws SQLException {
    return accepts(create(table, ", " + check), "EXPLAIN INSERT INTO " + TABLE + " DEFAULT VALUES");
  }

  /**
   * Whether an index with these keys can be created.
   *
   * @param keys the keys in parentheses, and the WHERE clause if there is one
   */
  boolean acceptsIndex(DumpTable table, String keys) throws SQLException {
    return accepts(create(table, ""), "CREATE INDEX %s_i ON %s %s".formatted(TABLE, TABLE, keys));
  }

  private static String create(DumpTable table, String extra) {
    return table.columns().stream()
        .map(column -> ImportSql.quoted(column.name) + " " + column.type.declaration())
        .collect(Collectors.joining(", ", "CREATE TABLE " + TABLE + " (", extra + ")"));
  }

  private boolean accepts(String... sql) throws SQLException {
    List<String> statements = List.of(sql);
    if (!results.containsKey(statements)) {
      results.put(statements, succeeds(local, statements) && succeeds(target, statements));
    }
    return results.get(statements);
  }

  private static boolean succeeds(Connection connection, List<String> statements)
      throws SQLException {
    connection.setAutoCommit(false);
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      for (String sql : statements) {
        statement.execute(sql);
      }
      return true;
    } catch (SQLException e) {
      // Rethrow errors such as a lost connection or a missing privilege, because they do not mean
      // that the tested expression is invalid.
      if (e.getSQLState() != null && !e.getSQLState().matches("(?!42501)(?:0A|22|23|42|54).*")) {
        throw e;
      }
      return false;
    } finally {
      connection.rollback();
      connection.setAutoCommit(true);
    }
  }

  @Override
  public void close() throws SQLException {
    local.close();
  }
}
