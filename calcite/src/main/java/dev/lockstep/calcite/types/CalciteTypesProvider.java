package dev.lockstep.calcite.types;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.inference.ExpressionTypes;

/** Provides type inference based on Calcite's validator, whose classes are loaded on first use. */
public final class CalciteTypesProvider implements ExpressionTypes.Provider {
  @Override
  public ExpressionTypes of(Catalog catalog) {
    return new CalciteTypes(catalog);
  }
}
