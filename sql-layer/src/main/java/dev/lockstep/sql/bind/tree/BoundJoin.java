package dev.lockstep.sql.bind.tree;

import dev.lockstep.sql.syntax.QueryTree.Join;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a FROM clause.
 *
 * @param merged the columns that USING or NATURAL compares
 */
public record BoundJoin(Join tree, Source source, Origin origin, List<Match> merged) {
  /** Where the rows come from. */
  public sealed interface Origin {}

  /**
   * A table, view or function.
   *
   * @param isHidden whether SQLite would take its name for that of a common table
   */
  public record Table(boolean isHidden) implements Origin {}

  /**
   * A common table. The query is null if the reference stands in it, and so is recursive.
   *
   * @param otherName see {@link BoundQuery.CommonTable}
   */
  public record Common(@Nullable BoundQuery query, @Nullable String otherName) implements Origin {
    public boolean isRecursive() {
      return query == null;
    }
  }

  /** A subquery. */
  public record Derived(BoundQuery query) implements Origin {}

  /** A LATERAL subquery that is already packed into JSON, as in a stored view. */
  public record Packed(BoundQuery query) implements Origin {}

  /**
   * The query that defines a function, or a view of the catalog.
   *
   * @param isLateral whether the arguments read the sources before it
   */
  public record Inlined(BoundQuery query, String alias, boolean isLateral) implements Origin {}

  /** PIVOT. */
  public record Pivot(
      BoundJoin input, List<Bound> aggregates, List<Relation.Column> keys, List<PivotValue> values)
      implements Origin {}

  /** An entry in the list after the IN of PIVOT, with its name unless it has an alias. */
  public record PivotValue(Bound value, @Nullable String name) {}

  /**
   * UNPIVOT.
   *
   * @param measures for each new column, those whose values it receives
   */
  public record Unpivot(BoundJoin input, List<Bound> keys, List<List<Relation.Column>> measures)
      implements Origin {}

  /** Joins in parentheses. */
  public record Nested(List<BoundJoin> joins) implements Origin {}

  /** The columns of one name on both sides of a join. */
  public record Match(Relation.Column left, Relation.Column right) {}
}
