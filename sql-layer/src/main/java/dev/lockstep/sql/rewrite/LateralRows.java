package dev.lockstep.sql.rewrite;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.text.SqlNames;
import java.util.ArrayList;
import java.util.List;

/**
 * Follows types through the translation of LATERAL. That translation packs each row of a query into
 * a JSON array, with a flag for blobs before each value, and joins the arrays by {@code json_each}.
 */
final class LateralRows {
  private LateralRows() {}

  /** The query whose rows a source unpacks; null if the source is no translated LATERAL. */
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
   * Returns the columns of {@code json_each} plus one hidden column for each packed value, named
   * after the value's JSON path.
   */
  static Relation withElements(Relation jsonEach, Relation rows) {
    List<Relation.Column> columns = new ArrayList<>(jsonEach.columns());
    for (int i = 0; i < rows.columns().size(); i++) {
      columns.add(new Relation.Column("$[" + (2 * i + 1) + "]", null, rows.type(i), true, false));
    }
    return new Relation(columns, true);
  }

  /**
   * Returns the column of a LATERAL subquery that a {@code CASE … ELSE json_extract(row, path) END}
   * unpacks, or null for any other CASE.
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
