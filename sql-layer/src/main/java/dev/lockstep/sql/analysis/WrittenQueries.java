package dev.lockstep.sql.analysis;

import dev.lockstep.sql.lower.AddedQueries;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.text.SqlNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the queries of a statement, without VALUES and without those that lowering has added. */
final class WrittenQueries extends TreeWalker<RuntimeException> {
  /** The common table with which a subquery is checked for having at most one row. */
  private static final String SCALAR = "lockstep_scalar";

  /** The column of {@link dev.lockstep.sql.text.TwoPhaseUpdate#FROM}. */
  private static final String ONE_ROW = "lockstep_one";

  private final List<QueryTree> queries = new ArrayList<>();

  private WrittenQueries() {}

  /**
   * Returns the queries in the order in which they begin. Each with a locking clause is included.
   */
  static List<QueryTree> of(StatementTree tree) {
    WrittenQueries walker = new WrittenQueries();
    walker.statement(tree);
    walker.queries.sort(Comparator.comparingInt(query -> query.span().start()));
    return walker.queries;
  }

  @Override
  public void query(QueryTree query) {
    if (!query.locks().isEmpty() || (hasSelect(query) && !isAdded(query))) {
      queries.add(query);
    }
    super.query(query);
  }

  /** The parser also makes a SELECT of {@code IN table}, but that one spans only its source. */
  private static boolean hasSelect(QueryTree query) {
    return query.selects().stream()
        .anyMatch(
            select ->
                !select.isValues()
                    && (select.from().isEmpty()
                        || !select.from().get(0).span().equals(select.span())));
  }

  private static boolean isAdded(QueryTree query) {
    QueryTree.Select select = query.selects().get(0);
    return query.with().stream().anyMatch(table -> SqlNames.same(SCALAR, table.name()))
        || select.from().stream()
            .anyMatch(
                join ->
                    join.source() instanceof QueryTree.Named named
                        && SqlNames.same(SCALAR, named.name()))
        || select.outputs().stream()
            .anyMatch(
                output ->
                    SqlNames.same(ONE_ROW, output.alias())
                        || AddedQueries.DELETED.equals(output.alias()));
  }
}
