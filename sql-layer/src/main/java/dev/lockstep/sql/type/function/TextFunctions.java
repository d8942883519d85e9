package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.ParameterType.ANY;
import static dev.lockstep.sql.type.function.ParameterType.INTEGER;
import static dev.lockstep.sql.type.function.ParameterType.TEXT;
import static dev.lockstep.sql.type.function.SqlFunction.scalar;
import static dev.lockstep.sql.type.function.TextParameters.STRING;
import static dev.lockstep.sql.type.function.TextParameters.VALUE;
import static dev.lockstep.sql.type.function.TextParameters.WHOLE;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.Padding;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.BytesTypes;
import dev.lockstep.sql.type.CitextTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The functions of texts. In their templates, {@code likely()} lets a negative start of {@code
 * substr} count from the end in the standard mode too.
 */
final class TextFunctions {
  /** As the length of {@code substr}, selects all characters before the start. */
  private static final String ALL_BEFORE = "-1000000000000000";

  /** ?2 if it is negative, and otherwise ?2 + 1, because halves are rounded away from zero. */
  private static final String CUT = "round(CAST(?2 AS BIGINT) + 0.5)";

  private static final String BLANK = "' '";

  static final List<SqlFunction> ALL =
      List.of(
          scalar("ascii(s)", "The first code point, or 0", "ascii(name)")
              .template("coalesce(unicode(?1), length(?1))")
              // Appending the noncharacter U+10FFFF makes an empty text give 0.
              .ifVolatile(arguments ->
                  "CAST(unicode(CAST(?1 AS text) || \"char\"(1114111)) % 1114111 AS INTEGER)")
              .with(takes(STRING).definedBy(Application::template)),
          scalar("bit_length(s)", "The number of bits in UTF-8", "bit_length(name)")
              .with(takes(STRING).definedAs("(octet_length(?1) * 8)")),
          scalar("btrim(s[, characters])", "Like `trim`", "btrim(name)", "btrim(name, 'pr')")
              .with(takes(STRING, STRING).optional(1).definedAs("trim(?1)", "trim(?1, ?2)")),
          scalar("char([code, ...])", "The text with these code points", "char(72, 105)")
              .with(takes(WHOLE).optional(1).variadic().returns(SqlType.TEXT)),
          scalar("char_length character_length(s)", "The number of characters", "char_length(name)")
              .template("length(?1)")
              .with(takes(STRING).definedBy(Application::template)),
          scalar(
                  "charindex(part, s[, start])",
                  "Where the part begins, or 0",
                  "charindex('a', name)")
              .notIndexable()
              .with(takes(STRING, STRING, WHOLE).optional(1).returns(SqlType.DYNAMIC)),
          scalar("chr(code)", "The character with this code point", "chr(qty + 228)")
              // SQLite's char() takes NULL for 0.
              .template("CASE WHEN ?1 IS NOT NULL THEN char(?1) END")
              .ifVolatile(arguments -> "nullif(\"char\"(?1), \"char\"(0))")
              .with(takes(WHOLE).definedBy(Application::template)),
          scalar(
                  "concat(value, ...)",
                  "Joins the values that are not NULL",
                  "concat(name, qty)",
                  "concat(price, paid, due, seen, x)")
              .partlyPortable()
              .with(takes(ANY).variadic().returns(SqlType.TEXT).loweredBy(Concatenations::concat)),
          scalar(
                  "concat_ws(separator, value, ...)",
                  "Like `concat`, with a separator",
                  "concat_ws('-', name, qty)",
                  "concat_ws(name, 'a', due)")
              .partlyPortable()
              .with(
                  takes(ANY, ANY)
                      .variadic()
                      .returns(SqlType.TEXT)
                      .loweredBy(Concatenations::concat)),
          scalar(
                  "format([pattern, ...])",
                  "Puts a value in place of each `%s`, `%I` or `%L`",
                  "format('%s: %s', name, qty)",
                  "format('%L', name)")
              .partlyPortable()
              .with(
                  takes(ANY)
                      .optional(1)
                      .variadic()
                      .returns(SqlType.TEXT)
                      .loweredBy(Concatenations::format)),
          scalar("glob(pattern, s)", "`s GLOB pattern`", "glob('p*', name)")
              .with(takes(STRING, STRING).returns(SqlType.BOOLEAN)),
          scalar("hashtext(s)", "A hash of 32 bits", "hashtext(name)")
              .unreserved()
              .inJava(takes(TEXT).returns(SqlType.INTEGER)),
          scalar("hashtextextended(s, seed)", "A hash of 64 bits", "hashtextextended(name, 0)")
              .unreserved()
              .inJava(takes(TEXT, ParameterType.BIGINT).returns(SqlType.BIGINT)),
          scalar("initcap(s)", "Each word with a capital first", "initcap(name)")
              .inJava(takes(TEXT).returns(SqlType.TEXT)),
          scalar("instr(s, part)", "Where the part begins, or 0", "instr(name, 'a')")
              .with(
                  takes(STRING, STRING)
                      .returns(call -> TextCalls.searching(call, SqlType.INTEGER))
                      .loweredBy(TextCalls::measure)),
          scalar(
                  "left(s, n)",
                  "The first n characters, or all but the last -n",
                  "left(name, 2)",
                  "left(name, -1)",
                  "left(name, qty)")
              .template("substr(?1, 1, CASE WHEN ?2 < 0 THEN max(0, length(?1) + ?2) ELSE ?2 END)")
              .ifVolatile(arguments -> "substr(?1, likely(" + CUT + "), " + ALL_BEFORE + ")")
              .with(takes(STRING, WHOLE).definedBy(Application::template)),
          scalar("length(s)", "The number of characters, or the bytes of a blob", "length(name)")
              .with(
                  takes(STRING)
                      .returns(call -> TextCalls.ofText(call, SqlType.INTEGER))
                      .loweredBy(TextCalls::measure)),
          scalar("lower(s)", "The text in lower case", "lower(name)")
              .nodesOnly()
              .with(TextCalls.letterCase()),
          scalar(
                  "lpad(s, n[, fill])",
                  "Fills on the left, or cuts, to n characters",
                  "lpad(name, 8, '0')",
                  "lpad(name, qty)",
                  "lpad('a', qty + 1, name)")
              .template(leftPad(BLANK), leftPad("?3"))
              .ifVolatile(TextFunctions::leftPadOnce)
              .measuringAndCutting()
              .with(takes(STRING, WHOLE, STRING).optional(1).definedBy(Application::template)),
          scalar(
                  "ltrim(s[, characters])",
                  "Removes leading blanks or characters",
                  "ltrim(name)",
                  "ltrim(name, 'pÄ')")
              .with(TextCalls.unpadded(SqlType.TEXT, STRING, STRING).optional(1)),
          scalar("md5(s)", "The MD5 hash of a text or of bytes", "md5(name)")
              .inJava(
                  takes(
                          ParameterType.of(BytesTypes.BYTEA)
                              .or(value -> value.is(Kind.TEXT) || CitextTypes.isCitext(value))
                              .describedAs(SqlType.DYNAMIC))
                      .returns(SqlType.TEXT)),
          scalar("octet_length(s)", "The number of bytes in UTF-8", "octet_length(name)")
              .with(
                  takes(STRING)
                      .returns(call -> TextCalls.ofText(call, SqlType.INTEGER))
                      .loweredBy(
                          call -> call.keep(List.of(Padding.withPadding(call.argument(0)))))),
          scalar(
                  "overlay(s, part, start[, n])",
                  "Replaces n characters by the part",
                  "overlay(name PLACING 'xy' FROM 2 FOR 1)",
                  "overlay('abcdef' PLACING name FROM 3)",
                  "overlay(name PLACING 'x' FROM 2 FOR qty)")
              .template(
                  "(substr(?1, 1, ?3 - 1) || ?2 || substr(?1, ?3 + length(?2)))",
                  "(substr(?1, 1, ?3 - 1) || ?2 || substr(?1, ?3 + ?4))")
              .measuringAndCutting()
              .with(
                  takes(STRING, STRING, WHOLE, WHOLE)
                      .optional(1)
                      .definedBy(TextFunctions::overlay)),
          scalar(
                  "position(part, s[, start])",
                  "Where the part begins, or 0",
                  "position('a' IN name)",
                  "position(name IN 'a pear')")
              .template("instr(?2, ?1)")
              .with(takes(STRING, STRING, WHOLE).optional(1).definedBy(TextFunctions::position)),
          scalar("printf([pattern, ...])", "Formats values as C does", "printf('%05d', qty)")
              .with(takes(STRING, VALUE).optional(2).variadic().returns(SqlType.TEXT)),
          scalar("quote(value)", "The value as an SQL literal", "quote(name)")
              .with(takes(VALUE).returns(SqlType.TEXT)),
          scalar("regexp(pattern, s)", "`s REGEXP pattern`", "regexp('^p', name)")
              .notIndexable()
              .with(takes(STRING, STRING).returns(SqlType.BOOLEAN)),
          scalar("repeat(s, n)", "The text n times", "repeat(name, qty)")
              .template(
                  "CASE WHEN ?2 IS NOT NULL THEN replace(hex(zeroblob(max(?2, 0))), '00', ?1) END")
              .ifVolatile(arguments ->
                  "replace(substr(printf('.%' || max(CAST(?2 AS BIGINT), 0) || 's', ''), 2), '"
                      + " ', ?1)")
              .with(takes(STRING, WHOLE).definedBy(Application::template)),
          scalar(
                  "replace(s, old, new)",
                  "Replaces every occurrence",
                  "replace(name, 'a', 'ä')",
                  "replace('a pear', name, 'x')")
              .with(
                  TextCalls.unpadded(SqlType.TEXT, STRING, STRING, STRING)
                      .returns(call -> TextCalls.searching(call, SqlType.TEXT))
                      .loweredBy(TextCalls::replace)),
          scalar("reverse(s)", "The characters in reverse order", "reverse(name)")
              .notIndexable()
              .with(TextCalls.unpadded(SqlType.TEXT, STRING)),
          scalar(
                  "right(s, n)",
                  "The last n characters, or all but the first -n",
                  "right(name, 2)",
                  "right(name, -1)",
                  "right(name, qty)")
              .template(
                  "CASE WHEN ?2 > 0 THEN substr(?1, likely(-?2)) WHEN ?2 < 0 THEN"
                      + " substr(?1, 1 - ?2) ELSE substr(?1, 1, ?2) END")
              .ifVolatile(TextFunctions::rightOnce)
              .with(takes(STRING, WHOLE).definedBy(Application::template)),
          scalar(
                  "rpad(s, n[, fill])",
                  "Fills on the right, or cuts, to n characters",
                  "rpad(name, 8, '.')",
                  "rpad(name, qty)",
                  "rpad('a', qty + 1, name)")
              .template(rightPad(BLANK), rightPad("?3"))
              .ifVolatile(arguments ->
                  "substr(CAST(?1 AS text) || " + wholeFilling(arguments) + ", 1, max(0, ?2))")
              .with(takes(STRING, WHOLE, STRING).optional(1).definedBy(Application::template)),
          scalar(
                  "rtrim(s[, characters])",
                  "Removes trailing blanks or characters",
                  "rtrim(name)",
                  "rtrim(name, 'ra')")
              .with(TextCalls.unpadded(SqlType.TEXT, STRING, STRING).optional(1)),
          scalar(
                  "similarity(s, other)",
                  "The share of trigrams that both have, from 0 to 1; `%` tests it, and `<->` is 1"
                      + " minus it",
                  "similarity(name, 'pencil')")
              .unreserved()
              .inJava(takes(TEXT, TEXT).returns(SqlType.REAL)),
          scalar(
                  "split_part(s, delimiter, n)",
                  "The nth field; from the end if n is negative",
                  "split_part(name, 'a', 2)")
              .inJava(
                  takes(TEXT, TEXT, INTEGER).returns(CitextOverloads.respectingCase(SqlType.TEXT))),
          scalar("starts_with(s, prefix)", "Whether the text begins so", "starts_with(name, 'p')")
              .with(takes(STRING, STRING).definedAs("(instr(?1, ?2) = 1)")),
          scalar(
                  "strfilter(s, characters)",
                  "Keeps only these characters",
                  "strfilter(name, 'aeiou')")
              .notIndexable()
              .with(takes(STRING, STRING).returns(SqlType.DYNAMIC)),
          scalar("strpos(s, part)", "Where the part begins, or 0", "strpos(name, 'a')")
              .template("instr(?1, ?2)")
              .with(takes(STRING, STRING).definedBy(Application::template)),
          scalar(
                  "substr(s, start[, n])",
                  "n characters from the start, which counts from 1",
                  "substr(name, 2, 3)",
                  "substr(name, qty)",
                  "substr(name, 0, abs(qty))")
              .with(Substrings.byPosition()),
          scalar(
                  "substring(s, start[, n])",
                  "Like `substr`, also with `FROM` and `FOR`",
                  "substring(name FROM 2 FOR 3)",
                  "substring(name FROM qty)",
                  "substring(name FROM qty FOR 5)",
                  "substring(name FOR 2)",
                  "substring(name, 2, 3)")
              .template("substr(?1, max(?2, 1))", Substrings.template("?2", "?3"))
              .with(Substrings.byKeywords(), Substrings.byPattern(), Substrings.byPosition()),
          scalar(
                  "translate(s, from, to)",
                  "Replaces or removes single characters",
                  "translate(name, 'aep', 'ä3')")
              .inJava(
                  takes(TEXT, TEXT, TEXT).returns(CitextOverloads.respectingCase(SqlType.TEXT))),
          scalar(
                  "trim(s[, characters])",
                  "Removes blanks or characters at the ends",
                  "trim(LEADING 'p' FROM name)",
                  "trim(name)",
                  "trim(TRAILING FROM name)",
                  "trim('pr' FROM name)",
                  "trim(BOTH FROM name, 'pr')")
              .with(
                  takes(STRING, STRING)
                      .optional(1)
                      .when(TextFunctions::trimsByKeywords)
                      .definedBy(TextFunctions::trim),
                  TextCalls.unpadded(SqlType.TEXT, STRING, STRING).optional(1)),
          scalar(
                  "unaccent([dictionary, ]s)",
                  "The text without accents",
                  "unaccent(name)",
                  "unaccent('unaccent', name)")
              .unreserved()
              .inJava(takes(TEXT).returns(SqlType.TEXT))
              .with(takes(ParameterType.ANY, TEXT).definedBy(TextFunctions::unaccent)),
          scalar("unicode(s)", "The first code point, or NULL", "unicode(name)")
              .with(takes(STRING).returns(SqlType.INTEGER)),
          scalar("unistr(s)", "Decodes Unicode escapes", "unistr(name || '\\00e4')")
              .with(takes(STRING).returns(SqlType.TEXT)),
          scalar(
                  "unistr_quote(s)",
                  "Like `quote`, but escapes control characters",
                  "unistr_quote(name)")
              .with(takes(STRING).returns(SqlType.DYNAMIC)),
          scalar("upper(s)", "The text in upper case", "upper(name)")
              .nodesOnly()
              .with(TextCalls.letterCase()));

