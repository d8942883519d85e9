package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.WholeRow;
import dev.lockstep.sql.catalog.IndexTerms;
import dev.lockstep.sql.catalog.TableIndex;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;

/**
 * Decides where the rules apply that save a call of Java for each row. They give an expression
 * other SQL, which SQLite would not find in an index that holds the usual one.
 */
public final class RowRules {
  private RowRules() {}

  /**
   * Whether a rule is to change an expression. Like {@link Context#applies}, it records the answer.
   *
   * @param word a part of the usual SQL, which any index on the expression contains
   */
  public static boolean apply(Context context, RewriteRule rule, Bound expression, String word) {
    return context.allows(rule)
        && expression.contains(part -> part.meaning() instanceof Reference)
        && !StoredColumn.isIndexedIn(expression, context, index -> mentions(index, word))
        && context.applies(rule);
  }

  /** Whether a value is a column, and so is cheap to read twice. */
  public static boolean isColumn(Operand value) {
    return value.node() != null && isColumn(value.bound());
  }

  /**
   * A column that a subquery or view computes does not count. SQLite would copy its expression into
   * each use, and so a chain of such queries would grow exponentially.
   */
  public static boolean isColumn(Bound node) {
    if (!(node.ungrouped().meaning() instanceof Reference name)) {
      return false;
    }
    List<Bound> values = name.column().lineage().values();
    return values.isEmpty() || isColumn(values.get(0));
  }

  /** Whether an expression reads a column that a subquery or view computes. */
  public static boolean readsComputed(Bound expression) {
    return expression.contains(part -> part.meaning() instanceof Reference && !isColumn(part));
  }

  /** Whether SQLite computes a value once for all rows, however often its SQL is repeated. */
  public static boolean isConstant(Operand value) {
    return value.node() != null
        && value.sql().length() <= Operand.REPEATED_CHARACTERS_MAX
        && !value.bound().contains(RowRules::mayVary);
  }

  private static boolean mayVary(Bound part) {
    return part.meaning() instanceof Reference
        || part.meaning() instanceof WholeRow
        || part.meaning().isAggregate()
        || part.meaning().isVolatile()
        || part.form() == Form.WINDOW
        || part.isSubquery();
  }

  private static boolean mentions(TableIndex index, String word) {
    IndexTerms terms = index.terms();
    return terms != null
        && terms.texts().stream()
            .anyMatch(sql -> SqlNames.lower(sql).contains(SqlNames.lower(word)));
  }
}
