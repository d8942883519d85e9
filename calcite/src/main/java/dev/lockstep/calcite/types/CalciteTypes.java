package dev.lockstep.calcite.types;

import dev.lockstep.calcite.bridge.Bridge;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.pipeline.inference.AffinityTypes;
import dev.lockstep.sql.pipeline.inference.ExpressionTypes;
import dev.lockstep.sql.pipeline.inference.Nullability;
import dev.lockstep.sql.pipeline.inference.ParameterTypes;
import dev.lockstep.sql.pipeline.inference.StatementTypes.ResultColumn;
import dev.lockstep.sql.pipeline.inference.UntypedException;
import dev.lockstep.sql.pipeline.inference.ValueType;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apache.calcite.config.CalciteConnectionConfigImpl;
import org.apache.calcite.config.CalciteConnectionProperty;
import org.apache.calcite.jdbc.CalciteSchema;
import org.apache.calcite.prepare.CalciteCatalogReader;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.runtime.CalciteContextException;
import org.apache.calcite.schema.Table;
import org.apache.calcite.schema.impl.AbstractSchema;
import org.apache.calcite.schema.impl.AbstractTable;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.validate.SqlConformanceEnum;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorUtil;

/**
 * Infers the types of queries with Calcite's validator, whose classes are loaded on first use. Not
 * thread-safe, and valid only until the schema changes.
 */
final class CalciteTypes implements ExpressionTypes {
  /**
   * The longest query to validate. Longer queries are mostly value lists and would take seconds.
   */
  private static final int TOKENS_MAX = 32_768;

  /** Queries up to this length cannot nest deeply and are validated on the caller's stack. */
  private static final int SHALLOW_TOKENS_MAX = 512;

  private static final SqlValidator.Config CONFIG =
      SqlValidator.Config.DEFAULT
          .withConformance(SqlConformanceEnum.BABEL)
          .withTypeCoercionEnabled(false)
          .withCallRewrite(false)
          .withLenientOperatorLookup(true);

  private static final CalciteConnectionConfigImpl CASE_INSENSITIVE = caseInsensitive();

  private final Catalog catalog;
  private final Map<String, List<ResultColumn>> views = new HashMap<>();
  private final Set<String> viewsInProgress = new HashSet<>();

  CalciteTypes(Catalog catalog) {
    this.catalog = catalog;
  }

  private static CalciteConnectionConfigImpl caseInsensitive() {
    Properties properties = new Properties();
    properties.setProperty(CalciteConnectionProperty.CASE_SENSITIVE.camelName(), "false");
    return new CalciteConnectionConfigImpl(properties);
  }

  /**
   * Infers the result columns of a query or of a CREATE VIEW statement, in SQLite's dialect.
   *
   * @param parameters collects the inferred parameter types
   * @param targets the columns in which the result is stored
   * @throws UntypedException if Calcite cannot infer the types
   */
  @Override
  public List<ResultColumn> columns(
      String query, ParameterTypes parameters, List<CatalogTable.Column> targets)
      throws UntypedException, SQLException {
    int tokens = SqlTokens.of(query).size();
    if (tokens > TOKENS_MAX) {
      throw new UntypedException("a text of " + tokens + " tokens");
    }
    Attempt attempt = new Attempt(query, parameters, targets);
    if (tokens > SHALLOW_TOKENS_MAX) {
      DeepStack.run(attempt);
    } else {
      attempt.run();
    }
    return attempt.columns();
  }

  /**
   * One run of Calcite's validator on a query. If validation fails, it is retried without
   * conditions such as WHERE, which may use names that only SQLite can resolve.
   */
  private final class Attempt implements Runnable {
    private final String text;
    private final ParameterTypes parameters;
    private final List<CatalogTable.Column> targets;
    private List<ResultColumn> columns;
    private SQLException fault;
    private Throwable reason;

    Attempt(String text, ParameterTypes parameters, List<CatalogTable.Column> targets) {
      this.text = text;
      this.parameters = parameters;
      this.targets = targets;
    }

    @Override
    public void run() {
      attempt(true);
      if (reason instanceof CalciteContextException) {
        attempt(false);
      }
    }

    private void attempt(boolean conditioned) {
      try {
        reason = null;
        columns = validated(text, parameters, targets, conditioned);
      } catch (SQLException e) {
        fault = e;
      } catch (UntypedException
          | StatementException
          | UntranslatableException
          | RuntimeException
          | AssertionError
          | StackOverflowError e) {
        reason = e;
      }
    }

    List<ResultColumn> columns() throws UntypedException, SQLException {
      if (fault != null) {
        throw fault;
      }
      if (reason != null) {
        throw new UntypedException(reason);
      }
      return columns;
    }
  }

