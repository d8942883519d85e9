package dev.lockstep.calcite.standard;

import dev.lockstep.calcite.bridge.Operators;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlPivot;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUnpivot;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Rewrites a syntax tree bottom-up, replacing constructs that SQLite lacks. Constructs that SQLite
 * supports are unchanged and keep SQLite's semantics.
 *
 * <p>An instance serves one statement and modifies its nodes in place.
 */
final class Rewriter {
  /** Bounds the time of a translation. SQLite itself allows expressions half as deep. */
  private static final int DEPTH_MAX = 2_000;

  private final SqliteDialect dialect = new SqliteDialect();
  private final boolean translatesScalars;
  private final Catalog schema;
  private final ExpansionBudget budget = new ExpansionBudget();
  private final CommonTables commonTables = new CommonTables(this);
  private int depth;

  /**
   * Creates a rewriter.
   *
   * @param translatesScalars whether functions and date arithmetic are translated too. The standard
   *     mode has rules of its own for them
   */
  Rewriter(Catalog schema, boolean translatesScalars) {
    this.translatesScalars = translatesScalars;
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
      return translatesScalars ? Functions.identifier(identifier) : identifier;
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

  @SuppressWarnings("ReferenceEquality")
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

    SqlNode duration = DateTimes.asTwoEpochs(call);
    if (duration != null) {
      return rewrite(duration);
    }
    if (translatesScalars) {
      DateTimes.checkArithmetic(call);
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
      case SOME, ALL -> new Quantified(call).rewrite();
      case CASE -> withoutLists((SqlCase) call);
      case BETWEEN -> Functions.call(call);
      default -> translatesScalars ? translateScalar(call) : call;
    };
  }

  private static SqlNode translateScalar(SqlCall call) throws UntranslatableException {
    if (Operators.isCallOf(call, Operators.POSTFIX_CAST)) {
      return Casts.translate(call);
    } else if (Operators.isCallOf(call, Operators.ORDERED_CALL)) {
      return call;
    }
    return switch (call.getKind()) {
      case PLUS, MINUS, TIMESTAMP_ADD, TIMESTAMP_DIFF, EXTRACT, FLOOR, CEIL -> DateTimes.call(call);
      default -> Functions.call(call);
    };
  }

  /** Translates {@code CASE x WHEN 1, 2} to {@code CASE WHEN x IN (1, 2)}. */
  private static SqlNode withoutLists(SqlCase choice) {
    if (choice.getWhenOperands().stream().noneMatch(SqlNodeList.class::isInstance)) {
      return choice;
    }
    SqlNodeList conditions = Nodes.list();
    for (SqlNode when : choice.getWhenOperands()) {
      SqlOperator test =
          when instanceof SqlNodeList ? SqlStdOperatorTable.IN : SqlStdOperatorTable.EQUALS;
      conditions.add(test.createCall(Nodes.POS, choice.getValueOperand(), when));
    }
    return new SqlCase(
        Nodes.POS, null, conditions, choice.getThenOperands(), choice.getElseOperand());
  }

  /** Whether the operand is an alias rather than an expression. */
  private static boolean isName(SqlCall call, int operand) {
    return call.getKind() == SqlKind.AS && operand > 0;
  }

  private SqlNode rewriteOrdered(SqlOrderBy ordered) throws UntranslatableException, SQLException {
    SqlNodeList order = rewriteList(ordered.orderList);
    SqlNode query = ordered.query;
    QueryRewriter rewriter = null;
    boolean ranksTies = false;
    if (query instanceof SqlSelect select) {
      order = rewriteParts(select, order);
      ranksTies =
          Operators.isCallOf(ordered.fetch, Operators.WITH_TIES)
              && Ties.needRanks(this, select, order);
      if (ranksTies) {
        SqlNode rows = rewrite(((SqlCall) ordered.fetch).operand(0));
        select.setQualify(Ties.condition(select, order, rewriteOptional(ordered.offset), rows));
      }
      rewriter = new QueryRewriter(this, select, order);
      query = rewriter.query();
      order = rewriter.order();
    } else {
      query = rewrite(query.getKind() == SqlKind.VALUES ? Nodes.all(query) : query);
    }
    SqlNode offset = rewriteOptional(ordered.offset);
    SqlNode fetch = ranksTies ? null : rewriteOptional(ordered.fetch);
    if (Operators.isCallOf(fetch, Operators.WITH_TIES)) {
      if (rewriter == null || !rewriter.isPlain() || order.isEmpty()) {
        throw new UntranslatableException("WITH TIES of a query that is not one ordered SELECT");
      }
      fetch = Ties.count((SqlSelect) query, order, offset, ((SqlCall) fetch).operand(0));
    }
    if (fetch == null && offset != null) {
      fetch = Nodes.number(-1);
    }
    return order.isEmpty() && fetch == null
        ? query
        : new SqlOrderBy(
            ordered.getParserPosition(),
            query,
            order.isEmpty() ? SqlNodeList.EMPTY : order,
            offset,
            fetch);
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
    select.getWindowList().replaceAll(laterals::in);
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
      names.addAll(labels(Nodes.all(select.getFrom())));
    } catch (UntranslatableException e) {
      // The FROM clause depends on an enclosing query and cannot be compiled alone.
      return names;
    }
    return names;
  }

  /** Returns the column labels of a rewritten query, which may refer to columns outside itself. */
  List<String> labels(SqlNode query) throws UntranslatableException, SQLException {
    return new QueryLabels(this).of(query);
  }

  CommonTables commonTables() {
    return commonTables;
  }

  /** Returns the text of a FROM clause, without the keyword. */
  String writeFrom(SqlNode from) {
    return write(Nodes.all(from)).substring("SELECT * FROM ".length());
  }

  String write(SqlNode node) {
    return dialect.write(node);
  }

  Catalog schema() {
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
