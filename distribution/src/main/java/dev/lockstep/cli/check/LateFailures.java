package dev.lockstep.cli.check;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the routines, triggers, views and defaults that the migrations define, but that fail when
 * they are used. It tries them on the final schema, because a later migration may create what an
 * object lacks, or drop what it needs.
 */
final class LateFailures {
  /** Marks the warnings with which a node answers such a definition. */
  private static final String WILL_FAIL = " will fail";

  private static final Pattern BETWEEN_WARNINGS = Pattern.compile("; (?=[^;]*: )");

  private static final String OF_THE_USER = " NOT IN ('pg_catalog', 'information_schema')";
  private static final String ROUTINES =
      "SELECT pg_get_functiondef(p.oid) FROM pg_proc p JOIN pg_namespace n ON n.oid ="
          + " p.pronamespace WHERE n.nspname"
          + OF_THE_USER;
  private static final String RELATIONS =
      "SELECT table_schema, table_name FROM information_schema.tables WHERE table_type = '%s'"
          + " AND table_schema"
          + OF_THE_USER;

  private final Connection connection;
  private final Set<String> failures = new LinkedHashSet<>();

  private LateFailures(Connection connection) {
    this.connection = connection;
  }

  static boolean isAnnouncedBy(String warning) {
    return warning.contains(WILL_FAIL);
  }

  /** Splits the warnings of a statement, which a node joins. Each has the form "what: why". */
  static List<String> split(SQLWarning warning) {
    return List.of(BETWEEN_WARNINGS.split(warning.getMessage(), -1));
  }

  /**
   * Returns a message for each failure. The database must be in the standard mode, and stays as it
   * is.
   *
   * @param announced the warnings of the migrations that have foretold a failure
   */
  static List<String> in(Connection connection, Set<String> announced) throws SQLException {
    LateFailures found = new LateFailures(connection);
    for (List<String> routine : found.query(ROUTINES)) {
      // To replace a routine is to check it and its triggers again.
      found.attempt("the routine " + routine.get(0).lines().findFirst().orElse(""), routine.get(0));
    }
    for (List<String> view : found.query(RELATIONS.formatted("VIEW"))) {
      found.attempt("a query of " + view.get(1), "SELECT * FROM " + quoted(view) + " LIMIT 0");
    }
    for (List<String> table : found.query(RELATIONS.formatted("BASE TABLE"))) {
      // A new check makes the node try the table's defaults again.
      if (announced.stream().anyMatch(warning -> warning.contains(table.get(1) + WILL_FAIL))) {
        found.attempt(
            "a write to " + table.get(1), "ALTER TABLE " + quoted(table) + " ADD CHECK (TRUE)");
      }
    }
    return List.copyOf(found.failures);
  }

  private static String quoted(List<String> name) {
    return SqlNames.quoted(name.get(0)) + "." + SqlNames.quoted(name.get(1));
  }

  private void attempt(String use, String sql) throws SQLException {
    connection.setAutoCommit(false);
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      statement.execute(sql);
      for (SQLWarning next = statement.getWarnings(); next != null; next = next.getNextWarning()) {
        split(next).stream().filter(LateFailures::isAnnouncedBy).forEach(failures::add);
      }
    } catch (SQLException e) {
      if (String.valueOf(e.getSQLState()).startsWith("08")) {
        throw e;
      }
      // The application may populate a materialized view.
      if (!SqlState.NOT_IN_PREREQUISITE_STATE.code().equals(e.getSQLState())) {
        failures.add(use + WILL_FAIL + ": " + e.getMessage().lines().findFirst().orElse(""));
      }
    }
    connection.rollback();
    connection.setAutoCommit(true);
  }

  private List<List<String>> query(String sql) throws SQLException {
    List<List<String>> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      while (result.next()) {
        List<String> row = new ArrayList<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.add(result.getString(i));
        }
        rows.add(row);
      }
    }
    return rows;
  }
}
