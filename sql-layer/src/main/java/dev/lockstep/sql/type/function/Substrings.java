package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.ParameterType.TEXT;
import static dev.lockstep.sql.type.function.TextParameters.STRING;
import static dev.lockstep.sql.type.function.TextParameters.WHOLE;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RuntimeCheck;
import dev.lockstep.sql.runtime.compute.StandardFunctions;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The overloads of {@code substr} and {@code substring} for texts. */
final class Substrings {
  private static final String BOUND = "lockstep_substring_bound";

  private Substrings() {}

  /** Returns the overload for {@code FROM} and {@code FOR}. */
  static Overload byKeywords() {
    return takes(STRING, WHOLE, WHOLE)
        .optional(1)
        .when(Substrings::hasKeywords)
        .definedBy(Substrings::definition);
  }

  /** Returns the overload for a regular expression. */
  static Overload byPattern() {
    return takes(TEXT, TEXT)
        .when(Substrings::hasPattern)
        .returns(SqlType.TEXT)
        .loweredBy(call -> call.callOf("lockstep_regexp_extract", call.converted()));
  }

  /** Returns the overload for a start and a length. */
  static Overload byPosition() {
    return takes(STRING, WHOLE, WHOLE)
        .optional(1)
        .when(call -> !hasKeywords(call) && !hasPattern(call))
        .returns(Substrings::type)
        .loweredBy(Substrings::lower);
  }

  static boolean hasKeywords(Application call) {
    return !Set.of(",", ", ,").contains(call.separators());
  }

  private static boolean hasPattern(Application call) {
    return call.name().equals("substring")
        && call.separators().equals(",")
        && call.type(1).is(Kind.TEXT);
  }

  static String template(String start, String length) {
    return "substr(?1, max(%1$s, 1), max(0, %1$s + %2$s - max(%1$s, 1)))".formatted(start, length);
  }

  private static String definition(Application call) throws StatementException {
    String separators = call.separators();
    if (separators.equals("FROM") && call.facts(1).literal() != null) {
      return "lockstep_regexp_extract(?1, ?2)";
    } else if (separators.equals("FROM FOR")
        && call.facts(1).isPattern()
        && call.facts(2).isPattern()) {
      return "lockstep_regexp_extract(?1, lockstep_similar_pattern(?2, ?3))";
    }
    String template =
        switch (separators) {
          case "FROM" -> call.template();
          case "FOR" -> template("1", checkedLength(call, 1));
          case "FROM FOR", "FROM ,", ", FOR" -> template("?2", checkedLength(call, 2));
          case "FOR FROM" -> template("?3", checkedLength(call, 1));
          default -> throw call.malformed();
        };
    if (call.facts(1).isPattern() || call.facts(call.size() - 1).isPattern()) {
      throw Refusal.unsupported("SUBSTRING takes integers, or FROM and a pattern");
    }
    return template;
  }

  /**
   * Makes a negative length fail, except where other programs, which lack the check, evaluate it.
   */
  private static String checkedLength(Application call, int index) {
    Bound length = call.operand(index);
    boolean isUnsigned = length.form() == Form.NUMBER && !length.name().startsWith("-");
    String place = "?" + (index + 1);
    return call.site().isPortable() || isUnsigned ? place : BOUND + "(" + place + ")";
  }

  /** Refuses {@code substr(s, -n)}, whose author expects the last n characters. */
  private static SqlType type(Application call) throws StatementException {
    Bound start = call.operand(1).ungrouped();
    boolean hasMinusSign =
        (start.is(Form.SIGN) || start.is(Form.NUMBER)) && start.name().startsWith("-");
    if (call.name().equals("substr") && hasMinusSign) {
      throw Refusal.unsupported(
          "substr() with a negative start counts from the end in SQLite, but not in PostgreSQL;"
              + " write right(s, n)");
    } else if (call.name().equals("substring") && start.is(Kind.TEXT)) {
      throw Refusal.unsupported("write substring(s FROM pattern FOR escape), or give integers");
    }
    return TextCalls.ofText(call, SqlType.TEXT);
  }

  /** Keeps a negative start or length from counting backwards, as it would in SQLite. */
  private static Operand lower(Call call) throws StatementException {
    List<Operand> values = new ArrayList<>(TextCalls.withoutPadding(call.arguments()));
    if (countsBackwards(call.node())) {
      return call.keep(values);
    }
    for (int i = 1; i < values.size(); i++) {
      Operand bound = values.get(i);
      if (mayBeNegative(bound.bound().ungrouped())) {
        boolean clamps = values.size() == 2 && !bound.is(Kind.TEXT);
        values.set(
            i,
            bound.with(clamps ? "max(" + bound.sql() + ", 1)" : notNegative(bound), bound.type()));
      }
    }
    return call.keep(values);
  }

  /** Whether the call asks for SQLite's meaning, with a function that PostgreSQL lacks. */
  private static boolean countsBackwards(Bound call) {
    // The templates of right() mark their negative start with likely(). A start computed from
    // length(s) would evaluate s twice, and s may call nextval().
    return call.operand(1).ungrouped().isCallOf("likely")
        // Hibernate and jOOQ emulate lpad() so. They expect an empty text for a negative length.
        || call.operand(0).contains(part -> part.isCallOf("zeroblob"));
  }

  private static String notNegative(Operand bound) {
    return bound.isRepeatable() && bound.type().isNumber()
        ? RuntimeCheck.around(
            bound.sql(), "(" + bound.sql() + ") < 0", StandardFunctions.negativeSubstringBound())
        : BOUND + "(" + bound.sql() + ")";
  }

  private static boolean mayBeNegative(Bound value) {
    if (value.form() == Form.NUMBER) {
      return value.name().startsWith("-");
    }
    return value.isCallOf("max")
        ? value.operands().stream().allMatch(Substrings::mayBeNegative)
        : !value.isCallOf(BOUND) && !RuntimeCheck.isCheck(value);
  }
}
