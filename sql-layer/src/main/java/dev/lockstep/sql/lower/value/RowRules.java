package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.WholeRow;
import dev.lockstep.sql.catalog.IndexTerms;
import dev.lockstep.sql.catalog.TableIndex;
import dev.lockstep.sql.rewrite.RewriteRule;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.SqlNames;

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
    return value.node() != null && value.bound().ungrouped().meaning() instanceof Reference;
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
