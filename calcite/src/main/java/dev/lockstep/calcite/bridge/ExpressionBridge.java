package dev.lockstep.calcite.bridge;

import static org.apache.calcite.sql.parser.SqlParserPos.ZERO;

import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/** Builds Calcite's nodes for expressions. Parentheses leave no node. */
final class ExpressionBridge {

  /** SQLite itself allows expressions half as deep. */
  private static final int DEPTH_MAX = 2_000;

  private final Bridge queries;
  private final CallBridge calls;

  private int depth;

  ExpressionBridge(String sql, Bridge queries) {
    this.queries = queries;
    this.calls = new CallBridge(sql, this);
  }

  /** Returns null for null. */
  SqlNode of(Expression node) throws UntranslatableException {
    if (node == null) {
      return null;

    } else if (++depth > DEPTH_MAX) {
      throw new InvalidStatementException(
          SqlState.STATEMENT_TOO_COMPLEX.code(), "the statement is nested too deeply");
    }
    SqlNode built = build(node.ungrouped());
    depth--;
    return built;
  }

  SqlNodeList list(List<Expression> items) throws UntranslatableException {
    SqlNodeList list = new SqlNodeList(ZERO);
    for (Expression item : items) {
      list.add(of(item));
    }
    return list;
  }

  SqlCall call(SqlOperator operator, List<Expression> operands) throws UntranslatableException {
    return operator.createCall(ZERO, list(operands).getList());
  }

  private SqlNode build(Expression node) throws UntranslatableException {
    String name = node.name();
    return switch (node.form()) {
      case NULL -> SqlLiteral.createNull(ZERO);
      case NUMBER -> Literals.number(name);
      case STRING -> Literals.text(name);
      case BLOB -> Literals.blob(name);
      case TYPED_LITERAL -> Literals.typed(name, node.operand(0).name());
      case INTERVAL -> Literals.interval(of(node.operand(0)), name);
      case PARAMETER -> new SqlDynamicParam(Integer.parseInt(name), ZERO);
      case NOW -> Identifiers.word(name);
      case COLUMN -> column(node);
      case STAR -> Identifiers.star(node.qualifier());
      case ROW -> call(SqlStdOperatorTable.ROW, node.operands());
      case COLLATE ->
          Opaque.call(Operators.COLLATE, Opaque.ATOM, of(node.operand(0)), collateClause(name));
      case SIGN -> signed(name, of(node.operand(0)));
      case ARITHMETIC, BITWISE, CONCATENATION, JSON_PATH, LIKE, PREDICATE, OPERATOR ->
          operation(node);
      case COMPARISON -> comparison(node);
      case SEARCHED_CASE, SIMPLE_CASE -> choice(node);
      case CAST -> cast(node);
      case POSTFIX_CAST ->
          Operators.POSTFIX_CAST.createCall(
              ZERO, of(node.operand(0)), Literals.text(SqlNames.upper(name)));
      case CALL -> calls.call(node);
      case WINDOW -> calls.window(node);
      case SORT_KEY -> sortKey(of(node.operand(0)), (Detail.Order) node.detail());
      case SUBQUERY -> Opaque.call(SqlKind.SCALAR_QUERY, Opaque.ATOM, queries.query(node.query()));
      case EXISTS -> SqlStdOperatorTable.EXISTS.createCall(ZERO, queries.query(node.query()));
      case QUANTIFIED -> members(node.operands());
      case GROUPING -> grouping(node);
      case KEYWORD -> throw new UntranslatableException(name + " in place of a value");
      case SUBSCRIPT -> throw new UntranslatableException("a subscript; for JSON, use -> or ->>");
      default -> throw new UntranslatableException(node.form().name().replace('_', ' '));
    };
  }

  private static SqlNode column(Expression node) throws UntranslatableException {
    if (node.name().isEmpty()) {
      // Calcite would take the empty name for a star.
      throw new UntranslatableException("a column whose name is empty");
    }
    return switch (wordOf(node)) {
      case "TRUE" -> SqlLiteral.createBoolean(true, ZERO);
      case "FALSE" -> SqlLiteral.createBoolean(false, ZERO);
      case "LOCALTIME", "LOCALTIMESTAMP" -> Identifiers.word(node.name());
      default ->
          Identifiers.of(((Detail.Column) node.detail()).schema(), node.qualifier(), node.name());
    };
  }

  /** Returns the node in upper case if it is one word without quotes, or else an empty string. */
  private static String wordOf(Expression node) {
    boolean isBareName =
        node.detail() instanceof Detail.Column column
            && column.quote().isEmpty()
            && node.qualifier() == null;
    return isBareName || node.form() == Form.NULL ? SqlNames.upper(node.name()) : "";
  }

  private static SqlNode signed(String sign, SqlNode operand) throws UntranslatableException {
    if (operand instanceof SqlNumericLiteral number) {
      return sign.equals("-") ? SqlLiteral.createNegative(number, ZERO) : number;
    }
    return Operators.unary(sign).createCall(ZERO, operand);
  }

