package dev.lockstep.sql.types;

import dev.lockstep.sql.types.StatementTypes.ResultColumn;
import java.sql.SQLException;
import java.util.List;

/** Knows the types of expressions under one schema. For one thread at a time. */
public interface ExpressionTypes {
  /** Found by {@link java.util.ServiceLoader}. */
  interface Provider {
    ExpressionTypes of(SqlCatalog catalog);
  }

  /**
   * The columns of a query.
   *
   * @param parameters is told what the query's parameters meet
   * @param targets the columns that its values are stored in, if any
   * @throws UntypedException if it does not understand the query
   */
  List<ResultColumn> columns(
      String query, ParameterTypes parameters, List<CatalogTable.Column> targets)
      throws UntypedException, SQLException;
}
