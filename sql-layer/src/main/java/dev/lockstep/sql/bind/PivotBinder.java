package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Rows;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.Typed;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the columns of PIVOT and UNPIVOT, in the order and with the names that Calcite gives them.
 */
final class PivotBinder {
  private final QueryBinder queries;
  private final BoundJoin input;
  private final Scope scope;
  private final Set<String> used = new TreeSet<>(SqlNames.ORDER);

  PivotBinder(QueryBinder queries, BoundJoin input, Scope outer) {
    this.queries = queries;
    this.input = input;
    // Calcite renames the input, so lowering must not add its name to a column.
    this.scope = new Scope(outer);
    scope.add(new Source(null, input.source().relation()), List.of());
    scope.addQualified(input.source());
  }

  FromBinder.Rows pivot(QueryTree.Pivot pivot) throws StatementException, SQLException {
    List<Relation.Column> keys = columns(pivot.keys());
    List<Bound> aggregates = bind(pivot.aggregates());
    for (Bound aggregate : aggregates) {
      if (!aggregate.isAggregate()) {
        throw Refusal.of(SqlState.GROUPING_ERROR, "PIVOT needs aggregate functions before FOR");
      }
      aggregate.forEach(part ->
          Optional.of(part)
              .filter(each -> each.form() == Form.COLUMN)
              .ifPresent(each -> used.add(each.name())));
    }
    List<Relation.Column> columns = remaining();
    List<BoundJoin.PivotValue> values = new ArrayList<>();
    for (Output output : pivot.values()) {
      Bound value = bind(List.of(output)).get(0);
      List<? extends Typed> parts = Rows.valuesOf(value);
      for (int i = 0; i < Math.min(keys.size(), parts.size()); i++) {
        CommonTypes.checkComparison("=", List.of(keys.get(i), parts.get(i)));
      }
      String name = output.alias() == null ? spelling(value) : output.alias();
      values.add(new BoundJoin.PivotValue(value, output.alias() == null ? name : null));
      for (int i = 0; i < aggregates.size(); i++) {
        String suffix = pivot.aggregates().get(i).alias();
        columns.add(
            new Relation.Column(
                suffix == null ? name : name + "_" + suffix,
                aggregates.get(i).type().withoutOverflow()));
      }
    }
    return new FromBinder.Rows(
        new BoundJoin.Pivot(input, aggregates, keys, values), new Relation(columns, true));
  }

  FromBinder.Rows unpivot(QueryTree.Unpivot unpivot) throws StatementException, SQLException {
    List<List<? extends Typed>> labels = new ArrayList<>();
    List<List<Relation.Column>> measures = new ArrayList<>();
    List<Bound> keys = new ArrayList<>();
    for (QueryTree.UnpivotGroup group : unpivot.groups()) {
      measures.add(columns(group.columns()));
      if (group.key() != null) {
        keys.addAll(queries.values(List.of(group.key()), scope));
        labels.add(Rows.valuesOf(keys.get(keys.size() - 1)));
      }
    }
    List<Relation.Column> columns = remaining();
    for (int i = 0; i < unpivot.keys().size(); i++) {
      SqlType type = labels.size() < measures.size() ? SqlType.TEXT : CommonTypes.of(at(i, labels));
      columns.add(new Relation.Column(unpivot.keys().get(i), type));
    }
    List<List<Relation.Column>> merged = new ArrayList<>();
    for (int i = 0; i < unpivot.measures().size(); i++) {
      merged.add(at(i, measures));
      columns.add(new Relation.Column(unpivot.measures().get(i), CommonTypes.of(merged.get(i))));
    }
    return new FromBinder.Rows(
        new BoundJoin.Unpivot(input, keys, merged), new Relation(columns, true));
  }

  private static <T> List<T> at(int index, List<? extends List<? extends T>> rows) {
    List<T> values = new ArrayList<>();
    rows.stream().filter(row -> index < row.size()).forEach(row -> values.add(row.get(index)));
    return values;
  }

  private List<Bound> bind(List<Output> outputs) throws StatementException, SQLException {
    return queries.values(outputs.stream().map(Output::expression).toList(), scope);
  }

  private List<Relation.Column> columns(List<String> names) throws StatementException {
    List<Relation.Column> columns = new ArrayList<>();
    for (String name : names) {
      Relation.Column column = input.source().relation().column(name);
      if (column == null) {
        throw Refusal.of(SqlState.UNDEFINED_COLUMN, "no such column: " + name);
      }
      used.add(name);
      columns.add(column);
    }
    return columns;
  }

  private List<Relation.Column> remaining() {
    return input.source().relation().columns().stream()
        .filter(column -> !column.hidden() && !used.contains(column.name()))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static String spelling(Bound value) {
    return (value.form() == Form.ROW ? value.operands() : List.of(value))
        .stream().map(part -> part.place().in(value.source())).collect(Collectors.joining("_"));
  }
}
