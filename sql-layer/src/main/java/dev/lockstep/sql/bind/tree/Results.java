package dev.lockstep.sql.bind.tree;

import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree.Output;
import java.util.ArrayList;
import java.util.List;

/** The list of a SELECT, of a row of VALUES, or of RETURNING. */
public record Results(List<Item> items, Relation relation) {
  /**
   * One entry of the list.
   *
   * @param values the entry's value, or a reference to each column of {@code *}
   * @param label the name of the result; empty for {@code *} and in VALUES
   * @param isListed whether a star must be written as a list, since SQLite would expand it
   *     otherwise
   */
  public record Item(Output tree, List<Bound> values, String label, boolean isListed) {
    public Item(Output tree, List<Bound> values, String label) {
      this(tree, values, label, false);
    }

    public boolean isStar() {
      return tree.expression().form() == Form.STAR;
    }
  }

  /** Returns a value for each column of the relation. */
  public List<Bound> values() {
    List<Bound> values = new ArrayList<>();
    items.forEach(item -> values.addAll(item.values()));
    return values;
  }
}
