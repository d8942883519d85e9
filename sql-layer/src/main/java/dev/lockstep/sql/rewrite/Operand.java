package dev.lockstep.sql.rewrite;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.math.BigDecimal;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * An expression that has been rewritten.
 *
 * @param node null if the statement does not spell the expression, as for the columns of {@code *}
 * @param calculation how a number was computed, so that the next operator can go on from the exact
 *     value; may be null
 * @param column {@code table.column} if the expression is a column; otherwise null
 * @param constant the converted literal or the parameter inside a cast; otherwise null
 */
record Operand(
    Expression node,
    String sql,
    OperandType type,
    Calculation calculation,
    String column,
    String constant) {

  /** The maximum length of SQL that may be duplicated. Limits the growth of nested expressions. */
  static final int REPEATED_CHARACTERS_MAX = 1000;

  private static final Set<String> VOLATILE =
      Set.of("random", "randomblob", "nextval", "gen_random_uuid", "raise");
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

  /** Returns a replacement for this operand, with the given SQL wrapped in a {@link TypeMarker}. */
  Operand marked(String text, OperandType other) {
    return with(TypeMarker.around(text, other), other);
  }

  boolean is(Form form) {
    return node != null && node.ungrouped().form() == form;
  }

  boolean is(OperandType.Kind kind) {
    return type.is(kind);
  }

  /** Whether this is a calculation with a division, whose result is rounded to 15 digits. */
  boolean isQuotient() {
    return calculation != null
        && type.scale() < 0
        && !is(OperandType.Kind.REAL)
        && calculation.formula().contains("/");
  }

  /** Whether this is a text literal or a parameter, which take their type from their context. */
  boolean adapts() {
    return is(Form.STRING) || is(Form.PARAMETER);
  }

  /** The String, Long or BigDecimal of a literal; otherwise null. */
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
        || (part.form() == Form.CALL
            && (VOLATILE.contains(part.name()) || part.name().endsWith("lock")));
  }
}
