package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.compute.LikePattern;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.translate.expand.StandardSyntax;
import java.util.List;

/**
 * Rewrites LIKE and ILIKE to GLOB, because SQLite's LIKE always ignores the case of A to Z, and
 * never of other letters. LIKE is kept for operands with the NOCASE collation, where that behavior
 * is correct.
 */
final class LikeRules {
  private LikeRules() {}

  /**
   * Whether the expression has the form {@code lockstep_ilike() || x}. SQLite has no ILIKE, so an
   * earlier step turns {@code a ILIKE x} into a LIKE with this pattern.
   */
  static boolean isIlikeMarker(Expression node) {
    return node.form() == Form.CONCATENATION
        && node.operand(0).isCallOf(StandardSyntax.ILIKE_MARKER);
  }

  /**
   * Rewrites a LIKE or ILIKE expression.
   *
   * @param operands the text, the pattern, and perhaps the escape character
   */
  static Operand like(Expression node, List<Operand> operands) throws StatementException {
    boolean ignoresCase = beginsWithMarker(node.operand(1));
    Operand pattern = operands.get(1);
    Operand escape = operands.size() > 2 ? operands.get(2) : null;
    String character = escape == null ? Coercion.literal(LikePattern.DEFAULT_ESCAPE) : escape.sql();
    String glob;
    if (pattern.literal() instanceof String text && (escape == null || escape.is(Form.STRING))) {
      glob = literal(text, escape == null ? LikePattern.DEFAULT_ESCAPE : (String) escape.literal());
    } else {
      glob = "lockstep_glob(" + pattern.sql() + ", " + character + ")";
    }
    if (!ignoresCase && operands.get(0).type().ignoresCase()) {
      if (escape == null || !"".equals(escape.literal())) {
        String sql =
            String.join(
                " ", operands.get(0).sql(), node.name(), pattern.sql(), "ESCAPE", character);
        return new Operand(node, sql, OperandType.BOOLEAN);
      }
      // SQLite's LIKE refuses an empty ESCAPE string, so use GLOB on lower-cased operands instead.
      ignoresCase = true;
    }
    String template = ignoresCase ? "lockstep_lower(%s) %s lockstep_lower(%s)" : "%s %s %s";
    String operator = node.name().replace("LIKE", "GLOB");
    return new Operand(
        node, template.formatted(operands.get(0).sql(), operator, glob), OperandType.BOOLEAN);
  }

  private static boolean beginsWithMarker(Expression pattern) {
    return switch (pattern.form()) {
      case GROUP, CONCATENATION, JSON_PATH ->
          isIlikeMarker(pattern) || beginsWithMarker(pattern.operand(0));
      default -> false;
    };
  }

  /**
   * Translates a constant LIKE pattern to a GLOB literal, whose prefix SQLite can look up in an
   * index.
   */
  private static String literal(String pattern, String escape) throws StatementException {
    try {
      return Coercion.literal(LikePattern.toGlob(pattern, escape));
    } catch (InvalidValueException e) {
      throw TypeErrors.invalid(e);
    }
  }
}
