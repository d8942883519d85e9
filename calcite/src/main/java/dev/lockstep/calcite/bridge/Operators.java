package dev.lockstep.calcite.bridge;

import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.QueryTree.Connector;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlPrefixOperator;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/** Calcite's operators for those of SQLite, and operators for what Calcite's tree cannot say. */
public final class Operators {
  /** The kind of {@code x COLLATE name}, whose only operand is x. */
  public static final SqlKind COLLATE = SqlKind.ITEM;

  /** {@code x::type}. The second operand is the type in upper case, as a string. */
  public static final SqlOperator POSTFIX_CAST = new SqlSpecialOperator("::", SqlKind.OTHER);

  /** Wraps the row count of {@code FETCH … WITH TIES}. */
  public static final SqlOperator WITH_TIES = new SqlSpecialOperator("WITH TIES", SqlKind.OTHER);

  /** {@code f(x ORDER BY keys)}. The operands are the call and the list of keys. */
  public static final SqlOperator ORDERED_CALL =
      new SqlSpecialOperator("ORDER BY", SqlKind.WITHIN_GROUP, SqlOperator.MDX_PRECEDENCE);

  /** Below addition, which has 40 in Calcite, and above predicates, which have up to 32. */
  public static final int BITS = 36;

  /** Calcite's precedence of a unary minus. */
  private static final int SIGN = 80;

  private static final SqlOperator BIT_NOT =
      new SqlPrefixOperator("~", SqlKind.OTHER, SIGN, null, null, null);

  private Operators() {}

  public static boolean isCallOf(SqlNode node, SqlOperator operator) {
    return node instanceof SqlCall call && call.getOperator().equals(operator);
  }

  static SqlOperator unary(String name) throws UntranslatableException {
    return switch (name) {
      case "+" -> SqlStdOperatorTable.UNARY_PLUS;
      case "-" -> SqlStdOperatorTable.UNARY_MINUS;
      case "~" -> BIT_NOT;
      case "NOT" -> SqlStdOperatorTable.NOT;
      case "ISNULL" -> SqlStdOperatorTable.IS_NULL;
      case "NOTNULL", "NOT NULL" -> SqlStdOperatorTable.IS_NOT_NULL;
      default -> throw new UntranslatableException("the operator " + name);
    };
  }

  static SqlOperator infix(String name) throws UntranslatableException {
    return switch (name) {
      case "+" -> SqlStdOperatorTable.PLUS;
      case "-" -> SqlStdOperatorTable.MINUS;
      case "*" -> SqlStdOperatorTable.MULTIPLY;
      case "/" -> SqlStdOperatorTable.DIVIDE;
      case "%" -> SqlStdOperatorTable.PERCENT_REMAINDER;
      case "||" -> SqlStdOperatorTable.CONCAT;
      case "=", "==" -> SqlStdOperatorTable.EQUALS;
      case "<>", "!=" -> SqlStdOperatorTable.NOT_EQUALS;
      case "<" -> SqlStdOperatorTable.LESS_THAN;
      case "<=" -> SqlStdOperatorTable.LESS_THAN_OR_EQUAL;
      case ">" -> SqlStdOperatorTable.GREATER_THAN;
      case ">=" -> SqlStdOperatorTable.GREATER_THAN_OR_EQUAL;
      case "AND" -> SqlStdOperatorTable.AND;
      case "OR" -> SqlStdOperatorTable.OR;
      case "IN" -> SqlStdOperatorTable.IN;
      case "NOT IN" -> SqlStdOperatorTable.NOT_IN;
      case "LIKE" -> SqlStdOperatorTable.LIKE;
      case "NOT LIKE" -> SqlStdOperatorTable.NOT_LIKE;
      case "BETWEEN" -> SqlStdOperatorTable.BETWEEN;
      case "NOT BETWEEN" -> SqlStdOperatorTable.NOT_BETWEEN;
      case "BETWEEN SYMMETRIC" -> SqlStdOperatorTable.SYMMETRIC_BETWEEN;
      case "NOT BETWEEN SYMMETRIC" -> SqlStdOperatorTable.SYMMETRIC_NOT_BETWEEN;

      case "&", "|", "<<", ">>" -> binary(name, BITS);
      case "->", "->>" -> binary(name, SqlStdOperatorTable.CONCAT.getLeftPrec());
      default -> throw new UntranslatableException("the operator " + name);
    };
  }

  static SqlOperator of(Connector connector) {
    return switch (connector) {
      case NEXT_ROW, UNION_ALL -> SqlStdOperatorTable.UNION_ALL;
      case UNION -> SqlStdOperatorTable.UNION;
      case INTERSECT_ALL -> SqlStdOperatorTable.INTERSECT_ALL;
      case INTERSECT -> SqlStdOperatorTable.INTERSECT;
      case EXCEPT_ALL -> SqlStdOperatorTable.EXCEPT_ALL;
      case EXCEPT -> SqlStdOperatorTable.EXCEPT;
    };
  }

  private static SqlOperator binary(String symbol, int precedence) {
    return new SqlBinaryOperator(symbol, SqlKind.OTHER, precedence, true, null, null, null);
  }
}
