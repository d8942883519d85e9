package dev.lockstep.calcite.standard;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlInsert;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlPivot;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUnpivot;
import org.apache.calcite.sql.SqlUpdate;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.fun.SqlCase;

/**
 * Rewrites a syntax tree bottom-up, replacing constructs that SQLite lacks. Constructs that SQLite
 * supports are unchanged and keep SQLite's semantics.
 *
 * <p>An instance serves one statement and modifies its nodes in place.
 */
final class Rewriter {
  /** Bounds the time of a translation. SQLite itself allows expressions half as deep. */
  private static final int DEPTH_MAX = 2_000;

  private final SqliteDialect dialect;
  private final SchemaReader schema;
  private final ExpansionBudget budget = new ExpansionBudget();
  private final CommonTables commonTables = new CommonTables(this);
  private int depth;

  Rewriter(SqliteDialect dialect, SchemaReader schema) {
    this.dialect = dialect;
    this.schema = schema;
  }

  SqlNode rewrite(SqlNode node) throws UntranslatableException, SQLException {
    if (node instanceof SqlNodeList list) {
      return rewriteList(list);
    }
    if (node instanceof SqlLiteral literal) {
      return DateTimes.literal(literal);
    }
    if (node instanceof SqlIdentifier identifier) {
      return Functions.identifier(identifier);
    }
    if (node instanceof SqlOrderBy ordered) {
      return ordered.query instanceof SqlWith with
          ? commonTables.rewrite(with, Queries.orderedLike(ordered, with.body))
          : rewriteOrdered(ordered);
    }
    if (node instanceof SqlSelect select) {
      rewriteParts(select, SqlNodeList.EMPTY);
      return new QueryRewriter(this, select, SqlNodeList.EMPTY).query();
    }
    if (node instanceof SqlPivot pivot) {
      pivot.query = rewrite(pivot.query);
      return new Pivots(this).rows(pivot);
    }
    if (node instanceof SqlUnpivot unpivot) {
      unpivot.query = rewrite(unpivot.query);
      return new Pivots(this).columns(unpivot);
    }
    if (node instanceof SqlInsert insert) {
      new Defaults(this).replaceIn(insert);
    }
    return node instanceof SqlCall call ? rewriteCall(call) : node;
  }

  SqlNodeList rewriteList(SqlNodeList list) throws UntranslatableException, SQLException {
    for (int i = 0; i < list.size(); i++) {
      list.set(i, rewrite(list.get(i)));
    }
    return list;
  }

  private SqlNode rewriteCall(SqlCall call) throws UntranslatableException, SQLException {
    if (depth == DEPTH_MAX) {
      throw new InvalidStatementException(
          SqlState.STATEMENT_TOO_COMPLEX.code(), "the statement is nested too deeply");
    }
    depth++;
    try {
      return rewriteOperandsAndCall(call);
    } finally {
      depth--;
    }
  }

  private SqlNode rewriteOperandsAndCall(SqlCall call)
      throws UntranslatableException, SQLException {
    if (call.getKind() == SqlKind.LATERAL) {
      throw new UntranslatableException("LATERAL");
    }
    if (call.getKind() == SqlKind.INTERVAL) {
      // Leave the INTERVAL unchanged for now. It is translated later, as part of the addition or
      // subtraction that contains it.
      return call;
    }
    if (call instanceof SqlWith with) {
      return commonTables.rewrite(with, with.body);
    }
    SqlNode regrouped = BitOperators.regroup(call);
    if (regrouped != call) {
      return rewrite(regrouped);
    }

    SqlNode duration = DateTimes.asTwoEpochs(call);
    if (duration != null) {
      return rewrite(duration);
    }
    DateTimes.checkArithmetic(call);
    if (call instanceof SqlCase choice) {
      VolatileCases.restoreOperand(choice);
    }
    for (int i = 0; i < call.operandCount(); i++) {
      SqlNode operand = call.operand(i);
      if (operand != null && !isName(call, i)) {
        SqlNode rewritten = rewrite(operand);
        if (rewritten != operand) {
          call.setOperand(i, rewritten);
        }
      }
    }
    if (call instanceof SqlUpdate update) {
      Quantified.isolate(update);
    }
    if (call instanceof SqlJoin) {
      return call;
    }
    SqlNode translation = translate(call);
    if (translation != call) {
      budget.charge(translation);
      Volatility.refuseRepetition(call, translation);
    }
    return translation;
  }

  /** Translates a call whose operands are already rewritten. */
  private SqlNode translate(SqlCall call) throws UntranslatableException, SQLException {
    return switch (call.getKind()) {
      case AS -> DerivedColumns.rewrite(call);
      case UNION, EXCEPT, INTERSECT -> new SetOperations(this).rewrite(call);
      case ITEM -> Casts.typeOf(call) == null ? call : Casts.translate(call);
      case SOME, ALL -> new Quantified(call).rewrite();
      case PLUS, MINUS, TIMESTAMP_ADD, TIMESTAMP_DIFF, EXTRACT, FLOOR, CEIL, MINUS_PREFIX ->
          DateTimes.call(call);
      default -> Functions.call(call);
    };
  }

