package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.lower.value.Comparisons;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.EqualityKeys;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.QueryTree.Connector;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/**
 * The rows of a UNION, INTERSECT or EXCEPT, which SQLite can sort and merge only by their values.
 * To use keys instead, the rows are wrapped in a SELECT.
 */
record CompoundRows(BoundQuery query, Context context) {
  /** Converts the results of all SELECTs to their common types. */
  void unify(List<SelectLowering> selects, Comparisons comparisons) throws StatementException {
    int width = query.result().columns().size();
    List<ResultList> known = new ArrayList<>();
    for (int i = 0; i < selects.size(); i++) {
      Relation own = query.selects().get(i).results().relation();
      if (own.complete() && own.columns().size() == width) {
        known.add(selects.get(i).results());
      }
    }
    for (int column = 0; column < width; column++) {
      List<Operand> alternatives = new ArrayList<>();
      for (ResultList row : known) {
        Operand value = row.values().get(column);
        // Without a node, a value that would have to be converted is refused.
        alternatives.add(row.isOfStar(column) ? value.at(null, value.sql()) : value);
      }
      List<Operand> converted = comparisons.unify(alternatives);
      for (int i = 0; i < known.size(); i++) {
        if (!known.get(i).isOfStar(column)) {
          known.get(i).values().set(column, converted.get(i));
        }
      }
    }
  }

  boolean isWrapped() throws StatementException {
    List<Relation.Column> columns = query.result().columns();
    return query.isCompound()
        && (columns.stream().anyMatch(column -> column.is(SqlType.Kind.CUSTOM)) || sortsByKey())
        && (!query.orderBy().isEmpty() || isUnionWithKeys())
        && query.result().complete()
        && (hasDistinctNames() || sortsByKey())
        && query.orderBy().stream().allMatch(key -> key.result() >= 0)
        && !isRecursive();
  }

  private boolean hasDistinctNames() {
    List<Relation.Column> columns = query.result().columns();
    return columns.stream().map(column -> SqlNames.lower(column.name())).distinct().count()
        == columns.size();
  }

  private boolean sortsByKey() throws StatementException {
    for (BoundQuery.SortKey key : query.orderBy()) {
      Operand value = key.result() < 0 ? null : values().get(key.result());
      if (value != null
          && (context.sortKey(value) != null || context.longDecimals().ofStored(value).isLong())) {
        return true;
      }
    }
    return false;
  }

  /** Whether SQLite's comparison of the values decides which rows are equal. */
  boolean mergesByValue() throws StatementException {
    return query.tree().connectors().stream()
            .anyMatch(each -> each != Connector.UNION_ALL && each != Connector.NEXT_ROW)
        && !(isWrapped() && isUnionWithKeys());
  }

  /** Whether VALUES are followed by ORDER BY or LIMIT, which SQLite allows only after a SELECT. */
  boolean isSortedValues() {
    return query.selects().get(query.selects().size() - 1).tree().isValues()
        && !(query.orderBy().isEmpty() && query.limits().isEmpty());
  }

  void wrap(EditedText text) throws StatementException {
    List<Select> selects = query.tree().selects();
    Span rows = selects.get(0).span().through(selects.get(selects.size() - 1).span());
    text.replace(
        rows,
        (isWrapped() && !hasDistinctNames()
                ? renamed(text.current(rows))
                : "SELECT * FROM (" + text.current(rows) + ")")
            + (isWrapped() && isUnionWithKeys() ? SelectLowering.groupByAll(values()) : ""));
  }

  /** An empty first SELECT gives the columns distinct names. */
  private String renamed(String rows) {
    StringJoiner labelled = new StringJoiner(", ");
    StringJoiner named = new StringJoiner(", ");
    List<Operand> values = values();
    for (int i = 0; i < values.size(); i++) {
      labelled.add(
          values.get(i).sql() + " AS " + Words.name(query.result().columns().get(i).name()));
      named.add("NULL AS " + values.get(i).sql());
    }
    return "SELECT %s FROM (SELECT %s WHERE 0 UNION ALL SELECT * FROM (%s))"
        .formatted(labelled, named, rows);
  }

  private boolean isUnionWithKeys() {
    return query.tree().connectors().stream().allMatch(Connector.UNION::equals)
        && values().stream().anyMatch(value -> EqualityKeys.of(value) != null);
  }

  /** Returns the columns as the wrapping SELECT names them. */
  List<Operand> values() {
    List<Relation.Column> columns = query.result().columns();
    boolean keepsNames = hasDistinctNames();
    return IntStream.range(0, columns.size())
        .mapToObj(i ->
            Operand.of(
                keepsNames ? Words.name(columns.get(i).name()) : "lockstep_column_" + i,
                columns.get(i)))
        .toList();
  }

  private boolean isRecursive() {
    return query.selects().stream()
        .flatMap(select -> select.from().joins().stream())
        .anyMatch(join -> join.origin() instanceof BoundJoin.Common table && table.isRecursive());
  }
}
