package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.lower.RewriteContext.Destination;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Makes a scalar subquery, as in {@code x = (SELECT …)}, fail if it returns more than one row.
 * SQLite would silently use the first row.
 */
public final class ScalarSubquery {
  private static final InvalidValueException SEVERAL_ROWS =
      new InvalidValueException(
          SqlState.CARDINALITY_VIOLATION.code(),
          "a subquery that is used as a value returned more than one row; use IN, an aggregate, or"
              + " ORDER BY with LIMIT 1");

  private ScalarSubquery() {}

  /** Returns whether the query cannot have several rows, so that it needs no check. */
  static boolean hasAtMostOneRow(RewriteContext context, QueryTree query, NameScope scope) {
    // A lookup by primary key also returns at most one row. Do not rely on that inside a view or
    // trigger, because its SQL is stored and the key may be dropped later.
    return hasOneRowByForm(query, scope)
        || (context.destination == Destination.STATEMENT
            && query.selects().size() == 1
            && selectsByPrimaryKey(query.selects().get(0), scope));
  }

  private static boolean hasOneRowByForm(QueryTree query, NameScope scope) {
    List<Expression> limits = query.limits();
    if (limits.size() == 1
        && limits.get(0).form() == Form.NUMBER
        && limits.get(0).name().equals("1")) {
      return true;
    }
    Select select = query.selects().get(0);
    return query.selects().size() == 1
        && ((select.groupBy().isEmpty() && Grouping.hasAggregate(select, scope))
            || select.from().stream()
                .allMatch(
                    join ->
                        !join.isRightOuter()
                            && join.source() instanceof QueryTree.Derived derived
                            && hasOneRowByForm(derived.query(), scope)));
  }

  private static boolean selectsByPrimaryKey(Select select, NameScope scope) {
    List<String> key =
        scope.onlySource() == null ? List.of() : scope.onlySource().relation().primaryKey();
    return select.where() != null
        && !key.isEmpty()
        && key.stream().allMatch(column -> fixes(select.where(), column, scope));
  }

  /**
   * Returns whether the condition is {@code column = value}, alone or as part of an AND, where the
   * value is the same for all rows.
   */
  private static boolean fixes(Expression condition, String column, NameScope scope) {
    Expression test = condition.ungrouped();
    List<Expression> sides = test.operands();
    if (test.form() == Form.PREDICATE && test.name().equals("AND")) {
      return sides.stream().anyMatch(side -> fixes(side, column, scope));
    }
    return test.form() == Form.COMPARISON
        && test.name().equals("=")
        && sides.stream().anyMatch(side -> scope.isColumn(side, scope.onlySource(), column))
        && sides.stream().anyMatch(side -> isSameForAllRows(side, scope))
        && sides.stream().noneMatch(side -> ignoresCase(side, scope));
  }

  /** Returns whether the value is a NOCASE column, which can equal both keys 'a' and 'A'. */
  private static boolean ignoresCase(Expression value, NameScope scope) {
    Relation.Column column =
        value.form() == Form.COLUMN ? scope.resolve(value.qualifier(), value.name()) : null;
    return column != null && column.type().ignoresCase();
  }

  private static boolean isSameForAllRows(Expression value, NameScope scope) {
    return switch (value.form()) {
      case PARAMETER, NUMBER, STRING, BLOB -> true;
      case COLUMN -> !scope.mayDefine(value);
      default -> false;
    };
  }

  /**
   * Wraps a scalar subquery in SQL that raises an error if the subquery returns more than one row.
   * The check reads at most two rows.
   */
  static void addCheck(RewriteContext context, QueryTree query, Relation result) {
    List<Output> outputs = query.selects().get(0).outputs();
    int width = result.complete() ? result.columns().size() : outputs.size();
    List<String> names = IntStream.range(0, width).mapToObj(i -> "c" + i).toList();

    String values =
        names.stream()
            .map(name -> RuntimeCheck.around(name, "count(*) > 1", SEVERAL_ROWS))
            .collect(Collectors.joining(", "));
    context.text.replace(
        query.span(),
        "WITH lockstep_scalar (%s) AS (%s) SELECT %s FROM (SELECT * FROM lockstep_scalar LIMIT 2)"
            .formatted(String.join(", ", names), context.text.current(query.span()), values));
  }
}