  /** Whether the operand is an alias rather than an expression. */
  private static boolean isName(SqlCall call, int operand) {
    return call.getKind() == SqlKind.AS && operand > 0;
  }

  private SqlNode rewriteOrdered(SqlOrderBy ordered) throws UntranslatableException, SQLException {
    SqlNodeList order = rewriteList(ordered.orderList);
    SqlNode query = ordered.query;
    QueryRewriter rewriter = null;
    if (query instanceof SqlSelect select) {
      order = rewriteParts(select, order);
      rewriter = new QueryRewriter(this, select, order);
      query = rewriter.query();
      order = rewriter.order();
    } else {
      query = rewrite(query);
    }
    SqlNode fetch = ordered.fetch;
    if (isTies(fetch)) {
      if (rewriter == null || !rewriter.isPlain() || order.isEmpty()) {
        throw new UntranslatableException("WITH TIES of a query that is not one ordered SELECT");
      }
      fetch = Ties.count((SqlSelect) query, order, ordered.offset, fetch);
    }
    if (fetch == null && ordered.offset != null) {
      fetch = Nodes.number(-1);
    }
    return order.isEmpty() && fetch == null
        ? query
        : new SqlOrderBy(ordered.getParserPosition(), query, order, ordered.offset, fetch);
  }

  private boolean isTies(SqlNode fetch) {
    return fetch instanceof org.apache.calcite.sql.SqlDynamicParam parameter
        && dialect.isTies(parameter.getIndex());
  }

  /**
   * Rewrites each clause of a SELECT (select list, FROM, WHERE and so on) in place.
   *
   * @param order the query's ORDER BY list, already rewritten
   * @return {@code order}, with its references to columns of LATERAL subqueries translated
   */
  private SqlNodeList rewriteParts(SqlSelect select, SqlNodeList order)
      throws UntranslatableException, SQLException {
    rewriteList(select.getSelectList());
    Laterals laterals = Laterals.in(this, select);
    if (laterals == null) {
      select.setFrom(rewriteOptional(select.getFrom()));
    }
    select.setWhere(rewriteOptional(select.getWhere()));
    if (select.getGroup() != null) {
      select.setGroupBy(rewriteList(select.getGroup()));
    }
    select.setHaving(rewriteOptional(select.getHaving()));
    rewriteList(select.getWindowList());
    select.setQualify(rewriteOptional(select.getQualify()));
    if (laterals == null) {
      return order;
    }
    select.setSelectList(laterals.items(select.getSelectList()));
    select.setWhere(laterals.in(select.getWhere()));
    if (select.getGroup() != null) {
      select.setGroupBy(laterals.in(select.getGroup()));
    }
    select.setHaving(laterals.in(select.getHaving()));
    select.setQualify(laterals.in(select.getQualify()));
    for (SqlNode named : select.getWindowList()) {
      SqlWindow window = (SqlWindow) named;
      window.setPartitionList(laterals.in(window.getPartitionList()));
      window.setOrderList(laterals.in(window.getOrderList()));
    }
    return laterals.order(order, select.getSelectList());
  }

  private SqlNode rewriteOptional(SqlNode node) throws UntranslatableException, SQLException {
    return node == null ? null : rewrite(node);
  }

  /** Returns the column labels of a rewritten query, by having SQLite compile the query. */
  List<String> columns(SqlNode query) throws UntranslatableException, SQLException {
    return schema.labels(dialect.write(commonTables.standalone(query)));
  }

  /**
   * Returns the column names of a SELECT's FROM clause, or an empty set if SQLite cannot determine
   * them.
   */
  Set<String> sourceColumns(SqlSelect select) throws SQLException {
    Set<String> names = new TreeSet<>(SqlNames.ORDER);
    if (select.getFrom() == null) {
      return names;
    }
    try {
      names.addAll(columns(Nodes.select(Nodes.list(Nodes.star()), select.getFrom(), null)));
    } catch (UntranslatableException e) {
      // The FROM clause depends on an enclosing query and cannot be compiled alone.
      return names;
    }
    return names;
  }

  String write(SqlNode node) {
    return dialect.write(node);
  }

  SchemaReader schema() {
    return schema;
  }

  /** Returns an item of a select list without its alias: {@code a + 1} for {@code a + 1 AS b}. */
  static SqlNode expression(SqlNode item) {
    return item.getKind() == SqlKind.AS ? ((SqlBasicCall) item).operand(0) : item;
  }

  /** Returns the alias or column name of an item in a select list, or null if it has neither. */
  static String alias(SqlNode item) {
    if (item.getKind() == SqlKind.AS) {
      return ((SqlIdentifier) ((SqlBasicCall) item).operand(1)).getSimple();
    }
    if (item instanceof SqlIdentifier identifier && !identifier.isStar()) {
      return identifier.names.get(identifier.names.size() - 1);
    }
    return null;
  }

  static boolean isStar(SqlNode item) {
    return item instanceof SqlIdentifier identifier && identifier.isStar();
  }
}
