package dev.lockstep.sql.legacy;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the column types of a translated LATERAL subquery, as stored views contain it. SQLite
 * lacks LATERAL, so the subquery has become a call of {@code json_each} over JSON arrays, one per
 * row. In an array, each value follows a flag that says whether it is a BLOB.
 */
public final class LateralRows {
  private LateralRows() {}

  /** Returns the query that produces the rows of such a call, or null for another source. */
  public static @Nullable QueryTree queryOf(QueryTree.Named source) {
    if (!SqlNames.same("json_each", source.name()) || source.arguments().size() != 1) {
      return null;
    }
    QueryTree packing = source.arguments().get(0).ungrouped().query();
    List<QueryTree.Join> from = packing == null ? List.of() : packing.selects().get(0).from();
    return from.size() == 1
            && from.get(0).source() instanceof QueryTree.Derived rows
            && rows.query().with().stream().anyMatch(table -> table.name().equals("lockstep_rows"))
        ? rows.query()
        : null;
  }

  /** Returns the JSON path of one of the subquery's columns. */
  public static String pathOf(int column) {
    return "$[" + (2 * column + 1) + "]";
  }

  /**
   * Each reference to a column has become {@code CASE … ELSE json_extract(alias.value, path) END}.
   * Returns that call, or null for an ordinary CASE.
   */
  public static @Nullable Expression extractionIn(Expression choice) {
    Expression last = choice.operand(choice.operands().size() - 1).ungrouped();
    return last.isCallOf("json_extract")
            && last.operands().size() == 2
            && last.operand(0).qualifier() != null
            && last.operand(1).form() == Form.STRING
        ? last
        : null;
  }
}