  private TextFunctions() {}

  private static String unaccent(Application call) throws StatementException {
    Bound dictionary = call.operands().get(0).ungrouped();
    boolean isCast = dictionary.form() == Form.CAST || dictionary.form() == Form.POSTFIX_CAST;
    if ((isCast ? dictionary.operand(0) : dictionary).literal() instanceof String name
        && name.matches("(\\w+\\.)?unaccent")) {
      return "unaccent(?2)";
    }
    throw call.unsupported("another dictionary than 'unaccent'");
  }

  private static String overlay(Application call) throws StatementException {
    call.requireSeparators("PLACING FROM", "PLACING FROM FOR", ", ,", ", , ,");
    return call.template();
  }

  private static String position(Application call) throws StatementException {
    call.requireSeparators("IN", "IN FROM");
    return call.size() == 2
        ? call.template()
        : "CASE %1$s WHEN 0 THEN 0 ELSE %1$s + max(?3, 1) - 1 END"
            .formatted("instr(substr(?2, max(?3, 1)), ?1)");
  }

  private static String leftPad(String fill) {
    return "(" + filling(fill) + " || substr(?1, 1, max(0, ?2)))";
  }

  private static String rightPad(String fill) {
    return "(substr(?1, 1, max(0, ?2)) || " + filling(fill) + ")";
  }

