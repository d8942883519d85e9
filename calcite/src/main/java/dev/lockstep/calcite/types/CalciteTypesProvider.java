package dev.lockstep.calcite.types;

import dev.lockstep.sql.catalog.SqlCatalog;
import dev.lockstep.sql.types.ExpressionTypes;

/** Provides type inference based on Calcite's validator, whose classes are loaded on first use. */
public final class CalciteTypesProvider implements ExpressionTypes.Provider {
  @Override
  public ExpressionTypes of(SqlCatalog catalog) {
    return new CalciteTypes(catalog);
  }
}
