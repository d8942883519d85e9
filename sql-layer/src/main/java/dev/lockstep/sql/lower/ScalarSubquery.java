package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.lower.value.RuntimeCheck;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.type.Site;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes a subquery that is used as a value fail at a second row. SQLite would take the first. */
final class ScalarSubquery {
  private static final InvalidValueException SEVERAL_ROWS =
      new InvalidValueException(
          SqlState.CARDINALITY_VIOLATION.code(),
          "a subquery that is used as a value returned more than one row; use IN, an aggregate, or"
              + " ORDER BY with LIMIT 1");

  private ScalarSubquery() {}

  /** Adds a check, which reads at most two rows, unless the query cannot have several. */
  static String checked(BoundQuery query, String sql, Site site) {
    // A view or trigger must not rely on a key, which may be dropped later.
    if (hasOneRowByForm(query)
        || (site.destination() == Site.Destination.STATEMENT
            && !query.isCompound()
            && selectsByPrimaryKey(query.first()))) {
      return sql;
    }
    Relation result = query.result();
    int width =
        result.complete() ? result.columns().size() : query.first().results().items().size();
    List<String> names = IntStream.range(0, width).mapToObj(i -> "c" + i).toList();
    String values =
        names.stream()
            .map(name -> RuntimeCheck.around(name, "count(*) > 1", SEVERAL_ROWS))
            .collect(Collectors.joining(", "));
    return "WITH lockstep_scalar (%s) AS (%s) SELECT %s FROM (SELECT * FROM lockstep_scalar LIMIT 2)"
        .formatted(String.join(", ", names), sql, values);
  }

  private static boolean hasOneRowByForm(BoundQuery query) {
    QueryTree.Limit limit = query.tree().limit();
    if (limit.count() != null
        && limit.offset() == null
        && !limit.withTies()
        && limit.count().form() == Form.NUMBER
        && limit.count().name().equals("1")) {
      return true;
    }
    BoundSelect select = query.first();
    return !query.isCompound()
        && select.from().sets() == null
        && ((select.groupBy().isEmpty() && select.hasAggregate())
            || select.from().joins().stream()
                .allMatch(join ->
                    !join.tree().isRightOuter()
                        && join.origin() instanceof BoundJoin.Derived derived
                        && hasOneRowByForm(derived.query())));
  }

  private static boolean selectsByPrimaryKey(BoundSelect select) {
    Bound where = select.where();
    if (where == null
        || select.from().joins().size() != 1
        || select.from().sets() != null
        || select.tree().hasGroupingSets()) {
      return false;
    }
    return select.from().joins().get(0).source().hasKeyFixedBy(where);
  }
}