  private static String filling(String fill) {
    return "substr(replace(hex(zeroblob(%1$s)), '00', %2$s), 1, %1$s)"
        .formatted("max(0, ?2 - length(?1))", fill);
  }

  /** Returns a filling that is long enough without measuring the text. */
  private static String wholeFilling(List<Argument> arguments) {
    return "replace(hex(zeroblob(max(0, ?2))), '00', "
        + (arguments.size() == 2 ? BLANK : "?3")
        + ")";
  }

  private static @Nullable String leftPadOnce(List<Argument> arguments) {
    return arguments.size() == 2 || arguments.get(2).isOneCharacter()
        ? "substr(" + wholeFilling(arguments) + " || substr(?1, 1, max(0, ?2)), likely(-?2))"
        : null;
  }

  private static String rightOnce(List<Argument> arguments) {
    // No start selects the last 0 characters, so a volatile count needs a temporary last character.
    return arguments.get(1).isVolatile()
        ? "substr(substr(CAST(?1 AS text) || '.', likely(-round(%s - 0.5))), likely(-1), %s)"
            .formatted(CUT, ALL_BEFORE)
        : "substr(?1, likely(CASE WHEN ?2 > 0 THEN -?2 WHEN ?2 < 0 THEN 1 - ?2"
            + " WHEN ?2 = 0 THEN 2147483647 END))";
  }

  private static boolean trimsByKeywords(Application call) {
    return !side(call).isEmpty() || call.separators().equals("FROM");
  }

  /** Returns the words before the first operand of {@code trim}, such as {@code LEADING FROM}. */
  private static String side(Application call) {
    return call.syntax().detail() instanceof Detail.Keywords words
        ? words.beforeOperands().get(0)
        : "";
  }

  private static String trim(Application call) throws StatementException {
    String side = side(call);
    String name =
        side.startsWith("LEADING") ? "ltrim" : side.startsWith("TRAILING") ? "rtrim" : "trim";
    if (!call.separators().equals("FROM")) {
      return name + (call.size() == 1 ? "(?1)" : "(?1, ?2)");
    } else if (side.endsWith("FROM")) {
      throw call.malformed();
    }
    return name + "(?2, ?1)";
  }
}
