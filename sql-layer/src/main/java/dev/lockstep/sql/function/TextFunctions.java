package dev.lockstep.sql.function;

import static dev.lockstep.sql.function.ResultType.ANY;
import static dev.lockstep.sql.function.ResultType.BOOLEAN;
import static dev.lockstep.sql.function.ResultType.INTEGER;
import static dev.lockstep.sql.function.ResultType.TEXT;
import static dev.lockstep.sql.function.SqlFunction.scalar;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import java.util.List;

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
          scalar("ascii(s)", INTEGER, "The first code point, or 0", "ascii(name)")
              .template("coalesce(unicode(?1), length(?1))")
              // Appending the noncharacter U+10FFFF makes an empty text give 0.
              .ifVolatile(
                  arguments ->
                      "CAST(unicode(CAST(?1 AS text) || \"char\"(1114111)) % 1114111 AS INTEGER)"),
          scalar("bit_length(s)", INTEGER, "The number of bits in UTF-8", "bit_length(name)")
              .definedAs("(octet_length(?1) * 8)"),
          scalar("btrim(s[, characters])", TEXT, "Like `trim`", "btrim(name)", "btrim(name, 'pr')")
              .definedAs("trim(?1)", "trim(?1, ?2)"),
          scalar("char([code, ...])", TEXT, "The text with these code points", "char(72, 105)"),
          scalar(
                  "char_length character_length(s)",
                  INTEGER,
                  "The number of characters",
                  "char_length(name)")
              .template("length(?1)"),
          scalar(
                  "charindex(part, s[, start])",
                  ANY,
                  "Where the part begins, or 0",
                  "charindex('a', name)")
              .notIndexable(),
          scalar("chr(code)", TEXT, "The character with this code point", "chr(qty + 228)")
              // SQLite's char() takes NULL for 0.
              .template("CASE WHEN ?1 IS NOT NULL THEN char(?1) END")
              .ifVolatile(arguments -> "nullif(\"char\"(?1), \"char\"(0))"),
          scalar(
                  "concat(value, ...)",
                  TEXT,
                  "Joins the values that are not NULL",
                  "concat(name, qty)",
                  "concat(price, paid, due, seen, x)")
              .with(Rule.CONCAT)
              .partlyPortable(),
          scalar(
                  "concat_ws(separator, value, ...)",
                  TEXT,
                  "Like `concat`, with a separator",
                  "concat_ws('-', name, qty)",
                  "concat_ws(name, 'a', due)")
              .with(Rule.CONCAT)
              .partlyPortable(),
          scalar(
                  "format([pattern, ...])",
                  TEXT,
                  "Puts a value in place of each `%s`, `%I` or `%L`",
                  "format('%s: %s', name, qty)",
                  "format('%L', name)")
              .with(Rule.FORMAT)
              .partlyPortable(),
          scalar("glob(pattern, s)", BOOLEAN, "`s GLOB pattern`", "glob('p*', name)"),
          scalar("initcap(s)", TEXT, "Each word with a capital first", "initcap(name)")
              .inJavaOf(TEXT),
          scalar("instr(s, part)", INTEGER, "Where the part begins, or 0", "instr(name, 'a')")
              .with(Rule.TEXT_ARGUMENTS),
          scalar(
                  "left(s, n)",
                  TEXT,
                  "The first n characters, or all but the last -n",
                  "left(name, 2)",
                  "left(name, -1)",
                  "left(name, qty)")
              .template("substr(?1, 1, CASE WHEN ?2 < 0 THEN max(0, length(?1) + ?2) ELSE ?2 END)")
              .ifVolatile(arguments -> "substr(?1, likely(" + CUT + "), " + ALL_BEFORE + ")"),
          scalar(
                  "length(s)",
                  INTEGER,
                  "The number of characters, or the bytes of a blob",
                  "length(name)")
              .with(Rule.TEXT_ARGUMENTS),
          scalar("lower(s)", TEXT, "The text in lower case", "lower(name)")
              .with(Rule.LETTER_CASE)
              .nodesOnly(),
          scalar(
                  "lpad(s, n[, fill])",
                  TEXT,
                  "Fills on the left, or cuts, to n characters",
                  "lpad(name, 8, '0')",
                  "lpad(name, qty)",
                  "lpad('a', qty + 1, name)")
              .template(leftPad(BLANK), leftPad("?3"))
              .ifVolatile(TextFunctions::leftPadOnce)
              .measuringAndCutting(),
          scalar(
                  "ltrim(s[, characters])",
                  TEXT,
                  "Removes leading blanks or characters",
                  "ltrim(name)",
                  "ltrim(name, 'pÄ')")
              .with(Rule.TEXT_ARGUMENTS),
          scalar("md5(s)", TEXT, "The MD5 hash of a text or of bytes", "md5(name)")
              .inJavaOf(ResultType.BLOB),
          scalar("octet_length(s)", INTEGER, "The number of bytes in UTF-8", "octet_length(name)")
              .with(Rule.OCTET_LENGTH),
          scalar(
                  "overlay(s, part, start[, n])",
                  TEXT,
                  "Replaces n characters by the part",
                  "overlay(name PLACING 'xy' FROM 2 FOR 1)",
                  "overlay('abcdef' PLACING name FROM 3)",
                  "overlay(name PLACING 'x' FROM 2 FOR qty)")
              .template(
                  "(substr(?1, 1, ?3 - 1) || ?2 || substr(?1, ?3 + length(?2)))",
                  "(substr(?1, 1, ?3 - 1) || ?2 || substr(?1, ?3 + ?4))")
              .expandedBy(TextFunctions::overlay)
              .measuringAndCutting(),
          scalar(
                  "position(part, s[, start])",
                  INTEGER,
                  "Where the part begins, or 0",
                  "position('a' IN name)",
                  "position(name IN 'a pear')")
              .template("instr(?2, ?1)")
              .expandedBy(TextFunctions::position),
          scalar("printf([pattern, ...])", TEXT, "Formats values as C does", "printf('%05d', qty)"),
          scalar("quote(value)", TEXT, "The value as an SQL literal", "quote(name)"),
          scalar("regexp(pattern, s)", BOOLEAN, "`s REGEXP pattern`", "regexp('^p', name)")
              .notIndexable(),
          scalar("repeat(s, n)", TEXT, "The text n times", "repeat(name, qty)")
              .template(
                  "CASE WHEN ?2 IS NOT NULL THEN replace(hex(zeroblob(max(?2, 0))), '00', ?1) END")
              .ifVolatile(
                  arguments ->
                      "replace(substr(printf('.%' || max(CAST(?2 AS BIGINT), 0) || 's', ''), 2), '"
                          + " ', ?1)"),
          scalar(
                  "replace(s, old, new)",
                  TEXT,
                  "Replaces every occurrence",
                  "replace(name, 'a', 'ä')",
                  "replace('a pear', name, 'x')")
              .with(Rule.TEXT_ARGUMENTS),
          scalar("reverse(s)", TEXT, "The characters in reverse order", "reverse(name)")
              .with(Rule.TEXT_ARGUMENTS)
              .notIndexable(),
          scalar(
                  "right(s, n)",
                  TEXT,
                  "The last n characters, or all but the first -n",
                  "right(name, 2)",
                  "right(name, -1)",
                  "right(name, qty)")
              .template(
                  "CASE WHEN ?2 > 0 THEN substr(?1, likely(-?2)) WHEN ?2 < 0 THEN"
                      + " substr(?1, 1 - ?2) ELSE substr(?1, 1, ?2) END")
              .ifVolatile(TextFunctions::rightOnce),
          scalar(
                  "rpad(s, n[, fill])",
                  TEXT,
                  "Fills on the right, or cuts, to n characters",
                  "rpad(name, 8, '.')",
                  "rpad(name, qty)",
                  "rpad('a', qty + 1, name)")
              .template(rightPad(BLANK), rightPad("?3"))
              .ifVolatile(
                  arguments ->
                      "substr(CAST(?1 AS text) || " + wholeFilling(arguments) + ", 1, max(0, ?2))"),
          scalar(
                  "rtrim(s[, characters])",
                  TEXT,
                  "Removes trailing blanks or characters",
                  "rtrim(name)",
                  "rtrim(name, 'ra')")
              .with(Rule.TEXT_ARGUMENTS),
          scalar(
                  "split_part(s, delimiter, n)",
                  TEXT,
                  "The nth field; from the end if n is negative",
                  "split_part(name, 'a', 2)")
              .inJavaOf(TEXT, TEXT, INTEGER),
          scalar(
                  "starts_with(s, prefix)",
                  BOOLEAN,
                  "Whether the text begins so",
                  "starts_with(name, 'p')")
              .definedAs("(instr(?1, ?2) = 1)"),
          scalar(
                  "strfilter(s, characters)",
                  ANY,
                  "Keeps only these characters",
                  "strfilter(name, 'aeiou')")
              .notIndexable(),
          scalar("strpos(s, part)", INTEGER, "Where the part begins, or 0", "strpos(name, 'a')")
              .template("instr(?1, ?2)"),
          scalar(
                  "substr(s, start[, n])",
                  TEXT,
                  "n characters from the start, which counts from 1",
                  "substr(name, 2, 3)",
                  "substr(name, qty)",
                  "substr(name, 0, abs(qty))")
              .with(Rule.SUBSTRING),
          scalar(
                  "substring(s, start[, n])",
                  TEXT,
                  "Like `substr`, also with `FROM` and `FOR`",
                  "substring(name FROM 2 FOR 3)",
                  "substring(name FROM qty)",
                  "substring(name FROM qty FOR 5)",
                  "substring(name FOR 2)",
                  "substring(name, 2, 3)")
              .template("substr(?1, max(?2, 1))", substring("?2", "?3"))
              .expandedBy(TextFunctions::expandSubstring)
              .with(Rule.SUBSTRING),
          scalar(
                  "translate(s, from, to)",
                  TEXT,
                  "Replaces or removes single characters",
                  "translate(name, 'aep', 'ä3')")
              .inJavaOf(TEXT, TEXT, TEXT),
          scalar(
                  "trim(s[, characters])",
                  TEXT,
                  "Removes blanks or characters at the ends",
                  "trim(LEADING 'p' FROM name)",
                  "trim(name)",
                  "trim(TRAILING FROM name)",
                  "trim('pr' FROM name)",
                  "trim(BOTH FROM name, 'pr')")
              .expandedBy(TextFunctions::trim)
              .with(Rule.TEXT_ARGUMENTS),
          scalar("unicode(s)", INTEGER, "The first code point, or NULL", "unicode(name)"),
          scalar("unistr(s)", TEXT, "Decodes Unicode escapes", "unistr(name || '\\00e4')"),
          scalar(
              "unistr_quote(s)",
              ANY,
              "Like `quote`, but escapes control characters",
              "unistr_quote(name)"),
          scalar("upper(s)", TEXT, "The text in upper case", "upper(name)")
              .with(Rule.LETTER_CASE)
              .nodesOnly());

  private TextFunctions() {}

  private static String overlay(Call call) throws StatementException {
    call.requireSeparators("PLACING FROM", "PLACING FROM FOR", ", ,", ", , ,");
    return call.fill(call.template());
  }

  private static String position(Call call) throws StatementException {
    call.requireSeparators("IN", "IN FROM");
    return call.fill(
        call.size() == 2
            ? call.template()
            : "CASE %1$s WHEN 0 THEN 0 ELSE %1$s + max(?3, 1) - 1 END"
                .formatted("instr(substr(?2, max(?3, 1)), ?1)"));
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

  private static String leftPadOnce(List<Argument> arguments) {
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

  private static String substring(String start, String length) {
    return "substr(?1, max(%1$s, 1), max(0, %1$s + %2$s - max(%1$s, 1)))".formatted(start, length);
  }

  private static String expandSubstring(Call call) throws StatementException {
    if (call.argument(1).literal() != null && call.separators().equals("FROM")) {
      return call.callOf("lockstep_regexp_extract");
    } else if (call.argument(1).isPattern()
        && call.separators().equals("FROM FOR")
        && call.argument(2).isPattern()) {
      return call.fill("lockstep_regexp_extract(?1, lockstep_similar_pattern(?2, ?3))");
    }
    String template =
        switch (call.separators()) {
          case ",", ", ," -> null;
          case "FROM" -> call.template();
          case "FOR" -> substring("1", checkedLength(call, 1));
          case "FROM FOR", "FROM ,", ", FOR" -> substring("?2", checkedLength(call, 2));
          case "FOR FROM" -> substring("?3", checkedLength(call, 1));
          default -> throw call.malformed();
        };
    if (template != null
        && (call.argument(1).isPattern() || call.argument(call.size() - 1).isPattern())) {
      throw Refusal.unsupported("SUBSTRING takes integers, or FROM and a pattern");
    }
    return template == null ? null : call.fill(template);
  }

  /**
   * Makes a negative length fail, except where other programs, which lack the check, evaluate it.
   */
  private static String checkedLength(Call call, int operand) {
    String length = "?" + (operand + 1);
    return call.portable() || call.isUnsignedNumber(operand)
        ? length
        : "lockstep_substring_bound(" + length + ")";
  }

  private static String trim(Call call) throws StatementException {
    String side =
        call.node().detail() instanceof Detail.Keywords words ? words.beforeOperands().get(0) : "";
    String name =
        side.startsWith("LEADING") ? "ltrim" : side.startsWith("TRAILING") ? "rtrim" : "trim";
    if (!call.separators().equals("FROM")) {
      return side.isEmpty() ? null : call.callOf(name);
    } else if (side.endsWith("FROM")) {
      throw call.malformed();
    }
    return call.fill(name + "(?2, ?1)");
  }
}
