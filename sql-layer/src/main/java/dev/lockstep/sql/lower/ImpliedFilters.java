package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.runtime.error.StatementException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * The rule for an OR over several tables: {@code (a.x = 1 AND b.y = 2) OR (a.x = 3 AND b.y = 4)}.
 * SQLite tests it only after it has joined them. The implied {@code a.x = 1 OR a.x = 3} filters
 * each table before that.
 */
record ImpliedFilters(Context context, ExpressionLowering expressions) {
  /** Bounds the growth of the text, and the depth of its expression. */
  private static final int ALTERNATIVES_MAX = 32;

  /** Returns a condition for each source that all alternatives restrict. */
  List<String> of(List<Bound> alternatives) throws StatementException {
    if (!context.searches(RewriteRule.IMPLIED_FILTER) || alternatives.size() > ALTERNATIVES_MAX) {
      return List.of();
    }
    List<Source> sources =
        alternatives.stream()
            .flatMap(alternative -> Conditions.referencesIn(alternative).stream())
            .filter(name -> !name.isOuter())
            .map(Reference::source)
            .distinct()
            .toList();
    List<String> implied = new ArrayList<>();
    for (Source source : sources.size() > 1 ? sources : List.<Source>of()) {
      List<List<Bound>> filters =
          alternatives.stream().map(each -> Conditions.of(each).filtersOf(source)).toList();
      if (filters.stream().noneMatch(List::isEmpty)
          && context.applies(RewriteRule.IMPLIED_FILTER)) {
        // SQLite expects nearly all rows to pass an OR, but a quarter to pass an equality.
        StringJoiner any = new StringJoiner(") OR (", "likelihood((", "), 0.25)");
        for (List<Bound> filter : filters) {
          any.add(expressions.allOf(filter));
        }
        implied.add(any.toString());
      }
    }
    return implied;
  }
}
