package dev.lockstep.sql.runtime.format;

import static dev.lockstep.sql.runtime.compute.FunctionFamily.checkLength;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.invalid;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.text;

import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Implements {@code format()}, and the quoting of names and literals. */
public final class TextTemplate {
  private static final Pattern SPECIFIER =
      Pattern.compile(
          "%(?:%|(?:(?<position>[1-9]\\d{0,5})\\$)?(?<left>-*+)(?<width>\\d{1,9})?(?<type>[sIL]))?");

  private static final Pattern PLAIN_NAME = Pattern.compile("[a-z_][a-z0-9_]*+");

  /** The keywords that PostgreSQL 15 quotes. */
  private static final Set<String> KEYWORDS =
      Set.of(
          """
          all analyse analyze and any array as asc asymmetric authorization between bigint binary
          bit boolean both case cast char character check coalesce collate collation column
          concurrently constraint create cross current_catalog current_date current_role
          current_schema current_time current_timestamp current_user dec decimal default
          deferrable desc distinct do else end except exists extract false fetch float for foreign
          freeze from full grant greatest group grouping having ilike in initially inner inout int
          integer intersect interval into is isnull join lateral leading least left like limit
          localtime localtimestamp national natural nchar none normalize not notnull null nullif
          numeric offset on only or order out outer overlaps overlay placing position precision
          primary real references returning right row select session_user setof similar smallint
          some substring symmetric table tablesample then time timestamp to trailing treat trim
          true union unique user using values varchar variadic verbose when where window with
          xmlattributes xmlconcat xmlelement xmlexists xmlforest xmlnamespaces xmlparse xmlpi
          xmlroot xmlserialize xmltable
          """
              .split("\\s+"));

  private TextTemplate() {}

  static String format(Object[] arguments) throws InvalidValueException {
    if (arguments.length == 0 || arguments[0] == null) {
      return null;
    }
    StringBuilder result = new StringBuilder();
    Matcher specifier = SPECIFIER.matcher(text(arguments[0]));
    int index = 0;
    while (specifier.find()) {
      specifier.appendReplacement(result, "");
      if (specifier.group().equals("%%")) {
        result.append('%');
        continue;
      } else if (specifier.group("type") == null) {
        throw invalid("format() knows %s, %I, %L and %%; for SQLite's formats, write printf()");
      }
      index =
          specifier.group("position") == null
              ? index + 1
              : Integer.parseInt(specifier.group("position"));
      if (index >= arguments.length) {
        throw invalid("too few arguments for format()");
      }
      String value = converted(specifier.group("type"), arguments[index]);
      int width = Integer.parseInt(Objects.toString(specifier.group("width"), "0"));
      checkLength((long) result.length() + Math.max(width, value.length()));
      String padding = " ".repeat(Math.max(0, width - value.codePointCount(0, value.length())));
      result.append(specifier.group("left").isEmpty() ? padding + value : value + padding);
    }
    return specifier.appendTail(result).toString();
  }

  private static String converted(String type, Object value) throws InvalidValueException {
    if (type.equals("L")) {
      return literal(value);
    } else if (type.equals("s")) {
      return value == null ? "" : text(value);
    } else if (value == null) {
      throw invalid("NULL cannot be formatted as an SQL identifier");
    }
    return identifier(text(value));
  }

  public static String identifier(String name) {
    return PLAIN_NAME.matcher(name).matches() && !KEYWORDS.contains(name)
        ? name
        : SqlNames.quoted(name);
  }

  static String literal(Object value) throws InvalidValueException {
    if (value == null) {
      return "NULL";
    }
    String quoted = "'" + text(value).replace("'", "''") + "'";
    return quoted.contains("\\") ? "E" + quoted.replace("\\", "\\\\") : quoted;
  }
}
