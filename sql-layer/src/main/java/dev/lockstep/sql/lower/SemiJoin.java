package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.lower.Conditions.Equality;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An EXISTS over one table, which only equalities link to the outer row. Such a test is the same as
 * {@code outer IN (SELECT inner …)}, whose set SQLite builds once.
 *
 * @param links each compares a column of the table with a value of the outer row
 * @param filters the other conditions, which read no outer column
 */
record SemiJoin(
    BoundQuery query, BoundJoin join, String table, List<Link> links, Conditions filters) {
  /** An equality with the SQL of its sides. */
  record Link(Equality equality, String inner, String outer) {}

  /** Returns null if the node is no such EXISTS. */
  static @Nullable SemiJoin of(Bound node, Context context, ExpressionLowering expressions)
      throws StatementException {
    if (node.form() != Form.EXISTS
        || context.hasAnalyticalForm()
        || !(node.meaning() instanceof Subquery exists)
        || !onlyFilters(exists.query())) {
      return null;
    }
    BoundSelect select = exists.query().first();
    BoundJoin join = select.from().joins().get(0);
    String table = Conditions.tableOf(join, context);
    if (table == null) {
      return null;
    }
    List<Link> links = new ArrayList<>();
    List<Bound> filters = new ArrayList<>();
    for (Bound condition : Conditions.of(select.where()).all()) {
      if (Conditions.readsOnly(join.source(), condition)) {
        filters.add(condition);
        continue;
      }
      Link link = linkOf(condition, join.source(), expressions);
      if (link == null) {
        return null;
      }
      links.add(link);
    }
    return links.isEmpty()
        ? null
        : new SemiJoin(exists.query(), join, table, links, new Conditions(filters));
  }

  /** Whether a query has just one source and WHERE, and results that can be left out. */
  private static boolean onlyFilters(BoundQuery query) {
    BoundSelect select = query.first();
    return !query.isCompound()
        && query.with().isEmpty()
        && query.orderBy().isEmpty()
        && query.limits().isEmpty()
        && select.from().joins().size() == 1
        && select.from().sets() == null
        && select.where() != null
        && select.clauses().size() == 1
        && select.results().values().stream()
            .allMatch(
                value -> value.literal() != null || value.is(Form.NULL) || value.is(Form.COLUMN));
  }

  private static @Nullable Link linkOf(
      Bound condition, Source source, ExpressionLowering expressions) throws StatementException {
    Bound test = condition.ungrouped();
    List<Equality> found = Conditions.of(condition).equalitiesOf(source);
    if (found.isEmpty()
        || !test.name().equals("=")
        || !Conditions.isRepeatable(test)
        || test.contains(SemiJoin::mayCompareOtherwiseInSet)) {
      return null;
    }
    Equality equality = found.get(0);
    List<String> sides = expressions.sidesOf(test);
    int inner = test.operand(0).equals(equality.column()) ? 0 : 1;
    return sides.get(inner).equals(expressions.lower(equality.column()).sql())
        ? new Link(equality, sides.get(inner), sides.get(1 - inner))
        : null;
  }

  /** With IN, the sides may change places, and the left one chooses the collation. */
  private static boolean mayCompareOtherwiseInSet(Bound part) {
    return part.form() == Form.COLLATE
        || part.type().ignoresCase()
        || part.is(Kind.REAL)
        || (part.form() == Form.COLUMN && part.is(Kind.DYNAMIC))
        || part.meaning().isAggregate();
  }

  /** Returns the query for the inner sides of some links, in the rows that pass some filters. */
  String select(List<Link> selected, List<Bound> passed, ExpressionLowering expressions)
      throws StatementException {
    boolean isHidden = join.origin() instanceof BoundJoin.Table named && named.isHidden();
    return "SELECT %s FROM %s%s%s"
        .formatted(
            selected.stream().map(Link::inner).collect(Collectors.joining(", ")),
            isHidden ? "main." : "",
            join.tree().span().in(query.source()),
            passed.isEmpty() ? "" : " WHERE " + expressions.allOf(passed));
  }
}
