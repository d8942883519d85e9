package dev.lockstep.sql.bind.describe;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundChange;
import dev.lockstep.sql.bind.tree.BoundStatement;
import dev.lockstep.sql.bind.tree.Lineage;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.pipeline.inference.Nullability;
import dev.lockstep.sql.pipeline.inference.ParameterTypes;
import dev.lockstep.sql.pipeline.inference.StatementTypes;
import dev.lockstep.sql.pipeline.inference.StatementTypes.Parameter;
import dev.lockstep.sql.pipeline.inference.StatementTypes.ResultColumn;
import dev.lockstep.sql.pipeline.inference.ValueType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import dev.lockstep.sql.syntax.PostgresLabels;
import dev.lockstep.sql.syntax.StatementTree;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Describes the statements of the standard mode. */
public final class Descriptions {
  private Descriptions() {}

  /**
   * Describes a query or a change of rows, given the conversions that its lowering has asked for.
   */
  public static StatementTypes of(BoundStatement statement, List<ParameterCoercion> coercions)
      throws SQLException {
    DescribedTypes types = new DescribedTypes();
    PostgresTypes exact = new PostgresTypes(statement.site().catalog(), statement.source(), types);
    List<String> labels = labelsOf(statement);
    Nulls nulls = new Nulls();
    List<ResultColumn> columns = new ArrayList<>();
    if (statement.result().complete()) {
      for (Relation.Column column : statement.result().columns()) {
        columns.add(
            new ResultColumn(
                exact.ofResult(column),
                nulls.mayBeIn(column) ? Nullability.POSSIBLE : Nullability.NEVER,
                isRowid(column.lineage()),
                labels.get(columns.size())));
      }
    }
    ParameterTypes parameters = new ParameterTypes();
    new ParameterContexts(types, parameters).visit(statement);
    return new StatementTypes(columns, converted(parameters, coercions));
  }

  /** Returns the type that a value would have as a result under PostgreSQL's dialect. */
  public static ValueType typeOf(Bound value, Catalog catalog) throws SQLException {
    Relation.Column result =
        new Relation.Column("", value.type()).withLineage(Lineage.of(List.of(value)));
    // Without the statement's text, no type is named serial.
    return new PostgresTypes(catalog, "", new DescribedTypes()).ofFixed(result);
  }

  private static List<String> labelsOf(BoundStatement statement) {
    List<String> labels = new ArrayList<>();
    List<Results.Item> items =
        statement instanceof BoundChange change
            ? change.returning().items()
            : statement instanceof BoundStatement.Read read
                ? read.query().selects().get(0).results().items()
                : List.of();
    for (Results.Item item : items) {
      for (int i = 0; i < item.values().size(); i++) {
        labels.add(
            item.label().isEmpty()
                ? statement.result().columns().get(labels.size()).name()
                : PostgresLabels.of(item.tree()));
      }
    }
    return labels;
  }

  /** Describes a query that only takes a sequence's next value, under PostgreSQL's dialect. */
  public static StatementTypes ofNextValue(StatementTree.Read read) {
    String label = PostgresLabels.of(read.query().selects().get(0).outputs().get(0));
    return new StatementTypes(
        List.of(new ResultColumn(ValueType.BIGINT, Nullability.NEVER, false, label)), List.of());
  }

  /** Describes the call of a routine. */
  public static StatementTypes ofCall(List<ColumnType> results, List<ParameterCoercion> coercions) {
    return new StatementTypes(
        results.stream()
            .map(type -> DescribedTypes.spelled(type, ValueType.ANY))
            .map(type -> new ResultColumn(type, Nullability.UNKNOWN, false))
            .toList(),
        converted(new ParameterTypes(), coercions));
  }

  /** Whether a result names the rowid of a table in its own FROM clause. */
  private static boolean isRowid(Lineage result) {
    CatalogTable.Column stored =
        result.values().size() == 1
                && result.values().get(0).ungrouped().meaning() instanceof Reference name
            ? name.column().lineage().stored()
            : null;
    return stored != null && stored.rowid();
  }

  /** A parameter that is converted has the type of its conversion. */
  private static List<Parameter> converted(
      ParameterTypes found, List<ParameterCoercion> coercions) {
    int count = found.greatestNumber();
    for (ParameterCoercion coercion : coercions) {
      count = Math.max(count, coercion.number());
    }
    List<Parameter> parameters = found.list(count);
    for (ParameterCoercion coercion : coercions) {
      Parameter inContext = parameters.get(coercion.number() - 1);
      parameters.set(
          coercion.number() - 1,
          new Parameter(convertedType(coercion, inContext.type()), inContext.nullability()));
    }
    return parameters;
  }

  private static ValueType convertedType(ParameterCoercion coercion, ValueType inContext) {
    return switch (coercion.use()) {
      case ASSIGN, CAST, CAST_FOR_DATE, ADD, LIMIT, OFFSET ->
          DescribedTypes.spelled(coercion.type(), inContext);
      case COMPARE, CONCAT ->
          DescribedTypes.spelled(DescribedTypes.unlimited(coercion.type()), inContext);
      // Any number will do.
      case COMPUTE -> inContext.family().isNumber() ? inContext : ValueType.NUMERIC;
    };
  }
}
