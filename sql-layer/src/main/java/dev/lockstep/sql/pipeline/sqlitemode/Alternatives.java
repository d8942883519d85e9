package dev.lockstep.sql.pipeline.sqlitemode;

import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Suggests replacements for common SQL constructs that cannot be translated. */
public final class Alternatives {
  /**
   * Advice on what to write instead of one unsupported SQL construct.
   *
   * @param near a regular expression for the token at which SQLite reports the syntax error
   * @param tokens a regular expression that finds the construct in the statement's tokens, joined
   *     by spaces
   */
  private record Alternative(String near, String tokens, String advice) {}

  private static final List<Alternative> ALL =
      List.of(
          new Alternative(
              "ILIKE|NOT|['?].*",
              " ILIKE ",
              "ILIKE needs the standard mode; LIKE ignores the case of A to Z"),
          new Alternative(
              "ON", " ON CONFLICT ON CONSTRAINT ", "name the columns: ON CONFLICT (a, b)"),
          new Alternative(
              "MERGE|KEY|\\(", "^MERGE .* KEY \\(", "use INSERT ... ON CONFLICT (key) DO UPDATE"),
          new Alternative("DUPLICATE", " ON DUPLICATE KEY ", "use ON CONFLICT (key) DO UPDATE"),
          new Alternative(
              "ON", " DISTINCT ON \\(", "use QUALIFY row_number() OVER (PARTITION BY ...) = 1"),
          new Alternative(
              "MODIFY|CHANGE",
              "^ALTER TABLE ",
              "use ALTER COLUMN ... TYPE, SET NOT NULL, SET DEFAULT or RENAME COLUMN"),
          new Alternative(
              "CONSTRAINT", " RENAME CONSTRAINT ", "drop the constraint and add it again"),
          new Alternative("INDEX", "^ALTER INDEX ", "drop the index and create it again"),
          new Alternative("VIEW", "^ALTER VIEW ", "drop the view and create it again"),
          new Alternative(
              ".*", "^ALTER TABLE .* ALTER CONSTRAINT ", "drop the constraint and add it again"),
          new Alternative(
              "TYPE|DOMAIN",
              "^CREATE (TYPE|DOMAIN) ",
              "use a built-in type with a CHECK constraint"),
          new Alternative(
              "EXTENSION",
              "^CREATE EXTENSION ",
              "there are no extensions; gen_random_uuid() is built in"),
          new Alternative(
              "MATERIALIZED", "^CREATE MATERIALIZED ", "use a view, or CREATE TABLE ... AS"),
          new Alternative(
              ".*",
              "^CREATE (OR REPLACE )?(FUNCTION|PROCEDURE) ",
              "stored routines need the standard mode"),
          new Alternative(
              "[-+]",
              " DEFAULT .{0,40} INTERVAL ",
              "write such a default as (datetime('now', '+1 day'))"),
          new Alternative("~|!", "~ (\\* )?[?']", "use REGEXP for regular expressions"));

  private static final Pattern NEAR = Pattern.compile("near \"(.*)\": syntax error");

  private Alternatives() {}

  /** Returns the error with advice on what to write instead, if there is any. */
  public static SqlError addedTo(SqlError error, Words statement) {
    String advice = advice(statement, error.message());
    return advice == null
        ? error
        : new SqlError(error.sqlState(), error.vendorCode(), error.message() + "; " + advice);
  }

  /**
   * Returns advice for a statement that SQLite rejected with {@code message}, or null if there is
   * none.
   */
  static String advice(Words words, String message) {
    if (message.startsWith("Cannot add a UNIQUE") || message.startsWith("Cannot add a PRIMARY")) {
      return "add the column first, then ADD UNIQUE (column) or ADD PRIMARY KEY (column)";
    }
    if (message.equals("unrecognized token: \":\"")
        && words.isOneOf(0, "CREATE", "ALTER")
        && words.sql().contains("::")) {
      return "in tables, indexes and triggers, :: needs the standard mode";
    }
    if (SqlNames.same(message, "no such column: ARRAY")) {
      return "arrays are not supported; use json_array()";
    }
    Matcher near = NEAR.matcher(message);
    if (!near.matches()) {
      return null;
    }
    String tokens =
        IntStream.range(0, words.size())
            .mapToObj(i ->
                words.is(i, SqlToken.Type.STRING) ? "''" : SqlNames.upper(words.text(i, i + 1)))
            .collect(Collectors.joining(" "));
    return ALL.stream()
        .filter(each -> SqlNames.upper(near.group(1)).matches(each.near()))
        .filter(each -> Pattern.compile(each.tokens()).matcher(tokens).find())
        .map(Alternative::advice)
        .findFirst()
        .orElse(null);
  }
}
