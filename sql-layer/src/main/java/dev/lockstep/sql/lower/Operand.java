package dev.lockstep.sql.lower;

import dev.lockstep.sql.function.FunctionTable;
import dev.lockstep.sql.function.SqlFunction;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * An expression after rewriting: its new SQL and its inferred type.
 *
 * @param node the original syntax node; null if the expression does not appear in the SQL, as for
 *     the columns of {@code *}
 * @param calculation the arithmetic that produced the value, which an enclosing operator can extend
 *     without intermediate rounding; may be null
 * @param column {@code table.column} if the expression is a column; otherwise null
 * @param constant for a cast of a literal or parameter, the SQL of the converted value without the
 *     cast; otherwise null
 */
record Operand(
    Expression node,
    String sql,
    OperandType type,
    Calculation calculation,
    String column,
    String constant) {

  /**
   * The maximum length of an expression that the rewriter may emit more than once, for example in
   * an overflow check. Without a limit, nested expressions would grow exponentially.
   */
  static final int REPEATED_CHARACTERS_MAX = 1000;

  private static final Pattern DECIMAL =
      Pattern.compile("-?(?=\\.?\\d)\\d{0,100}+\\.?\\d{0,100}+(?:[eE][+-]?\\d{1,2})?");

  Operand(Expression node, String sql, OperandType type) {
    this(node, sql, type, null, null, null);
  }

  /** Returns a copy of this operand with another syntax node and SQL string. */
  Operand at(Expression other, String text) {
    return new Operand(other, text, type, calculation, column, constant);
  }

  Operand with(String text, OperandType other) {
    return new Operand(node, text, other);
  }

  /**
   * Returns a copy of this operand with new SQL and a new type. The SQL is wrapped in a {@link
   * TypeMarker}, a cast that records the type.
   */
  Operand marked(String text, OperandType other) {
    return with(TypeMarker.around(text, other), other);
  }

  boolean is(Form form) {
    return node != null && node.ungrouped().form() == form;
  }

  boolean is(OperandType.Kind kind) {
    return type.is(kind);
  }

  /**
   * Returns whether this operand is the result of decimal arithmetic that includes a division. Such
   * a result has no fixed scale, and is rounded to 15 digits.
   */
  boolean isQuotient() {
    return calculation != null
        && type.scale() < 0
        && !is(OperandType.Kind.REAL)
        && calculation.formula().contains("/");
  }

  /**
   * Returns whether this is a string literal or a parameter. Both take their type from their
   * context: in {@code due_date = ?}, the parameter is a date.
   */
  boolean adapts() {
    return is(Form.STRING) || is(Form.PARAMETER);
  }

  /**
   * Returns this operand's value as a String, Long or BigDecimal if it is a literal, otherwise
   * null.
   */
  Object literal() {
    return is(Form.STRING)
        ? node.ungrouped().name()
        : is(Form.NUMBER) ? parseNumber(node.ungrouped().name()) : null;
  }

  /**
   * Parses a numeric literal to a Long or BigDecimal. Returns null for hexadecimal and extreme
   * numbers, which are left to SQLite.
   */
  static Object parseNumber(String written) {
    String digits = written.replace("_", "");
    if (!DECIMAL.matcher(digits).matches()) {
      return null;
    }
    BigDecimal number = new BigDecimal(digits);
    boolean integer =
        digits.chars().noneMatch(c -> c == '.' || c > '9')
            && number.toBigInteger().bitLength() < Long.SIZE;
    return integer ? (Object) number.longValue() : number.setScale(Math.max(0, number.scale()));
  }

  /**
   * Returns whether the operand's SQL may be duplicated: it is short, and has no parameter,
   * subquery or volatile function.
   */
  boolean isRepeatable() {
    return sql.length() <= REPEATED_CHARACTERS_MAX
        && (node == null || !node.contains(Operand::prohibitsRepetition));
  }

  private static boolean prohibitsRepetition(Expression part) {
    return part.form() == Form.PARAMETER
        || part.query() != null
        || FunctionTable.isCallOf(part, SqlFunction::isVolatile);
  }
}