  private SqlNode operation(Expression node) throws UntranslatableException {
    String name = node.name();
    int count = node.operands().size();
    if (count == 2 && Stream.of("GLOB", "REGEXP", "MATCH", "ILIKE").anyMatch(name::endsWith)) {
      return Opaque.call(
          SqlKind.LIKE, Operators.BITS, "(", of(node.operand(0)), name, of(node.operand(1)), ")");
    }
    return call(count == 1 ? Operators.unary(name) : Operators.infix(name), node.operands());
  }

  private SqlNode comparison(Expression node) throws UntranslatableException {
    if (node.detail() instanceof Detail.Is is) {
      return is(node, is);
    }
    SqlOperator operator = Operators.infix(node.name());
    List<Expression> right = node.operands().subList(1, node.operands().size());
    if (node.name().endsWith("IN")) {
      return operator.createCall(ZERO, of(node.operand(0)), members(right));
    } else if (right.get(0).form() == Form.QUANTIFIED) {
      operator =
          right.get(0).name().equals("ALL")
              ? SqlStdOperatorTable.all(operator.getKind())
              : SqlStdOperatorTable.some(operator.getKind());
    }
    return call(operator, node.operands());
  }

  private SqlNode is(Expression node, Detail.Is is) throws UntranslatableException {
    boolean differs = is.not() != is.distinctFrom();
    SqlOperator test =
        switch (is.distinctFrom() ? "" : wordOf(node.operand(1))) {
          case "NULL" -> differs ? SqlStdOperatorTable.IS_NOT_NULL : SqlStdOperatorTable.IS_NULL;
          case "TRUE" -> differs ? SqlStdOperatorTable.IS_NOT_TRUE : SqlStdOperatorTable.IS_TRUE;
          case "FALSE" -> differs ? SqlStdOperatorTable.IS_NOT_FALSE : SqlStdOperatorTable.IS_FALSE;
          default -> null;
        };
    return test != null
        ? test.createCall(ZERO, of(node.operand(0)))
        : call(
            differs
                ? SqlStdOperatorTable.IS_DISTINCT_FROM
                : SqlStdOperatorTable.IS_NOT_DISTINCT_FROM,
            node.operands());
  }

  /** Builds the query or the list after IN, ANY or ALL. */
  private SqlNode members(List<Expression> members) throws UntranslatableException {
    return members.size() == 1 && members.get(0).ungrouped().form() == Form.SUBQUERY
        ? queries.query(members.get(0).ungrouped().query())
        : list(members);
  }

  private SqlNode choice(Expression node) throws UntranslatableException {
    SqlNodeList operands = list(node.operands());
    int next = 0;
    SqlNode value = node.form() == Form.SIMPLE_CASE ? operands.get(next++) : null;
    SqlNodeList when = new SqlNodeList(ZERO);
    SqlNodeList then = new SqlNodeList(ZERO);
    while (next + 1 < operands.size()) {
      when.add(operands.get(next++));
      then.add(operands.get(next++));
    }
    SqlNode otherwise = next < operands.size() ? operands.get(next) : SqlLiteral.createNull(ZERO);
    return new SqlCase(ZERO, value, when, then, otherwise);
  }

  /** The whole type becomes one name, because SQLite accepts any words there. */
  private SqlNode cast(Expression node) throws UntranslatableException {
    SqlTypeNameSpec type = new SqlUserDefinedTypeNameSpec(Literals.typeName(node.name()), ZERO);
    return SqlStdOperatorTable.CAST.createCall(
        ZERO, of(node.operand(0)), new SqlDataTypeSpec(type, ZERO));
  }

  private static SqlNode sortKey(SqlNode value, Detail.Order order) {
    SqlNode key = order.descending() ? SqlStdOperatorTable.DESC.createCall(ZERO, value) : value;
    if (order.nulls() == null) {
      return key;
    }
    return (order.nulls() == Detail.Nulls.NULLS_FIRST
            ? SqlStdOperatorTable.NULLS_FIRST
            : SqlStdOperatorTable.NULLS_LAST)
        .createCall(ZERO, key);
  }

  private SqlNode grouping(Expression node) throws UntranslatableException {
    SqlOperator operator =
        switch (node.name()) {
          case "ROLLUP" -> SqlStdOperatorTable.ROLLUP;
          case "CUBE" -> SqlStdOperatorTable.CUBE;
          default -> SqlStdOperatorTable.GROUPING_SETS;
        };
    return call(operator, node.operands());
  }

  /** The results of a lowered view may have the stored clause of a collation that SQLite lacks. */
  private static String collateClause(String name) {
    Collation collation =
        name.equals("C") || name.endsWith(Collation.ICU_SUFFIX) ? Collations.builtIn(name) : null;
    return collation == null
        ? "COLLATE " + Words.name(SqlNames.upper(name))
        : Collations.storedClause(collation);
  }
}
