package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RowRules;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.JsonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rule that looks for a substring before Java parses a document or an array, or matches a
 * regular expression. It relies on the normal forms in which JSONB and arrays are stored. Each
 * method returns the call, whose SQL is otherwise {@code usual}.
 */
final class Prefilter {
  /**
   * The plain characters with which a pattern starts. A quantifier takes the last one away, also
   * from behind a comment.
   */
  private static final Pattern LITERAL_START =
      Pattern.compile("(?:\\^|\\.\\*)?+((?:[\\w @,:/=-](?![*?{]|\\(\\?#))++)[^|]*+");

  private Prefilter() {}

  /**
   * A document has the last value of a part that it contains, with the key. Only the zeros at the
   * end of a number may differ. For <code>{"a": [1], "b": 2.50}</code>, this looks for {@code "b":
   * 2.5}.
   */
  static Operand ofDocument(Call call, int whole, List<String> sides, Operand usual)
      throws StatementException {
    Operand document = call.argument(whole);
    if (!document.type().matches(JsonTypes.JSONB)
        || !isSearch(document, call.argument(1 - whole))) {
      return usual;
    }
    String text = "rtrim(" + sides.get(1 - whole) + ", '}]0.')";
    String others = "replace(replace(replace(%s, ',', ''), '{', ''), '[', '')".formatted(text);
    String last = "ltrim(substr(%1$s, length(rtrim(%1$s, %2$s)) + 1))".formatted(text, others);
    return unless(call, lacks(sides.get(whole), last), usual, "lockstep_jsonb_contains");
  }

  /** An array has the text of a part that it contains, up to the first comma. */
  static String ofArray(ArrayCall call, int whole, String array, String part, String usual)
      throws StatementException {
    if (!hasOneSpelling(call, whole)
        || !isSearch(call.call().argument(whole), call.call().argument(1 - whole))) {
      return usual;
    }
    String first =
        "substr(%1$s, 2, min(instr(%1$s || ',', ','), length(%1$s)) - 2)".formatted(part);
    return unless(call.call(), lacks(array, first), usual, "lockstep_array_contains");
  }

  /** For {@code item = ANY (array)}. The array may also hold the item with escapes, or a NULL. */
  static String ofElement(ArrayCall call, String item, String array, String usual)
      throws StatementException {
    if (!hasOneSpelling(call, 1) || !isSearch(call.call().argument(1), call.call().argument(0))) {
      return usual;
    }
    // The conversion writes a number as the array does.
    String text = call.type().holdsNumbers() ? "CAST(" + item + " AS INTEGER)" : item;
    String isAbsent =
        String.join(" AND ", lacks(array, text), lacks(array, "'NULL'"), lacks(array, "'\\'"));
    return unless(call.call(), isAbsent, usual, "lockstep_array_any");
  }

  /** A text that matches a pattern without alternatives has its first characters. */
  static Operand ofPattern(Call call, String text, boolean ignoresCase, Operand usual)
      throws StatementException {
    Matcher start =
        LITERAL_START.matcher(call.argument(1).literal() instanceof String pattern ? pattern : "");
    if (!start.matches() || !RowRules.isColumn(call.argument(0))) {
      return usual;
    }
    String isAbsent =
        ignoresCase
            ? lacks("lower(" + text + ")", Coercion.literal(SqlNames.lower(start.group(1))))
                + (" AND NOT (" + AsciiCase.isNotAscii(text) + ")")
            : lacks(text, Coercion.literal(start.group(1)));
    return unless(call, isAbsent, usual, "lockstep_regexp_like");
  }

  private static boolean isSearch(Operand searched, Operand wanted) {
    return RowRules.isColumn(searched) && RowRules.isConstant(wanted);
  }

  /** Whether an array is stored in the operation's type, whose equal elements have equal texts. */
  private static boolean hasOneSpelling(ArrayCall call, int array) throws StatementException {
    SqlType stored = call.call().argument(array).type();
    return stored.is(Kind.CUSTOM)
        && stored.custom() instanceof ArrayType own
        && own.element().kind() == call.type().element().kind()
        && switch (own.element().kind()) {
          case TEXT -> !SqlType.of(own.element()).isFixedLength();
          case INTEGER, UUID -> true;
          default -> false;
        };
  }

  private static String lacks(String text, String part) {
    return "instr(" + text + ", " + part + ") = 0";
  }

  private static Operand unless(Call call, String isAbsent, Operand usual, String word)
      throws StatementException {
    String sql = unless(call, isAbsent, usual.sql(), word);
    return sql.equals(usual.sql()) ? usual : call.marked(sql);
  }

  /** With a NULL on either side, the test is unknown and the usual SQL decides. */
  private static String unless(Call call, String isAbsent, String usual, String word) {
    return RowRules.apply(call.context(), RewriteRule.PREFILTER, call.node(), word)
        ? "CASE WHEN " + isAbsent + " THEN 0 ELSE " + usual + " END"
        : usual;
  }
}
