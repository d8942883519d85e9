package dev.lockstep.sql.lower;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.text.SqlNames;
import java.util.ArrayList;
import java.util.List;

/**
 * Recovers the column types of LATERAL subqueries. SQLite lacks LATERAL, so an earlier pass has
 * replaced each such subquery with a {@code json_each} call over JSON arrays, one per row. In an
 * array, each value is preceded by a flag that says whether it is a BLOB.
 */
final class LateralRows {
  private LateralRows() {}

  /**
   * If this FROM item is a {@code json_each} call that was generated to emulate LATERAL, returns
   * the query that produces its rows. Otherwise returns null.
   */
  static QueryTree queryOf(QueryTree.Named source) {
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

  /**
   * Describes the result of a {@code json_each} call that emulates a LATERAL subquery, without
   * losing the subquery's column types. Returns the columns of {@code jsonEach}, plus a hidden
   * column for each column of the subquery {@code rows}. A hidden column has the original column's
   * type, and is named after its JSON path, such as {@code $[1]}.
   */
  static Relation withElements(Relation jsonEach, Relation rows) {
    List<Relation.Column> columns = new ArrayList<>(jsonEach.columns());
    for (int i = 0; i < rows.columns().size(); i++) {
      columns.add(new Relation.Column("$[" + (2 * i + 1) + "]", null, rows.type(i), true, false));
    }
    return new Relation(columns, true);
  }

  /**
   * Recognizes a CASE expression that stands for a column of a LATERAL subquery, and returns that
   * column. Returns null for an ordinary CASE. Such expressions arise because the emulation of
   * LATERAL replaces each column reference with {@code CASE … ELSE json_extract(row, path) END}.
   */
  static Relation.Column elementReadBy(Expression choice, NameScope scope) {
    Expression last = choice.operand(choice.operands().size() - 1).ungrouped();
    return last.isCallOf("json_extract")
            && last.operands().size() == 2
            && last.operand(0).qualifier() != null
            && last.operand(1).form() == Form.STRING
        ? scope.resolve(last.operand(0).qualifier(), last.operand(1).name())
        : null;
  }
}
