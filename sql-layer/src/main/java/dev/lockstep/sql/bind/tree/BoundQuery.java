package dev.lockstep.sql.bind.tree;

import dev.lockstep.sql.syntax.QueryTree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A query whose names are resolved.
 *
 * @param source the text to which the spans of the tree refer
 * @param limits the expressions of LIMIT and OFFSET
 */
public record BoundQuery(
    QueryTree tree,
    String source,
    List<CommonTable> with,
    List<BoundSelect> selects,
    List<SortKey> orderBy,
    List<Bound> limits,
    Relation result) {
  /**
   * An entry of a WITH clause.
   *
   * @param unlisted the names that its list of columns lacks
   * @param otherName its name in SQLite, if its own would hide a common table of an outer query
   */
  public record CommonTable(
      QueryTree.CommonTable tree,
      BoundQuery query,
      List<String> unlisted,
      @Nullable String otherName) {}

  /**
   * A key of ORDER BY.
   *
   * @param result the index of the result that the key names by its label or position, or -1
   * @param isMisread whether SQLite would take that label for another column
   */
  public record SortKey(Bound node, int result, boolean isMisread, boolean notNull) {}

  public BoundSelect first() {
    return selects.get(0);
  }

  public boolean isCompound() {
    return selects.size() > 1;
  }
}
