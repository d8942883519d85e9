package dev.lockstep.sql.pipeline.inference;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.pipeline.inference.StatementTypes.ResultColumn;
import java.sql.SQLException;
import java.util.List;

/** Infers the types of expressions for one schema. Not thread-safe. */
public interface ExpressionTypes {
  /** A factory for {@link ExpressionTypes}, loaded by {@link java.util.ServiceLoader}. */
  interface Provider {
    ExpressionTypes of(Catalog catalog);
  }

  /**
   * Infers the result columns of a query.
   *
   * @param parameters collects the inferred parameter types
   * @param targets the columns in which the result is stored, if any
   * @throws UntypedException if the types cannot be inferred
   */
  List<ResultColumn> columns(
      String query, ParameterTypes parameters, List<CatalogTable.Column> targets)
      throws UntypedException, SQLException;
}
