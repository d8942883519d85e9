package dev.lockstep.calcite.standard;

import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.apache.calcite.sql.util.SqlShuttle;

/**
 * Translates QUALIFY and grouping sets by wrapping the query in an outer SELECT. The inner query's
 * columns get internal names. It also gets an extra column for each ORDER BY expression that is not
 * in the select list.
 */
final class QueryRewriter {
  private final Rewriter rewriter;
  private final SqlSelect select;
  private final SqlNodeList order;
  private final SqlNode query;
  private final boolean plain;
  private SqlNodeList orderOutside;

  /**
   * Translates the QUALIFY clause or grouping sets of a SELECT, if it has any. The caller must
   * already have rewritten the expressions within its clauses.
   */
  QueryRewriter(Rewriter rewriter, SqlSelect select, SqlNodeList order)
      throws UntranslatableException, SQLException {
    this.rewriter = rewriter;
    this.select = select;
    this.order = order;
    this.orderOutside = order;
    boolean sets = GroupingSets.areIn(select.getGroup()) || isOneGroup(select);
    this.plain = !sets && select.getQualify() == null;
    if (sets && select.getQualify() != null) {
      throw new UntranslatableException("QUALIFY over grouping sets");
    }
    this.query = plain ? select : sets ? overGroupingSets() : overQualify();
  }

  /**
   * Returns whether the query has HAVING, but neither GROUP BY nor an aggregate in its select list,
   * as in {@code SELECT 1 FROM t HAVING count(*) = 0}. Standard SQL treats all rows as one group.
   * SQLite rejects such a query, so it must be rewritten.
   */
  private static boolean isOneGroup(SqlSelect select) {
    return select.getHaving() != null
        && select.getGroup() == null
        && select.getSelectList().stream().noneMatch(GroupingSets::hasAggregate);
  }

  SqlNode query() {
    return query;
  }

  /** Returns the ORDER BY list for the rewritten query. */
  SqlNodeList order() {
    return orderOutside;
  }

  /** Whether the SELECT needed no rewriting. */
  boolean isPlain() {
    return plain;
  }

  private SqlNode overQualify() throws SQLException, UntranslatableException {
    SqlNode qualify = withoutAliases(select.getQualify());
    List<String> labels = rewriter.labels(Queries.copy(select, select.getSelectList()));
    List<String> columns = Queries.names("c", labels.size());
    List<SqlNode> hidden = orderBy(labels, columns);
    List<SqlNode> items = new ArrayList<>(select.getSelectList());
    items.addAll(hidden);
    items.add(qualify);
    SqlSelect inner = Queries.copy(select, Nodes.list(items));
    List<String> all = new ArrayList<>(columns);
    all.addAll(Queries.names("o", hidden.size()));
    all.add("lockstep_qualify");
    SqlSelect outer =
        Nodes.select(
            Queries.labelled(columns, labels),
            Nodes.name(Queries.INNER),
            Nodes.name("lockstep_qualify"));
    keepDistinct(outer, hidden);
    return Nodes.with(Queries.INNER, all, inner, outer);
  }

  private SqlNode overGroupingSets() throws SQLException, UntranslatableException {
    if (!select.getWindowList().isEmpty()) {
      throw new UntranslatableException("windows over grouping sets");
    }
    List<String> labels = new ArrayList<>();
    for (SqlNode item : select.getSelectList()) {
      if (Rewriter.isStar(item)) {
        throw new UntranslatableException("* over grouping sets");
      }
      String alias = Rewriter.alias(item);
      labels.add(alias == null ? "column" + (labels.size() + 1) : alias);
    }
    List<String> columns = Queries.names("c", labels.size());
    List<SqlNode> hidden = orderBy(labels, columns);
    List<SqlNode> items = new ArrayList<>();
    select.getSelectList().forEach(item -> items.add(Rewriter.expression(item)));
    items.addAll(hidden);
    SqlNode union = new GroupingSets(rewriter, select).expand(items);
    List<String> all = new ArrayList<>(columns);
    all.addAll(Queries.names("o", hidden.size()));
    all.add("lockstep_forced");
    SqlSelect outer =
        Nodes.select(Queries.labelled(columns, labels), Nodes.name(Queries.INNER), null);
    keepDistinct(outer, hidden);
    return Nodes.with(Queries.INNER, all, union, outer);
  }

  private void keepDistinct(SqlSelect outer, List<SqlNode> hidden) throws UntranslatableException {
    if (!select.isDistinct()) {
      return;
    }
    if (!hidden.isEmpty()) {
      throw new UntranslatableException("SELECT DISTINCT ordered by what it does not select");
    }
    outer.setOperand(0, Nodes.list(SqlLiteral.createSymbol(SqlSelectKeyword.DISTINCT, Nodes.POS)));
  }

  /**
   * Builds the ORDER BY list of the outer SELECT. Returns the sort expressions that are not in the
   * select list; the inner query must select them as extra columns.
   */
  private List<SqlNode> orderBy(List<String> labels, List<String> columns) {
    List<SqlNode> hidden = new ArrayList<>();
    List<SqlNode> outside = new ArrayList<>();
    for (SqlNode item : order) {
      SqlNode compared = OrderItem.expression(item);
      int index = resultColumn(compared, labels);
      if (index < 0) {
        hidden.add(OrderItem.collated(item));
      }
      String column =
          index >= 0
              ? columns.get(index)
              : Queries.names("o", hidden.size()).get(hidden.size() - 1);
      outside.add(OrderItem.with(item, Nodes.name(column)));
    }
    orderOutside = Nodes.list(outside);
    return hidden;
  }

  /** Returns the 0-based index of the result column that an ORDER BY expression names, or -1. */
  private int resultColumn(SqlNode compared, List<String> labels) {
    int ordinal = OrderItem.ordinal(compared);
    if (ordinal > 0) {
      return ordinal <= labels.size() ? ordinal - 1 : -1;
    }
    if (compared instanceof SqlIdentifier identifier && identifier.isSimple()) {
      for (int i = 0; i < labels.size(); i++) {
        if (SqlNames.same(identifier.getSimple(), labels.get(i))) {
          return i;
        }
      }
    }
    return -1;
  }

  /**
   * Expands select-list aliases in a QUALIFY condition. Source columns take precedence over
   * aliases.
   */
  private SqlNode withoutAliases(SqlNode condition) throws SQLException {
    Set<String> columns = rewriter.sourceColumns(select);
    return condition.accept(
        new SqlShuttle() {
          @Override
          public SqlNode visit(SqlIdentifier identifier) {
            for (SqlNode item : select.getSelectList()) {
              if (identifier.isSimple()
                  && item.getKind() == SqlKind.AS
                  && SqlNames.same(identifier.getSimple(), Rewriter.alias(item))
                  && !columns.contains(identifier.getSimple())) {
                return Rewriter.expression(item);
              }
            }
            return identifier;
          }

          @Override
          public SqlNode visit(SqlCall call) {
            return call.isA(SqlKind.QUERY) ? call : super.visit(call);
          }
        });
  }
}
