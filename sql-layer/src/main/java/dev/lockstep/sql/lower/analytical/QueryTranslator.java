package dev.lockstep.sql.lower.analytical;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.ParsedStatement;
import java.sql.SQLException;

/**
 * Translates standard SQL queries and DML for SQLite. Loaded by {@link java.util.ServiceLoader}.
 */
public interface QueryTranslator {
  /** What is translated. {@link AnalyticalForms} always are. */
  enum Scope {
    /** Nothing else, because the standard mode has its own rules for functions and casts. */
    ANALYTICAL_FORMS,
    /** All queries and expressions before ON CONFLICT and RETURNING. */
    BODY,
    /** All queries and expressions in ON CONFLICT and RETURNING. */
    TAIL,
    EVERYTHING
  }

  /**
   * Returns the statement's text with its translated parts.
   *
   * @throws UntranslatableException if a part has no equivalent in SQLite
   */
  String translate(ParsedStatement statement, Scope scope, Catalog schema)
      throws UntranslatableException, SQLException;
}
