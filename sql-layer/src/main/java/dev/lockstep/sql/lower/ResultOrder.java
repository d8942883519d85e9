package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.Words;
import java.util.List;

/**
 * Sorts a query by values whose type has a {@linkplain TypeRules#sortKey sort key}. A key is an
 * expression, and in an expression SQLite knows no positions, and prefers columns to aliases.
 */
record ResultOrder(CustomRules customs, Relation result, boolean isCompound, boolean isWrapped) {
  /**
   * Rewrites one value of ORDER BY.
   *
   * @param values the results of the first SELECT
   */
  void sortBy(Operand sorted, List<Operand> values, NameScope scope) throws StatementException {
    int index = indexOf(sorted);
    if (index < 0) {
      customs.sortBy(sorted);
      return;
    }
    Relation.Column column = result.columns().get(index);
    Operand named = sorted.with(Words.name(column.name()), column.type());
    if (customs.sortKey(named) == null) {
      return;
    }
    Operand value = values.get(index);
    if (isWrapped) {
      customs.sortBy(named);
    } else if (isCompound) {
      throw refusal(column);
    } else if (value.node() != null && value.isRepeatable()) {
      customs.sortBy(sorted.with(value.sql(), column.type()));
    } else if (value.node() == null || scope.sourceOf(null, column.name()) == null) {
      customs.sortBy(named);
    } else {
      throw refusal(column);
    }
  }

  /** Returns the index of the result that a position or a name refers to, or -1. */
  private int indexOf(Operand sorted) {
    if (sorted.literal() instanceof Long position) {
      return result.complete() && position > 0 && position <= result.columns().size()
          ? position.intValue() - 1
          : -1;
    }
    Expression name = sorted.node().ungrouped();
    Relation.Column column =
        name.form() == Form.COLUMN && name.qualifier() == null ? result.column(name.name()) : null;
    return column == null ? -1 : result.columns().indexOf(column);
  }

  private static StatementException refusal(Relation.Column column) {
    return Refusal.unsupported(
        "this query cannot be sorted by its result %s of type %s; write SELECT * FROM (…) AS q ORDER BY …"
            .formatted(column.name(), column.type().description()));
  }
}
