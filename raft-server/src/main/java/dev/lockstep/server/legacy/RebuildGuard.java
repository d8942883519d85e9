package dev.lockstep.server.legacy;

import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.runtime.FirstFormat;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Prevents a migration script from silently losing rows when it rebuilds a table, that is, drops
 * the table and renames a new one into its place. The rows at risk are in other tables, whose
 * foreign keys reference the dropped table.
 *
 * <p>Migration scripts often defer foreign keys for this, instead of turning them off. But DROP
 * TABLE then still runs actions such as ON DELETE CASCADE. If those actions changed rows, this
 * class rejects the rename. The DROP alone is allowed, because tools empty a schema that way.
 *
 * <p>Each command or transaction has its own instance, which decides identically on all replicas.
 * Only entries of formats 2 and 3 use this class; later ones use {@code DropGuard}.
 */
public final class RebuildGuard {

  private static final int NEVER = Integer.MAX_VALUE;
  private static final Pattern DEFERS =
      Pattern.compile("(?i)defer_foreign_keys\\W{1,20}(on|true|yes|1)");

  /**
   * The position, within the command or transaction, of the statement that turned on {@code
   * defer_foreign_keys}; {@code NEVER} if there is none.
   */
  private int deferredAt = NEVER;

  /**
   * The tables whose DROP TABLE changed rows in other tables through ON DELETE actions. Maps each
   * table name to the position of its DROP statement.
   */
  private final Map<String, Integer> cascaded = new TreeMap<>();

  /** The state captured before a DDL statement runs, for comparison afterwards. */
  public record Before(String sql, int statement, Set<String> missingParents) {}

  /**
   * Records, before a DDL statement runs, which tables are referenced by foreign keys but do not
   * exist. Pass the result to {@link #check} afterwards. Returns null if the statement needs no
   * check.
   */
  public Before before(StateConnection connection, String sql, int statement) throws SQLException {
    if (deferredAt == NEVER) {
      if (begins(sql, "PRAGMA")
          && DEFERS.matcher(sql).find()
          && connection.hasAgreedOn(FirstFormat.REBUILD_GUARD)) {
        deferredAt = statement;
      }
      return null;
    }
    return begins(sql, "DROP") || (begins(sql, "ALTER") && !cascaded.isEmpty())
        ? new Before(sql, statement, missingParents(connection))
        : null;
  }

  /**
   * Checks a DROP or ALTER after it has run. Remembers a dropped table if dropping it changed rows
   * of other tables, and finds an ALTER that renames another table into its place.
   *
   * @param totalChangesBefore SQLite's {@code total_changes()} before the statement. It must be
   *     read after loading the session's values, because loading them changes the count
   * @return the table whose rebuild has lost rows, so that the statement must fail; else null
   */
  public String check(StateConnection connection, Before before, long totalChangesBefore)
      throws SQLException {
    if (begins(before.sql(), "ALTER")) {
      for (String table : without(before.missingParents(), missingParents(connection))) {
        if (cascaded.containsKey(table)) {
          return table;
        }
      }
      return null;
    }
    // Rows changed by foreign key actions count in total_changes() but not in changes(), so a
    // difference reveals such rows.
    long total = connection.writer().totalChanges() - totalChangesBefore;
    if (total > connection.writer().changes()) {
      for (String table : without(missingParents(connection), before.missingParents())) {
        cascaded.putIfAbsent(table, before.statement());
      }
    }
    return null;
  }

  /**
   * Forgets what was recorded about the transaction's statements at position {@code statement} and
   * later. Called when those statements are discarded or are about to be rerun.
   */
  public void forgetFrom(int statement) {
    cascaded.values().removeIf(number -> number >= statement);
    if (deferredAt >= statement) {
      deferredAt = NEVER;
    }
  }

  /**
   * Returns the names of missing tables that foreign keys still refer to. Only foreign keys with an
   * action such as ON DELETE CASCADE are considered.
   */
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
