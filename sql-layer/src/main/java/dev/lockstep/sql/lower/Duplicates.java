package dev.lockstep.sql.lower;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** Makes GROUP BY and DISTINCT of one rewritten SELECT compare {@link EqualityKeys}. */
final class Duplicates {
  private final RewriteContext context;
  private final Select select;
  private final NameScope scope;

  /** The results. The columns of a {@code *} all have its span. */
  private final List<Operand> values = new ArrayList<>();

  Duplicates(RewriteContext context, Select select, NameScope scope, Relation result) {
    this.context = context;
    this.select = select;
    this.scope = scope;
    for (Output output : select.outputs()) {
      Expression node = output.expression();
      if (node.form() != Form.STAR) {
        values.add(context.keep(node, result.type(values.size())));
        continue;
      }
      for (Expression column : scope.expand(node)) {
        String table = column.qualifier() == null ? "" : Words.name(column.qualifier()) + ".";
        values.add(
            new Operand(column, table + Words.name(column.name()), result.type(values.size())));
      }
    }
  }

  /** Rewrites a key of GROUP BY that is the position of a result. */
  void groupByPosition(Operand key, long position) {
    Operand value =
        position < 1 || position > values.size() ? null : values.get((int) position - 1);
    if (value != null && value.isRepeatable()) {
      EqualityKeys.put(context, key.with(value.sql(), value.type()));
    } else if (value != null) {
      context.put(EqualityKeys.guarded(value));
    }
  }

  /** Whether this is a SELECT DISTINCT that SQLite could get wrong. */
  boolean needsKeys() {
    return select.distinct()
        && values.stream()
            .anyMatch(value -> EqualityKeys.of(value) != null && !followsPrimaryKey(value.node()));
  }

  private boolean followsPrimaryKey(Expression node) {
    NameScope.Entry source =
        node.form() == Form.COLUMN ? scope.sourceOf(node.qualifier(), node.name()) : null;
    List<String> key = source == null ? List.of() : source.relation().primaryKey();
    return !key.isEmpty()
        && key.stream()
            .allMatch(
                name ->
                    values.stream().anyMatch(value -> scope.isColumn(value.node(), source, name)));
  }

  boolean canGroup() {
    return select.groupBy().isEmpty()
        && select.having() == null
        && select.windows().isEmpty()
        && !Grouping.hasAggregate(select, scope)
        && values.stream().allMatch(value -> EqualityKeys.of(value) == null || value.isRepeatable())
        && values.stream()
            .noneMatch(
                value ->
                    value
                        .node()
                        .contains(part -> part.form() == Form.WINDOW || part.isVolatileCall()));
  }

  /** Replaces DISTINCT with GROUP BY. No part of the SELECT can be edited afterwards. */
  void group() {
    Span rest = select.outputs().get(0).span().through(select.span());
    context.text.replace(
        select.span(), "SELECT " + context.text.current(rest) + groupByAll(values));
  }

  static String groupByAll(List<Operand> results) {
    StringJoiner keys = new StringJoiner(", ", " GROUP BY ", "");
    for (int i = 0; i < results.size(); i++) {
      Operand key = EqualityKeys.of(results.get(i));
      keys.add(key == null ? Integer.toString(i + 1) : key.sql());
    }
    return keys.toString();
  }

  /** Makes the results {@linkplain EqualityKeys#guarded guarded}. */
  void guard() {
    for (Output output : select.outputs()) {
      Expression node = output.expression();
      List<Operand> own =
          values.stream().filter(value -> value.node().span().equals(node.span())).toList();
      if (own.stream().anyMatch(EqualityKeys::isCitext)) {
        StringJoiner list = new StringJoiner(", ");
        for (Operand value : own) {
          String alias = node.form() == Form.STAR ? " AS " + Words.name(value.node().name()) : "";
          list.add(EqualityKeys.guarded(value).sql() + alias);
        }
        context.text.replace(node.span(), list.toString());
      }
    }
  }
}
