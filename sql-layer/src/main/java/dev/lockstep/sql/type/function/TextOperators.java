package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.ParameterType.ANY;
import static dev.lockstep.sql.type.function.ParameterType.TEXT;
import static dev.lockstep.sql.type.function.TextParameters.STRING;

import dev.lockstep.sql.lower.value.JsonValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Padding;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.regex.RegexFamily;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.CitextTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.Typed;
import java.util.ArrayList;
import java.util.List;

/** The operators on texts. */
final class TextOperators {
  static final List<Overload> ALL =
      List.of(
          Overload.of("||", ANY, ANY).returns(SqlType.TEXT).loweredBy(Concatenations::join),
          Likes.of(STRING, STRING).loweredBy(Likes::ofText),
          // These are ~~ and its kin.
          Likes.of(STRING, STRING)
              .when(call -> call.syntax().form() == Form.OPERATOR)
              .definedBy(call -> "((?1) " + call.name() + " (?2))"),
          takes(TEXT, TEXT)
              .named("~", "~*", "!~", "!~*")
              .returns(SqlType.BOOLEAN)
              .loweredBy(TextOperators::matches),
          Overload.of("SIMILAR TO", TEXT, TEXT, TEXT)
              .optional(1)
              .returns(SqlType.BOOLEAN)
              .loweredBy(TextOperators::similar),
          Overload.of("NOT SIMILAR TO", TEXT, TEXT, TEXT)
              .optional(1)
              .returns(SqlType.BOOLEAN)
              .loweredBy(call -> call.result("(NOT " + similar(call).sql() + ")")),
          Overload.of("%", TEXT, TEXT)
              .when(call -> call.has(TextOperators::isNoNumber))
              .definedAs(
                  "(similarity(?1, ?2) >= CAST(coalesce(nullif(current_setting("
                      + "'pg_trgm.similarity_threshold', TRUE), ''), '0.3') AS DOUBLE PRECISION))"),
          Overload.of("<->", TEXT, TEXT).definedAs("CAST(1 - similarity(?1, ?2) AS REAL)"),
          takes(ANY, ANY)
              .named("<%", "%>", "<<%", "%>>")
              .returns(call -> {
                throw Refusal.unsupported(
                    "word similarity with "
                        + call.name()
                        + " is not supported; use %, similarity() or ILIKE");
              }),
          Overload.of("@@", ANY, ANY)
              .returns(call -> {
                throw Refusal.unsupported(
                    "text search with @@ is not supported; use an FTS5 table and MATCH");
              }));

  private TextOperators() {}

  /** Between parameters and strings of digits, {@code %} remains the remainder. */
  private static boolean isNoNumber(Typed value) {
    return value.literal() instanceof String text
        ? !text.matches("[\\s\\d.eE+-]*")
        : CitextTypes.isCitext(value) || (value.is(Kind.TEXT) && !value.adapts());
  }

  private static Operand matches(Call call) throws StatementException {
    if (call.argument(1).literal() instanceof String pattern) {
      try {
        // A CHECK with a bad pattern would otherwise fail only at the first row.
        RegexFamily.validate(pattern);
      } catch (InvalidValueException e) {
        throw TypeErrors.invalid(e);
      }
    }
    List<String> texts = texts(call);
    Operand usual = test(call, texts.get(0), texts.get(1));
    return call.name().startsWith("!")
        ? usual
        : Prefilter.ofPattern(call, texts.get(0), ignoresCase(call), usual);
  }

  private static Operand similar(Call call) throws StatementException {
    List<String> texts = texts(call);
    String escape = texts.size() > 2 ? texts.get(2) : "'\\'";
    return test(
        call, texts.get(0), "lockstep_similar_pattern(" + texts.get(1) + ", " + escape + ")");
  }

  private static List<String> texts(Call call) throws StatementException {
    List<String> texts = new ArrayList<>();
    for (Operand value : JsonValues.spaced(call.context(), call.arguments())) {
      // Unlike the functions, the operators see the padding of the CHAR that they test.
      texts.add(
          texts.isEmpty() && value.type().isFixedLength()
              ? Padding.withPadding(value).sql()
              : call.converted(value, SqlType.TEXT));
    }
    return texts;
  }

  private static Operand test(Call call, String text, String pattern) throws StatementException {
    return call.callOf(
        (call.name().startsWith("!") ? "NOT " : "") + "lockstep_regexp_like",
        text,
        pattern,
        ignoresCase(call) ? "'i'" : "''");
  }

  private static boolean ignoresCase(Call call) throws StatementException {
    return call.name().endsWith("*") || CitextTypes.isCitext(call.argument(0));
  }
}
