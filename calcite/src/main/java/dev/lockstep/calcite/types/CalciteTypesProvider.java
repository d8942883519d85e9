package dev.lockstep.calcite.types;

import dev.lockstep.sql.types.ExpressionTypes;
import dev.lockstep.sql.types.SqlCatalog;

/** Offers Calcite's validator, whose classes are loaded when it is first needed. */
public final class CalciteTypesProvider implements ExpressionTypes.Provider {
  @Override
  public ExpressionTypes of(SqlCatalog catalog) {
    return new CalciteTypes(catalog);
  }
}
