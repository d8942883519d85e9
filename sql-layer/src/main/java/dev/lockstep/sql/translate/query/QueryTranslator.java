package dev.lockstep.sql.translate.query;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.error.UntranslatableException;
import java.sql.SQLException;

/**
 * Translates standard SQL queries and DML for SQLite. Loaded by {@link java.util.ServiceLoader}.
 */
public interface QueryTranslator {
  /**
   * Returns the statement in SQLite's dialect, or null if it is not standard SQL.
   *
   * @throws UntranslatableException if the statement is standard SQL but has no SQLite equivalent
   */
  String translate(String sql, SchemaReader schema) throws UntranslatableException, SQLException;
}
