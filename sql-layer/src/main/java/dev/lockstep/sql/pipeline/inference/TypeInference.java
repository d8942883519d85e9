package dev.lockstep.sql.pipeline.inference;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.pipeline.inference.StatementTypes.ResultColumn;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Infers the types of a statement's columns and parameters with Calcite, falling back to SQLite's
 * affinities. Never fails because of the SQL itself. Valid for one schema version; not thread-safe.
 */
public final class TypeInference {
  private static final Logger LOG = LoggerFactory.getLogger(TypeInference.class);

  /** The provider of Calcite's type inference, or null if Calcite is not installed. */
  private static final ExpressionTypes.Provider PROVIDER =
      ServiceLoader.load(ExpressionTypes.Provider.class, TypeInference.class.getClassLoader())
          .findFirst()
          .orElse(null);

  /**
   * Supplies a scratch copy of the database's schema. Type inference creates a view there to learn
   * a query's column types from SQLite.
   */
  @FunctionalInterface
  public interface SchemaSource {
    /** Returns a connection to the schema copy, which the caller must not close. */
    Connection copy() throws SQLException;
  }

  private final Catalog catalog;
  private final SchemaSource schema;

  /** Calcite's type inference, created on first use. */
  private ExpressionTypes calcite;

  public TypeInference(Catalog catalog, SchemaSource schema) {
    this.catalog = catalog;
    this.schema = schema;
  }

  /**
   * Infers the column and parameter types of a statement that SQLite has compiled.
   *
   * @param columnCount the number of result columns reported by SQLite
   * @param parameterCount the greatest parameter number
   * @throws SQLException on a failure of this node, as opposed to an error in the statement
   */
  public StatementTypes of(String sql, int columnCount, int parameterCount) throws SQLException {
    ParameterTypes parameters = new ParameterTypes();
    TypedQueries queries = TypedQueries.of(sql, catalog);
    for (Map.Entry<Integer, CatalogTable.Column> entry : queries.stored().entrySet()) {
      parameters.stored(entry.getKey(), entry.getValue());
    }
    if (parameterCount > 0) {
      for (TypedQueries.Source source : queries.sources()) {
        byCalcite(source.query(), parameters, source.targets());
      }
    }
    List<ResultColumn> columns =
        columnCount == 0 ? List.of() : columns(queries.columns(), parameters, columnCount);
    return new StatementTypes(columns, parameters.list(parameterCount));
  }

  private List<ResultColumn> columns(String query, ParameterTypes parameters, int count)
      throws SQLException {
    List<ResultColumn> columns = null;
    if (query != null) {
      columns = byCalcite(query, parameters, List.of());
      if (columns == null || columns.size() != count) {
        columns = AffinityTypes.columns(schema.copy(), query);
      }
    }
    return columns == null || columns.size() != count
        ? Collections.nCopies(count, ResultColumn.UNKNOWN)
        : columns;
  }

  /**
   * Returns the columns inferred by Calcite, or null if Calcite is missing or cannot infer them.
   */
  private List<ResultColumn> byCalcite(
      String query, ParameterTypes parameters, List<CatalogTable.Column> targets)
      throws SQLException {
    if (PROVIDER == null) {
      return null;
    }
    if (calcite == null) {
      calcite = PROVIDER.of(catalog);
    }
    try {
      return calcite.columns(query, parameters, targets);
    } catch (UntypedException e) {
      LOG.debug("types of a query by affinity: {}", e.getMessage());
      return null;
    }
  }
}
