package dev.lockstep.calcite.standard;

import dev.lockstep.sql.text.SqlNames;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;

/**
 * Alternatives to the templates in {@link Functions} for calls with a volatile operand. They
 * mention the main operand only once; {@link Volatility} refuses the repetitions that remain.
 *
 * <p>{@code likely()} lets the bounds of {@code substr} be negative in the standard mode too.
 */
final class SingleUseTemplates {
  /** As the length of {@code substr}, selects all characters before the start. */
  private static final String ALL_BEFORE = "-1000000000000000";

  /** ?2 if it is negative, and otherwise ?2 + 1, because halves are rounded away from zero. */
  private static final String CUT = "round(CAST(?2 AS BIGINT) + 0.5)";

  private SingleUseTemplates() {}

  /** Returns the template for a call of the lower-case function name, or null if there is none. */
  static String of(String name, List<SqlNode> operands) {
    return switch (name + "/" + operands.size()) {
      case "left/2" -> "substr(?1, likely(" + CUT + "), " + ALL_BEFORE + ")";
      case "chr/1" -> "nullif(\"char\"(?1), \"char\"(0))";
      case "right/2" -> right(operands.get(1));
      case "repeat/2" ->
          "replace(substr(printf('.%' || max(CAST(?2 AS BIGINT), 0) || 's', ''), 2), ' ', ?1)";
      case "lpad/2" -> leftPad("' '");
      case "lpad/3" -> isOneCharacter(operands.get(2)) ? leftPad("?3") : null;
      case "rpad/2" -> rightPad("' '");
      case "rpad/3" -> rightPad("?3");
      // Appending the noncharacter U+10FFFF makes an empty text give 0.
      case "ascii/1" -> "CAST(unicode(CAST(?1 AS text) || \"char\"(1114111)) % 1114111 AS INTEGER)";
      // Round to 15 digits, because 19.99 * 100 is slightly below 1999. printf() would turn NULL
      // into 0, so 1e308 stands in for NULL.
      case "trunc/2", "truncate/2" ->
          "CAST(trunc(nullif(CAST(printf('%.15g', coalesce((?1) * pow(10, ?2), 1e308)) AS REAL),"
              + " 1e308)) * pow(10, max(-(?2), 0)) / pow(10, max(?2, 0)) AS REAL)";
      case "cbrt/1" -> isNeverNegative(operands.get(0)) ? "pow(?1, 1.0 / 3)" : null;
      case "width_bucket/4" ->
          "CAST(max(-1, min(?4, floor((((?1) - (?2)) * 1.0 * (?4)) / ((?3) - (?2)))))"
              + " AS INTEGER) + 1";
      default -> null;
    };
  }

  /**
   * Translates {@code trunc(value, digits)}. Large random integers keep their digits; other values
   * use the given floating-point template.
   */
  static SqlNode truncate(String template, SqlNode value, SqlNode digits) {
    if (!hasFixedType(value)) {
      return Template.fill(template, value, digits);
    }
    return Template.fill(
        "CASE WHEN typeof(?3) = 'integer' AND ?2 >= -18"
            + " AND (?2 < 0 OR abs(?3 * pow(10, ?2)) >= 1e15) THEN ?1 / ?4 * ?4 ELSE "
            + template
            + " END",
        value,
        digits,
        Volatility.repeatable(value),
        Template.fill("CAST(pow(10, max(-(?1), 0)) AS BIGINT)", digits));
  }

  /** Whether one draw tells the type of the next. Products are excluded, as they often overflow. */
  private static boolean hasFixedType(SqlNode node) {
    if (!(node instanceof SqlCall call) || !Volatility.isVolatile(call)) {
      return true;
    }
    return switch (SqlNames.lower(call.getOperator().getName())) {
      case "random", "abs", "+", "-", "/", "%" ->
          call.getOperandList().stream().allMatch(SingleUseTemplates::hasFixedType);
      default -> false;
    };
  }

  private static String right(SqlNode count) {
    // No start selects the last 0 characters, so a volatile count needs a temporary last character.
    return Volatility.isVolatile(count)
        ? "substr(substr(CAST(?1 AS text) || '.', likely(-round(%s - 0.5))), likely(-1), %s)"
            .formatted(CUT, ALL_BEFORE)
        : "substr(?1, likely(CASE WHEN ?2 > 0 THEN -(?2) WHEN ?2 < 0 THEN 1 - (?2)"
            + " WHEN ?2 = 0 THEN 2147483647 END))";
  }

  private static String leftPad(String with) {
    return "substr(" + filling(with) + " || substr(?1, 1, max(0, ?2)), likely(-(?2)))";
  }

  private static String rightPad(String with) {
    return "substr(CAST(?1 AS text) || " + filling(with) + ", 1, max(0, ?2))";
  }

  private static String filling(String with) {
    return "replace(hex(zeroblob(max(0, ?2))), '00', " + with + ")";
  }

  private static boolean isOneCharacter(SqlNode node) {
    String text = Casts.textOf(node);
    return text != null && text.codePointCount(0, text.length()) == 1;
  }

  private static boolean isNeverNegative(SqlNode node) {
    if (!(node instanceof SqlCall call)) {
      return node instanceof SqlNumericLiteral number && number.bigDecimalValue().signum() >= 0;
    }
    return switch (call.getKind()) {
      case MOD -> isNeverNegative(call.operand(0));
      case PLUS, TIMES, DIVIDE ->
          call.getOperandList().stream().allMatch(SingleUseTemplates::isNeverNegative);
      default -> call.getOperator().isName("abs", false);
    };
  }
}
