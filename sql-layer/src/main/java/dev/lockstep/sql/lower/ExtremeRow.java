package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.DecimalOrder;
import dev.lockstep.sql.lower.value.StoredColumn;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;

/**
 * The rule for a lone {@code min} or {@code max} of a wide decimal column. SQLite's own shortcut
 * does not apply to the lowered aggregate, so the table is cut down to the one row that matters.
 */
record ExtremeRow(Context context, BoundQuery query) {
  /** Edits a query whose clauses are lowered, if the rule applies. */
  void apply(EditedText text) {
    List<Bound> calls =
        context.allows(RewriteRule.EXTREME_ROW) ? callsOf(query, context) : List.of();
    if (calls.size() != 1) {
      return;
    }
    Bound call = calls.get(0);
    BoundJoin join = query.first().from().joins().get(0);
    Bound column = call.operand(0).ungrouped();
    if (!column.type().isWide()
        || !Conditions.isColumnOf(join.source(), column)
        || Conditions.tableOf(join, context) == null
        || !StoredColumn.isIndexedIn(column, context)
        || !context.applies(RewriteRule.EXTREME_ROW)) {
      return;
    }
    String table = Words.name(join.tree().name());
    String name = table + "." + Words.name(column.name());
    List<String> keys = DecimalOrder.keysOfColumn(name);
    String direction = call.isCallOf("max") ? " DESC" : "";
    Bound where = query.first().where();
    Span from = join.tree().span();
    text.replace(
        where == null ? from : from.through(where.place()),
        // The bound leaves out NULL.
        "(SELECT %s FROM %s WHERE %s%s >= -9e999 ORDER BY %s LIMIT 1) AS %s"
            .formatted(
                name,
                text.current(from),
                where == null ? "" : "(" + text.current(where.place()) + ") AND ",
                keys.get(0),
                String.join(direction + ", ", keys) + direction,
                table));
  }

  /**
   * Returns the aggregates of a query that reads one table, has no groups, and computes its results
   * from nothing but {@code min} and {@code max} of columns. Otherwise returns none.
   */
  static List<Bound> callsOf(BoundQuery query, Context context) {
    BoundSelect select = query.first();
    if (query.isCompound()
        || !query.orderBy().isEmpty()
        || context.hasAnalyticalForm()
        || !select.hasAggregate()
        || select.from().joins().size() != 1
        || select.from().sets() != null
        || select.clauses().size() > (select.where() == null ? 0 : 1)) {
      return List.of();
    }
    List<Bound> parts = new ArrayList<>();
    select.results().values().forEach(value -> value.forEach(parts::add));
    List<Bound> calls = parts.stream().filter(part -> part.meaning().isAggregate()).toList();
    boolean readsMore =
        parts.stream().filter(part -> part.form() == Form.COLUMN || part.isSubquery()).count()
            > calls.size();
    return !readsMore && calls.stream().allMatch(ExtremeRow::isExtremeOfColumn) ? calls : List.of();
  }

  private static boolean isExtremeOfColumn(Bound call) {
    return (call.isCallOf("min") || call.isCallOf("max"))
        && call.clauses().isEmpty()
        && call.operand(0).is(Form.COLUMN);
  }
}
