package dev.lockstep.calcite.standard;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.lower.analytical.QueryTranslator;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.ParsedStatement;
import java.sql.SQLException;

/** Translates standard SQL to SQLite's dialect, with rules that rewrite Apache Calcite's tree. */
public final class CalciteTranslator implements QueryTranslator {
  @Override
  public String translate(ParsedStatement statement, Scope scope, Catalog schema)
      throws UntranslatableException, SQLException {
    return new StatementTranslation(statement, scope, schema).translate();
  }
}
