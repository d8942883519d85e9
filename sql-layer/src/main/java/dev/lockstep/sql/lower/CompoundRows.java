package dev.lockstep.sql.lower;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Connector;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.util.List;

/**
 * The rows of a UNION, INTERSECT or EXCEPT, which SQLite can sort and merge only by their values.
 * To use keys instead, the rows are wrapped in a SELECT.
 */
record CompoundRows(QueryTree query, Relation result, NameScope scope) {
  boolean isWrapped() {
    return !query.connectors().isEmpty()
        && result.columns().stream().anyMatch(column -> column.type().is(OperandType.Kind.CUSTOM))
        && (!query.orderBy().isEmpty() || isUnionWithKeys())
        && result.complete()
        && result.columns().stream().map(column -> SqlNames.lower(column.name())).distinct().count()
            == result.columns().size()
        && query.orderBy().stream().allMatch(key -> namesResult(key.operand(0)))
        && !mayBeRecursive();
  }

  /** Whether SQLite's comparison of the values decides which rows are equal. */
  boolean mergesByValue() {
    return query.connectors().stream()
            .anyMatch(each -> each != Connector.UNION_ALL && each != Connector.NEXT_ROW)
        && !(isWrapped() && isUnionWithKeys());
  }

  void wrap(RewriteContext context) {
    Span rows =
        query
            .selects()
            .get(0)
            .span()
            .through(query.selects().get(query.selects().size() - 1).span());
    context.text.replace(
        rows,
        "SELECT * FROM ("
            + context.text.current(rows)
            + ")"
            + (isUnionWithKeys() ? Duplicates.groupByAll(values()) : ""));
  }

  private boolean isUnionWithKeys() {
    return query.connectors().stream().allMatch(Connector.UNION::equals)
        && values().stream().anyMatch(value -> EqualityKeys.of(value) != null);
  }

  private List<Operand> values() {
    return result.columns().stream()
        .map(column -> column.operand(Words.name(column.name())))
        .toList();
  }

  private boolean namesResult(Expression key) {
    return key.form() == Form.NUMBER
        || (key.form() == Form.COLUMN
            && key.qualifier() == null
            && result.column(key.name()) != null);
  }

  private boolean mayBeRecursive() {
    return query.selects().stream()
        .skip(1)
        .flatMap(select -> select.from().stream())
        .anyMatch(
            join ->
                join.source() instanceof QueryTree.Named named
                    && scope.commonTable(named.name()) != null);
  }
}
