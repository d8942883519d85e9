package dev.lockstep.sql.bind.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;
import dev.lockstep.sql.syntax.QueryTree.Select;
/**
 * One SELECT, or one row of VALUES.
 *
 * @param clauses the expressions of {@link Select#clauses}, in that order
 * @param hasAggregate whether a result calls an aggregate over the rows of this SELECT
 */
public record BoundSelect(
    Select tree, BoundFrom from, Results results, List<Bound> clauses, boolean hasAggregate) {
  public @Nullable Bound where() {
    return tree.where() == null ? null : clauses.get(tree.distinctOn().size());
  }

  public List<Bound> groupBy() {
    int first = tree.distinctOn().size() + (tree.where() == null ? 0 : 1);
    return clauses.subList(first, first + tree.groupBy().size());
  }
}
