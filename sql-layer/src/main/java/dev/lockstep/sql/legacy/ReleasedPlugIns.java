package dev.lockstep.sql.legacy;

import dev.lockstep.sql.catalog.CollationView;
import dev.lockstep.sql.syntax.text.Words;

/**
 * Hides the view of the default collation from the plug-ins for Flyway and Liquibase up to 0.4.0.
 * They would take it for a user's view, find a new database not empty, and drop it when they clean.
 */
public final class ReleasedPlugIns {
  private static final String VIEW = Words.string(CollationView.PREFIX + CollationView.DEFAULT);

  /** A part of the query with which they list what to drop. */
  private static final String OBJECTS = "FROM pragma_table_list AS listed\nWHERE ";

  private ReleasedPlugIns() {}

  /** Whether a query is the one with which they list what to drop. */
  public static boolean asksWhatToDrop(String sql) {
    return sql.contains(OBJECTS) && sql.contains("'DROP '") && !sql.contains(VIEW);
  }

  /** Returns that query without the view. */
  public static String withoutDefaultCollation(String query) {
    return query.replace(OBJECTS, OBJECTS + "name <> " + VIEW + " AND ");
  }
}