  private List<ResultColumn> validated(
      String text,
      ParameterTypes parameters,
      List<CatalogTable.Column> targets,
      boolean conditioned)
      throws UntypedException, StatementException, UntranslatableException, SQLException {
    StatementTree statement = ParsedStatement.of(text, Dialect.SQLITE).tree();
    QueryTree query =
        statement instanceof Definition.CreateView view
            ? view.query()
            : ((StatementTree.Read) statement).query();
    new LimitParameters(parameters).query(query);
    TypedTree tree = new TypedTree(catalog, parameters, conditioned);
    SqlNode converted = tree.convert(new Bridge(text).query(query), targets);
    ValueRelTypes types = new ValueRelTypes();
    SqlValidator validator = validator(types, schema(tree.tables()));
    SqlNode valid = validator.validate(converted);
    RelDataType row = validator.getValidatedNodeType(valid);
    List<List<String>> origins = validator.getFieldOrigins(valid);
    List<ResultColumn> columns = new ArrayList<>(row.getFieldCount());
    for (RelDataTypeField field : row.getFieldList()) {
      columns.add(column(field.getType(), origins.get(field.getIndex()), tree));
    }
    return columns;
  }

  private static ResultColumn column(RelDataType type, List<String> origin, TypedTree tree) {
    boolean possible = type.isNullable() || tree.hasBareColumns();
    return new ResultColumn(
        ValueRelTypes.valueOf(type),
        possible ? Nullability.POSSIBLE : Nullability.NEVER,
        isRowid(origin, tree));
  }

  /**
   * Whether a result column is a table's rowid.
   *
   * @param origin the column's qualified name, or null for an expression
   */
  private static boolean isRowid(List<String> origin, TypedTree tree) {
    if (origin == null || origin.size() < 2) {
      return false;
    }
    CatalogTable table = tree.tables().get(origin.get(origin.size() - 2));
    CatalogTable.Column column = table == null ? null : table.column(origin.get(origin.size() - 1));
    return column != null && column.rowid();
  }

  private static SqlValidator validator(RelDataTypeFactory types, CalciteSchema schema) {
    CalciteCatalogReader reader =
        new CalciteCatalogReader(schema, List.of(), types, CASE_INSENSITIVE);
    return SqlValidatorUtil.newValidator(SqlStdOperatorTable.instance(), reader, types, CONFIG);
  }

  private CalciteSchema schema(Map<String, CatalogTable> tables) throws SQLException {
    Map<String, Table> byName = new HashMap<>();
    for (Map.Entry<String, CatalogTable> entry : tables.entrySet()) {
      byName.put(entry.getKey(), table(entry.getValue()));
    }
    AbstractSchema schema =
        new AbstractSchema() {
          @Override
          protected Map<String, Table> getTableMap() {
            return byName;
          }
        };
    return CalciteSchema.createRootSchema(false, false, "", schema);
  }

  private Table table(CatalogTable table) throws SQLException {
    List<ResultColumn> ofView = table.view() == null ? null : view(table);
    return new AbstractTable() {
      @Override
      public RelDataType getRowType(RelDataTypeFactory types) {
        RelDataTypeFactory.Builder row = types.builder();
        List<CatalogTable.Column> columns = table.columns();
        for (int i = 0; i < columns.size(); i++) {
          CatalogTable.Column column = columns.get(i);
          if (ofView != null) {
            ResultColumn found = ofView.get(i);
            boolean never = found.nullability() == Nullability.NEVER;
            row.add(column.name(), new ValueRelType(found.type(), !never));
          } else if (!column.hidden()) {
            row.add(column.name(), new ValueRelType(ValueType.of(column), !column.notNull()));
          }
        }
        return row.build();
      }
    };
  }

  /**
   * Returns a view's column types, inferred from its query because SQLite reports only affinities.
   */
  private List<ResultColumn> view(CatalogTable view) throws SQLException {
    String key = SqlNames.lower(view.name());
    List<ResultColumn> known = views.get(key);
    if (known == null) {
      known = readView(key, view);
      views.put(key, known);
    }
    return known;
  }

  private List<ResultColumn> readView(String key, CatalogTable view) throws SQLException {
    List<ResultColumn> byAffinity = new ArrayList<>();
    for (CatalogTable.Column column : view.columns()) {
      byAffinity.add(AffinityTypes.column(column.declaration()));
    }
    if (!viewsInProgress.add(key)) {
      return byAffinity;
    }
    try {
      List<ResultColumn> found = columns(view.view(), new ParameterTypes(), List.of());
      return found.size() == byAffinity.size() ? found : byAffinity;
    } catch (UntypedException e) {
      return byAffinity;
    } finally {
      viewsInProgress.remove(key);
    }
  }
}
