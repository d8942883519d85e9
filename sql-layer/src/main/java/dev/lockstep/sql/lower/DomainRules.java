package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.compute.StandardFunctions;
import dev.lockstep.sql.runtime.compute.ValueRange;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;

/**
 * Rewrites function calls whose out-of-range arguments SQLite and PostgreSQL treat differently. For
 * example, {@code sqrt(-1)} is NULL in SQLite but an error in PostgreSQL.
 */
final class DomainRules {
  private static final String SUBSTRING_BOUND = "lockstep_substring_bound";

  private DomainRules() {}

  /**
   * Wraps a call of a math function so that invalid arguments, as in {@code sqrt(-1)}, cause an
   * error. SQLite alone would return NULL or infinity.
   */
  static Operand finite(Operand call, List<Operand> arguments) {
    String name = call.node().name();
    List<String> values = arguments.stream().map(argument -> "(" + argument.sql() + ")").toList();
    if (!call.isRepeatable()) {
      return call.marked(
          "lockstep_math('" + name + "', " + String.join(", ", values) + ")", call.type());
    }
    String violation =
        "coalesce(abs(%s) = 9e999, %s NOTNULL)".formatted(call.sql(), String.join(" + ", values));
    return call.marked(
        RuntimeCheck.around(call.sql(), violation, StandardFunctions.outsideDomain(name)),
        call.type());
  }

  /**
   * Rewrites {@code substr} and {@code substring} so that a negative start or length does not count
   * backwards, as it would in SQLite. Refuses {@code substr(s, -n)}, whose author expects the last
   * n characters.
   */
  static void substring(RewriteContext context, Expression call, List<Operand> arguments)
      throws StatementException {
    Operand start = arguments.get(1);
    boolean hasMinusSign =
        (start.is(Form.SIGN) || start.is(Form.NUMBER))
            && start.node().ungrouped().name().startsWith("-");
    if (call.isCallOf("substr") && hasMinusSign) {
      throw Refusal.unsupported(
          "substr() with a negative start counts from the end in SQLite, but not in PostgreSQL;"
              + " write right(s, n)");
    } else if (call.isCallOf("substring") && start.is(Kind.TEXT)) {
      throw Refusal.unsupported("write substring(s FROM pattern FOR escape), or give integers");
    } else if (start.node().ungrouped().isCallOf("likely")) {
      // The translations of right() mark their negative start with likely(), which PostgreSQL
      // lacks. A start computed from length(s) would evaluate s twice, and s may call nextval().
      return;
    } else if (call.operand(0).contains(part -> part.isCallOf("zeroblob"))) {
      // Hibernate and jOOQ emulate lpad() with zeroblob(), which PostgreSQL lacks. They expect an
      // empty string for a negative length.
      return;
    }
    for (Operand bound : arguments.subList(1, arguments.size())) {
      if (mayBeNegative(bound.node().ungrouped())) {
        boolean clamps = arguments.size() == 2 && !bound.is(Kind.TEXT);
        context.put(
            bound.with(clamps ? "max(" + bound.sql() + ", 1)" : notNegative(bound), bound.type()));
      }
    }
  }

  /** Makes {@code json_array_length} fail for a value that is no array, instead of returning 0. */
  static Operand arrayLength(Expression call, Operand json) {
    // Appending an element changes only arrays, so any other value gives -1.
    String sql = "json_array_length(json_insert(" + json.sql() + ", '$[#]', 0)) - 1";
    return RuntimeCheck.within(
        new Operand(call, sql, OperandType.INTEGER), ValueRange.ARRAY_LENGTH);
  }

  /** Makes {@code date(text)} fail where SQLite would return NULL or another day than written. */
  static Operand dateOfText(Operand call, Operand text) {
    if (!call.isRepeatable()) {
      return call.marked("lockstep_cast(" + text.sql() + ", 'DATE')", OperandType.DATE);
    }
    InvalidValueException error =
        new InvalidValueException(
            InvalidValueException.DATETIME_FORMAT,
            "the argument of date() is no valid date in UTC; cast it to DATE or TIMESTAMPTZ");
    String violation = call.sql() + " IS NOT substr(" + text.sql() + ", 1, 10)";
    return call.marked(RuntimeCheck.around(call.sql(), violation, error), OperandType.DATE);
  }

  /** Accepts {@code percentile_disc} for the fractions at which SQLite picks PostgreSQL's row. */
  static Operand discretePercentile(Operand call, Operand fraction) throws StatementException {
    if (fraction.literal() instanceof Number number
        && List.of(0.0, 0.5, 1.0).contains(number.doubleValue())) {
      return call.marked(call.sql(), call.type());
    }
    throw Refusal.unsupported(
        "percentile_disc() supports only 0, 0.5 and 1; use percentile_cont(), or select the least"
            + " value whose cume_dist() reaches the fraction");
  }

  /**
   * Whether SQLite's {@code format} will do, because each placeholder is {@code %s} and has a
   * value. Refuses the placeholders that only SQLite knows.
   */
  static boolean isSqliteFormat(List<Operand> arguments) throws StatementException {
    if (!(arguments.get(0).literal() instanceof String format) || format.isEmpty()) {
      return false;
    } else if (format.replaceAll("%%|%[-$\\d]*+[sIL]", "").contains("%")) {
      throw Refusal.unsupported(
          "format() knows %s, %I, %L and %%; for SQLite's formats, write printf()");
    }
    String[] texts = format.replace("%%", "").split("%s", -1);
    return texts.length <= arguments.size() && !String.join("", texts).contains("%");
  }

  private static String notNegative(Operand bound) {
    return bound.isRepeatable() && bound.type().isNumber()
        ? RuntimeCheck.around(
            bound.sql(), "(" + bound.sql() + ") < 0", StandardFunctions.negativeSubstringBound())
        : SUBSTRING_BOUND + "(" + bound.sql() + ")";
  }

  private static boolean mayBeNegative(Expression value) {
    if (value.form() == Form.NUMBER) {
      return value.name().startsWith("-");
    }
    return value.isCallOf("max")
        ? value.operands().stream().allMatch(DomainRules::mayBeNegative)
        : !value.isCallOf(SUBSTRING_BOUND) && !RuntimeCheck.isCheck(value);
  }
}
