package dev.lockstep.sql.lower;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import java.util.List;

/** The names by which later stages know the queries that lowering has added. */
public final class AddedQueries {
  /** Labels the result of the query that finds the rows of a DELETE with USING. */
  public static final String DELETED = "lockstep_deleted";

  /** Labels the result of a query that adds one row to a join. */
  public static final String ONE_ROW = "lockstep_one";

  /** The common table of a {@link TemporaryIndex}. */
  public static final String COPY = "lockstep_copy";

  /** The common table of a {@link SortedPrefix}. It has the written FROM and WHERE. */
  public static final String CANDIDATES = "lockstep_candidates";

  /** Labels the row for which the conditions of a view's reader wait. */
  public static final String GATE = "lockstep_passed";

  /** Labels a query that only repeats a part of its statement, for the barrier of a view. */
  public static final String PROBE = "lockstep_probe";

  /** The alias of such a query at the start of a FROM clause. */
  public static final String ENTRY = "lockstep_entry";

  /** Ends the query that keeps a view apart from its reader. */
  public static final String END_OF_FENCE = " LIMIT -1 OFFSET 0";

  /** Whether a query has only one source, and the {@link #END_OF_FENCE}. */
  public static boolean isFence(QueryTree query) {
    QueryTree.Select select = query.selects().getFirst();
    return query.selects().size() == 1
        && select.from().stream().filter(join -> !ENTRY.equals(join.alias())).count() == 1
        && select.outputs().getFirst().expression().form() == Expression.Form.STAR
        && select.outputs().getFirst().expression().qualifier() != null
        && query.limits().stream().map(Expression::name).toList().equals(List.of("-1", "0"));
  }

  private AddedQueries() {}
}
