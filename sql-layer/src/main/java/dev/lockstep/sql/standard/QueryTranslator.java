package dev.lockstep.sql.standard;

import java.sql.SQLException;

/** Translates queries and changes in standard SQL. Found by {@link java.util.ServiceLoader}. */
public interface QueryTranslator {
  /**
   * The statement in SQLite's dialect; null if it is no standard SQL.
   *
   * @throws UntranslatableException if it is, and SQLite cannot do it
   */
  String translate(String sql, SchemaReader schema) throws UntranslatableException, SQLException;
}
