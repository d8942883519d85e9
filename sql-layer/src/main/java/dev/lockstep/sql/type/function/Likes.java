package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.TextParameters.STRING;

import dev.lockstep.sql.lower.value.CitextValues;
import dev.lockstep.sql.lower.value.JsonValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Padding;
import dev.lockstep.sql.runtime.compute.LikePattern;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeErrors;
import java.util.ArrayList;
import java.util.List;

/**
 * Lowers LIKE and ILIKE to GLOB, because SQLite's LIKE always ignores the case of A to Z, and never
 * of other letters. LIKE stays for a text with the collation NOCASE, where that is right.
 */
final class Likes {
  private Likes() {}

  /** Begins an overload of the four operators, which take a pattern and an escape character. */
  static Overload of(ParameterType text, ParameterType pattern) {
    return takes(text, pattern, STRING)
        .optional(1)
        .named("LIKE", "NOT LIKE", "ILIKE", "NOT ILIKE")
        .when(call -> call.syntax().form() == Form.LIKE)
        .returns(SqlType.BOOLEAN);
  }

  static Operand ofText(Call call) throws StatementException {
    List<Operand> spaced = JsonValues.spaced(call.context(), operands(call));
    return toGlob(call, Concatenations.toTexts(call, Padding.forLike(spaced)));
  }

  static Operand ofCitext(Call call) throws StatementException {
    List<Operand> folded = new ArrayList<>();
    for (Operand text : Concatenations.toTexts(call, operands(call))) {
      folded.add(Operand.of(CitextValues.lowerCase(text).sql(), SqlType.TEXT));
    }
    return toGlob(call, folded);
  }

  /**
   * Stored definitions have even a literal pattern of ILIKE as a text that is translated for each
   * row.
   */
  private static List<Operand> operands(Call call) throws StatementException {
    List<Operand> operands = new ArrayList<>(call.arguments());
    if (isIlike(call)) {
      Operand pattern = operands.get(1);
      boolean hasParentheses =
          call.node().written().form() == Form.LIKE
              && pattern.bound().contains(part -> part.form() == Form.JSON_PATH);
      if (hasParentheses) {
        pattern = pattern.at(pattern.node(), "(" + pattern.sql() + ")");
      }
      operands.set(1, Operand.of(call.converted(pattern, SqlType.TEXT), SqlType.TEXT));
    }
    return operands;
  }

  private static boolean isIlike(Call call) {
    return call.name().endsWith("ILIKE");
  }

  private static Operand toGlob(Call call, List<Operand> operands) throws StatementException {
    Operand text = operands.get(0);
    Operand pattern = operands.get(1);
    Operand escape = operands.size() > 2 ? operands.get(2) : null;
    String character = escape == null ? Coercion.literal(LikePattern.DEFAULT_ESCAPE) : escape.sql();
    Object knownEscape = escape == null ? LikePattern.DEFAULT_ESCAPE : escape.literal();
    String glob =
        pattern.literal() instanceof String literal && knownEscape instanceof String known
            ? constant(literal, known)
            : "lockstep_glob(" + pattern.sql() + ", " + character + ")";
    // SQLite's LIKE refuses an empty ESCAPE.
    if (!isIlike(call) && text.type().ignoresCase() && !"".equals(knownEscape)) {
      return call.result(
          String.join(" ", text.sql(), call.name(), pattern.sql(), "ESCAPE", character));
    }
    String folding = isIlike(call) || text.type().ignoresCase() ? "lockstep_lower" : "";
    String subject = folding.isEmpty() ? text.sql() : AsciiCase.lower(call, text);
    boolean isNegated = call.name().startsWith("NOT");
    String match = subject + (isNegated ? " NOT GLOB " : " GLOB ") + folded(folding, glob);
    String range =
        isNegated || !(knownEscape instanceof String)
            ? null
            : PrefixRange.of(call, subject, pattern.sql(), character, folding);
    return call.result(range == null ? match : "(%s AND %s)".formatted(match, range));
  }

  private static String folded(String function, String sql) {
    return function.isEmpty() ? sql : function + "(" + sql + ")";
  }

  /** Translates a constant pattern to a literal, whose prefix SQLite can look up in an index. */
  private static String constant(String pattern, String escape) throws StatementException {
    try {
      return Coercion.literal(LikePattern.toGlob(pattern, escape));
    } catch (InvalidValueException e) {
      throw TypeErrors.invalid(e);
    }
  }
}
