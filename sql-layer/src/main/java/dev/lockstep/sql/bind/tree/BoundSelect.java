package dev.lockstep.sql.bind.tree;

import dev.lockstep.sql.syntax.QueryTree.Select;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One SELECT, or one row of VALUES.
 *
 * @param clauses the expressions of {@link Select#clauses}, in that order
 * @param hasAggregate whether a result calls an aggregate over the rows of this SELECT
 */
public record BoundSelect(
    Select tree, BoundFrom from, Results results, List<Bound> clauses, boolean hasAggregate) {
  /** Returns the keys of DISTINCT ON. A key that names a result is that result. */
  public List<Bound> distinctOn() {
    return clauses.subList(0, tree.distinctOn().size());
  }

  /** Returns the result that a sort key names, or else its own expression. */
  public Bound valueOf(BoundQuery.SortKey key) {
    return key.result() < 0 ? key.node().operand(0) : results.values().get(key.result());
  }

  public @Nullable Bound where() {
    return tree.where() == null ? null : clauses.get(tree.distinctOn().size());
  }

  public List<Bound> groupBy() {
    int first = tree.distinctOn().size() + (tree.where() == null ? 0 : 1);
    return clauses.subList(first, first + tree.groupBy().size());
  }
}
