package dev.lockstep.sql.connection;

import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.program.Program;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides whether SQLite may reuse a statement's query plan for new parameter values. An instance
 * is valid until the schema or the statistics change.
 *
 * <p>SQLite notes which parameters have influenced a plan, and recompiles the statement when one of
 * them changes. Those notes can be incomplete if the planner looks at one parameter only for
 * certain values of another. That happens with partial indexes and with the samples in {@code
 * sqlite_stat4}. For example, SQLite 3.54.1 keeps using an index {@code WHERE a = 5 AND b = 7}
 * after the parameter for {@code b} has become 8, and returns wrong rows.
 */
final class PlanReuse {
  private static final String TABLES_WITH_PARTIAL_INDEX =
      "SELECT tbl_name FROM main.sqlite_schema WHERE type = 'index' AND sql LIKE '%where%'";

  /**
   * A query for the tables that have planner samples in {@code sqlite_stat4}. Like SQLite, it
   * matches samples by index name; a WITHOUT ROWID table counts as its own index.
   */
  private static final String TABLES_WITH_SAMPLES =
      "SELECT tbl_name FROM main.sqlite_schema"
          + " WHERE name COLLATE NOCASE IN (SELECT idx FROM main.sqlite_stat4)";

  private final Connection connection;

  /**
   * The root pages of the tables whose query plans must not be reused, and of their indexes. These
   * tables have a partial index, or samples in {@code sqlite_stat4}.
   */
  private Set<Integer> unsafeRoots;

  PlanReuse(Connection connection) {
    this.connection = connection;
  }

  /**
   * Returns whether this statement's query plan can be reused with new parameter values. True if
   * SQLite reliably detects when the values need a different plan.
   */
  boolean isSafeFor(String sql) throws SQLException {
    try {
      if (unsafeRoots == null) {
        unsafeRoots = findUnsafeRoots();
      }
      return unsafeRoots.isEmpty() || !Program.explain(connection, sql).touches(unsafeRoots);
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // Do not let this error become the statement's result. Only nodes that have the statement in
      // their cache make this check, so replicas would get different results.
      return false;
    }
  }

  private Set<Integer> findUnsafeRoots() throws SQLException {
    Set<Integer> roots = rootsOf(TABLES_WITH_PARTIAL_INDEX);
    if (!rootsOf("'sqlite_stat4'").isEmpty()) {
      roots.addAll(rootsOf(TABLES_WITH_SAMPLES));
    }
    return roots;
  }

  /**
   * Returns the root page numbers of the given tables and of their indexes.
   *
   * @param tables an SQL subquery or list of table names, for use in {@code IN (...)}
   */
  private Set<Integer> rootsOf(String tables) throws SQLException {
    String sql =
        "SELECT rootpage FROM main.sqlite_schema WHERE tbl_name COLLATE NOCASE IN (" + tables + ")";
    Set<Integer> roots = new HashSet<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        roots.add(rows.getInt(1));
      }
    }
    return roots;
  }
}
