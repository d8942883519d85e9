package dev.lockstep.server.execute;

import dev.lockstep.server.state.StateConnection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Refuses to finish the rebuild of a table that has lost child rows. Scripts often defer foreign
 * keys where they should switch them off, but DROP TABLE runs ON DELETE actions all the same. The
 * DROP alone is allowed, since tools empty a schema in that way; renaming another table into its
 * place is not. One for each script; it decides alike on all replicas.
 */
final class RebuildGuard {
  /** Entries of older log formats are applied as they always were. */
  private static final int FORMAT = 2;

  private static final int NEVER = Integer.MAX_VALUE;
  private static final Pattern DEFERS =
      Pattern.compile("(?i)defer_foreign_keys\\W{1,20}(on|true|yes|1)");

  /** The number of the statement that has deferred foreign keys. */
  private int deferredAt = NEVER;

  /** Tables whose DROP has changed rows of others, with the number of that statement. */
  private final Map<String, Integer> cascaded = new TreeMap<>();

  /** The state before a definition. */
  record Before(String sql, int statement, Set<String> missingParents) {}

  /** Captures the state before a DDL statement. Returns null if no {@link #check} is needed. */
  Before before(StateConnection connection, String sql, int statement) throws SQLException {
    if (deferredAt == NEVER) {
      if (begins(sql, "PRAGMA") && DEFERS.matcher(sql).find() && connection.hasAgreedOn(FORMAT)) {
        deferredAt = statement;
      }
      return null;
    }
    return begins(sql, "DROP") || (begins(sql, "ALTER") && !cascaded.isEmpty())
        ? new Before(sql, statement, missingParents(connection))
        : null;
  }

  /**
   * Checks a DDL statement after it has run.
   *
   * @param totalChangesBefore SQLite's count after the session's values were set, which moves it
   */
  void check(StateConnection connection, Before before, long totalChangesBefore)
      throws SQLException, StatementRefused {
    if (begins(before.sql(), "ALTER")) {
      for (String table : without(before.missingParents(), missingParents(connection))) {
        if (cascaded.containsKey(table)) {
          throw StatementRefused.rebuildLosesRows(table);
        }
      }
      return;
    }
    // SQLite counts what the actions of foreign keys change only in the total.
    long total = connection.writer().totalChanges() - totalChangesBefore;
    if (total > connection.writer().changes()) {
      for (String table : without(missingParents(connection), before.missingParents())) {
        cascaded.putIfAbsent(table, before.statement());
      }
    }
  }

  /** Forgets the statements from this number on, which do not count or are run again. */
  void forgetFrom(int statement) {
    cascaded.values().removeIf(number -> number >= statement);
    if (deferredAt >= statement) {
      deferredAt = NEVER;
    }
  }

  /** Tables that do not exist, and that a foreign key with an ON DELETE action refers to. */
  private static Set<String> missingParents(StateConnection connection) throws SQLException {
    Set<String> tables = new TreeSet<>();
    try (Statement statement = connection.writer().connection().createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT lower(f.\"table\") FROM main.sqlite_schema AS t,"
                    + " pragma_foreign_key_list(t.name, 'main') AS f WHERE t.type = 'table'"
                    + " AND f.on_delete NOT IN ('NO ACTION', 'RESTRICT')"
                    + " EXCEPT SELECT lower(name) FROM main.sqlite_schema WHERE type = 'table'")) {
      while (rows.next()) {
        tables.add(rows.getString(1));
      }
    }
    return tables;
  }

  private static Set<String> without(Set<String> tables, Set<String> others) {
    Set<String> rest = new TreeSet<>(tables);
    rest.removeAll(others);
    return rest;
  }

  private static boolean begins(String sql, String keyword) {
    return sql.regionMatches(true, 0, keyword, 0, keyword.length());
  }
}
