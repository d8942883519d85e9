package dev.lockstep.sql.bind.tree;

import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.Typed;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes the sides of a comparison or an assignment as rows. A single value is a row of one. */
public final class Rows {
  private Rows() {}

  /** Returns the sides of a comparison, with the members of a quantified list in its place. */
  public static List<Bound> sidesOf(Bound comparison) {
    List<Bound> sides = new ArrayList<>();
    for (Bound side : comparison.operands()) {
      sides.addAll(side.form() == Form.QUANTIFIED ? side.operands() : List.of(side));
    }
    return sides;
  }

  /** Returns no values for a subquery whose columns are unknown. */
  public static List<? extends Typed> valuesOf(Bound side) {
    Bound inner = side.ungrouped();
    if (inner.form() == Form.SUBQUERY && inner.meaning() instanceof Subquery subquery) {
      return valuesOf(subquery.query().result());
    }
    return inner.form() == Form.ROW ? inner.operands() : List.of(side);
  }

  /** Returns the columns of a query, or no values if they are unknown. */
  public static List<? extends Typed> valuesOf(Relation result) {
    return result.complete()
        ? result.columns().stream().map(column -> new Unnamed(column.type())).toList()
        : List.of();
  }

  private record Unnamed(SqlType type) implements Typed {
    @Override
    public @Nullable String column() {
      return null;
    }
  }
}
