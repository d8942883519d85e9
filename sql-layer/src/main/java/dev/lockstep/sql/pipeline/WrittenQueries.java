package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.lower.AddedQueries;
import dev.lockstep.sql.runtime.inverted.Candidates;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the queries of a statement, without VALUES and without those that lowering has added. */
final class WrittenQueries extends TreeWalker<RuntimeException> {
  /** The common table with which a subquery is checked for having at most one row. */
  private static final String SCALAR = "lockstep_scalar";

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
    if (query.selects().get(0).outputs().stream()
        .map(QueryTree.Output::alias)
        .anyMatch(label ->
            Candidates.FILTER.equals(label)
                || AddedQueries.PROBE.equals(label)
                || AddedQueries.GATE.equals(label))) {
      return;
    } else if (AddedQueries.isFence(query)) {
      // Its conditions are copies.
      join(query.selects().getFirst().from().getLast());
      return;
    } else if (defines(query, AddedQueries.COPY) || defines(query, AddedQueries.CANDIDATES)) {
      return;
    } else if (!query.locks().isEmpty() || (hasSelect(query) && !isAdded(query))) {
      queries.add(query);
    }
    super.query(query);
  }

  /** The parser also makes a SELECT of {@code IN table}, but that one spans only its source. */
  private static boolean hasSelect(QueryTree query) {
    return query.selects().stream()
        .anyMatch(select ->
            !select.isValues()
                && (select.from().isEmpty() || !select.from().get(0).span().equals(select.span())));
  }

  static boolean defines(QueryTree query, String table) {
    return query.with().stream().anyMatch(each -> SqlNames.same(table, each.name()));
  }

  private static boolean isAdded(QueryTree query) {
    QueryTree.Select select = query.selects().get(0);
    return defines(query, SCALAR)
        || select.from().stream()
            .anyMatch(join ->
                join.source() instanceof QueryTree.Named named
                    && SqlNames.same(SCALAR, named.name()))
        || select.outputs().stream()
            .anyMatch(output ->
                SqlNames.same(AddedQueries.ONE_ROW, output.alias())
                    || AddedQueries.DELETED.equals(output.alias()));
  }
}
