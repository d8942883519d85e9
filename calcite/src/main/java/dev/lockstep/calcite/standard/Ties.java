package dev.lockstep.calcite.standard;

import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Translates {@code FETCH FIRST n ROWS WITH TIES} to a LIMIT whose subquery counts the rows with a
 * rank of at most n. The main query is unchanged. SQLite's LIMIT cannot see an enclosing query, so
 * a correlated query is filtered by that rank instead.
 */
final class Ties {
  private static final String RANK = "lockstep_rank";

  private Ties() {}

  static SqlNode count(SqlSelect select, SqlNodeList order, SqlNode offset, SqlNode fetch)
      throws UntranslatableException {
    if (select.isDistinct()) {
      throw new UntranslatableException("WITH TIES of SELECT DISTINCT");
    }
    SqlSelect ranked = Queries.copy(select, Nodes.list(Nodes.as(rank(select, order), RANK)));
    SqlNode last = offset == null ? fetch : Nodes.plus(fetch, offset);
    SqlNode counted =
        Nodes.select(
            Nodes.list(Nodes.call("count", SqlIdentifier.star(Nodes.POS))),
            ranked,
            SqlStdOperatorTable.LESS_THAN_OR_EQUAL.createCall(Nodes.POS, Nodes.name(RANK), last));
    return offset == null
        ? counted
        : Template.fill(
            "CASE WHEN ?3 + 0 = 0 THEN 0 ELSE max(?1 - ?2, 0) END", counted, offset, fetch);
  }

  /** Whether the query is correlated, and simple enough to be filtered by a {@link #condition}. */
  static boolean needRanks(Rewriter rewriter, SqlSelect select, SqlNodeList order) {
    if (order.isEmpty()
        || select.isDistinct()
        || select.getQualify() != null
        || GroupingSets.areIn(select.getGroup())) {
      return false;
    }
    List<SqlIdentifier> outer = new ArrayList<>();
    OuterReferences.replace(
        new SqlOrderBy(Nodes.POS, select, order, null, null),
        column -> {
          outer.add(column);
          return column;
        },
        call -> false,
        new UnqualifiedNames(rewriter));
    return !outer.isEmpty();
  }

  /** Returns the QUALIFY condition that keeps the rows up to the last tie. */
  static SqlNode condition(SqlSelect select, SqlNodeList order, SqlNode offset, SqlNode fetch)
      throws UntranslatableException {
    SqlNode last = offset == null ? fetch : Nodes.plus(fetch, offset);
    return Template.fill("?1 <= ?2 + 0 AND ?3 + 0 > 0", rank(select, order), last, fetch);
  }

  private static SqlCall rank(SqlSelect select, SqlNodeList order) throws UntranslatableException {
    SqlNode[] compared = new SqlNode[order.size()];
    for (int i = 0; i < compared.length; i++) {
      compared[i] =
          OrderItem.with(order.get(i), expression(select, OrderItem.expression(order.get(i))));
    }
    return SqlStdOperatorTable.OVER.createCall(
        Nodes.POS,
        Nodes.call("rank"),
        ((SqlCall) Nodes.over(Nodes.call("rank"), SqlNodeList.EMPTY, Nodes.list(compared)))
            .operand(1));
  }

  /**
   * Resolves an alias or column position, as in {@code ORDER BY 2}, to the selected expression. The
   * result goes into the ORDER BY of a window function, which allows only expressions.
   */
  private static SqlNode expression(SqlSelect select, SqlNode compared)
      throws UntranslatableException {
    int ordinal = OrderItem.ordinal(compared);
    boolean simple = compared instanceof SqlIdentifier identifier && identifier.isSimple();
    if (ordinal == 0 && !simple) {
      return compared;
    }
    int place = 0;
    for (SqlNode item : select.getSelectList()) {
      place++;
      if (ordinal > 0 && Rewriter.isStar(item)) {
        throw new UntranslatableException("WITH TIES ordered by the number of a column of *");
      }
      boolean meant =
          ordinal > 0
              ? place == ordinal
              : item.getKind() == SqlKind.AS
                  && SqlNames.same(((SqlIdentifier) compared).getSimple(), Rewriter.alias(item));
      if (meant) {
        return Rewriter.expression(item);
      }
    }
    return compared;
  }
}
