package dev.lockstep.calcite.bridge;

import static org.apache.calcite.sql.parser.SqlParserPos.ZERO;

import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Connector;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Builds Calcite's nodes for the queries and expressions of one parsed text. Each call returns new
 * nodes, which the caller may change.
 *
 * <p>What Calcite lacks becomes an {@link Opaque} call or one of the {@link Operators}. The index
 * of a parameter is its number in SQLite. Set operations are grouped from left to right, as in
 * SQLite.
 */
public final class Bridge {
  private final String sql;
  private final ExpressionBridge expressions;
  private final FromBridge from;

  /** Creates a bridge for trees whose spans refer to the given text. */
  public Bridge(String sql) {
    this.sql = sql;
    this.expressions = new ExpressionBridge(sql, this);
    this.from = new FromBridge(this, expressions);
  }

  public SqlNode expression(Expression node) throws UntranslatableException {
    return expressions.of(node);
  }

  public SqlNode from(List<Join> joins) throws UntranslatableException {
    return from.of(joins);
  }

  /** Builds a source with its alias, but without its join condition. */
  public SqlNode source(Join join) throws UntranslatableException {
    return from.aliased(join);
  }

  public SqlNode query(QueryTree query) throws UntranslatableException {
    return query(query, false);
  }

  /**
   * Builds a query.
   *
   * @param keepsLabels whether result columns get their text as an alias, so that SQLite labels
   *     them as it would have labelled the original
   */
  public SqlNode query(QueryTree query, boolean keepsLabels) throws UntranslatableException {
    if (!query.locks().isEmpty()) {
      throw new UntranslatableException("FOR UPDATE or FOR SHARE in this place");
    }
    SqlNode body = compound(query, keepsLabels);
    if (!query.with().isEmpty()) {
      SqlNodeList tables = new SqlNodeList(ZERO);
      for (CommonTable table : query.with()) {
        tables.add(commonTable(table, hinted(table)));
      }
      body = new SqlWith(ZERO, tables, body);
    }
    if (query.orderBy().isEmpty() && query.limits().isEmpty()) {
      return body;
    }
    // Calcite prints ORDER BY for any list but its own empty one.
    SqlNodeList order =
        query.orderBy().isEmpty() ? SqlNodeList.EMPTY : expressions.list(query.orderBy());
    SqlNode count = expressions.of(query.limit().count());
    return new SqlOrderBy(
        ZERO,
        body,
        order,
        expressions.of(query.limit().offset()),
        query.limit().withTies() ? Operators.WITH_TIES.createCall(ZERO, count) : count);
  }

  /** Builds an entry of a WITH clause around the node for its query. */
  public static SqlWithItem commonTable(CommonTable table, SqlNode query) {
    return new SqlWithItem(
        ZERO,
        Identifiers.of(table.name()),
        table.columns().isEmpty() ? null : Identifiers.list(table.columns()),
        query,
        SqlLiteral.createBoolean(table.recursive(), ZERO));
  }

  private SqlNode hinted(CommonTable table) throws UntranslatableException {
    SqlNode query = query(table.query());
    return table.hint() == null
        ? query
        : Opaque.call(SqlKind.HINT, Opaque.ATOM, table.hint().name().replace('_', ' '), query);
  }

  private SqlNode compound(QueryTree query, boolean keepsLabels) throws UntranslatableException {
    List<Select> selects = query.selects();
    SqlNode left = null;
    int first = 0;
    while (first < selects.size()) {
      int end = first + 1;
      while (end < selects.size() && query.connectors().get(end - 1) == Connector.NEXT_ROW) {
        end++;
      }
      SqlNode term =
          selects.get(first).isValues()
              ? values(selects.subList(first, end))
              : select(selects.get(first), keepsLabels && first == 0);
      left =
          first == 0
              ? term
              : Operators.of(query.connectors().get(first - 1)).createCall(ZERO, left, term);
      first = end;
    }
    return left;
  }

  private SqlNode values(List<Select> rows) throws UntranslatableException {
    List<SqlNode> built = new ArrayList<>();
    for (Select row : rows) {
      built.add(SqlStdOperatorTable.ROW.createCall(ZERO, outputs(row.outputs(), false).getList()));
    }
    return SqlStdOperatorTable.VALUES.createCall(ZERO, built);
  }

  private SqlNode select(Select select, boolean keepsLabels) throws UntranslatableException {
    if (select.distinctGroups()) {
      throw new UntranslatableException("GROUP BY DISTINCT");
    }
    SqlNodeList windows = new SqlNodeList(ZERO);
    for (QueryTree.NamedWindow window : select.windows()) {
      windows.add(
          Opaque.call(
              SqlKind.OTHER,
              0,
              Words.name(window.name()),
              "AS",
              expressions.of(window.definition())));
    }
    return new SqlSelect(
        ZERO,
        select.distinct() ? SqlNodeList.of(SqlSelectKeyword.DISTINCT.symbol(ZERO)) : null,
        outputs(select.outputs(), keepsLabels),
        from.of(select.from()),
        expressions.of(select.where()),
        select.groupBy().isEmpty() ? null : expressions.list(select.groupBy()),
        expressions.of(select.having()),
        windows,
        expressions.of(select.qualify()),
        null,
        null,
        null,
        SqlNodeList.EMPTY);
  }

  SqlNodeList outputs(List<Output> outputs, boolean keepsLabels) throws UntranslatableException {
    SqlNodeList items = new SqlNodeList(ZERO);
    for (Output output : outputs) {
      SqlNode value = expressions.of(output.expression());
      boolean needsLabel =
          keepsLabels && output.alias() == null && !(value instanceof SqlIdentifier);
      items.add(as(value, needsLabel ? output.span().in(sql) : output.alias()));
    }
    return items;
  }

  /** Builds {@code value AS alias}, or returns the value if the alias is null. */
  static SqlNode as(SqlNode value, String alias) {
    return alias == null
        ? value
        : SqlStdOperatorTable.AS.createCall(ZERO, value, Identifiers.of(alias));
  }
}
