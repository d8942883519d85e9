package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.runtime.error.UntranslatableException;
import java.sql.SQLException;

/** Translates an expression over a table's columns into SQLite's dialect. */
public interface ExpressionTranslator {
  /** For a statement whose expressions have been translated already. */
  ExpressionTranslator NONE = (table, expression) -> expression;

  /** Takes and returns an expression in parentheses. */
  String translate(String table, String expression) throws UntranslatableException, SQLException;
}
