package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Names the feature of PostgreSQL that made a statement fail, and gives a remedy. It sees only
 * failed statements, so it cannot mistake a valid one.
 */
public final class MissingFeatures {
  private record Feature(Predicate<Words> isIn, String message) {}

  /** The advice for the errors whose messages begin with a match of the pattern. */
  private record Advice(String pattern, String message) {}

  private static final String TEXT_SEARCH =
      "PostgreSQL's text search is not supported; use an FTS5 table with MATCH, or ILIKE";

  private static final String JSONPATH =
      "jsonpath is not supported; use @>, #> or jsonb_array_elements()";
  private static final String XML =
      "XML is not supported; read and write it in the application, or store JSONB";
  private static final String TRANSACTION_IDS =
      "the ids of transactions are not supported; use a sequence, or the column tx of a feed";

  private static final List<Feature> STATEMENTS =
      List.of(
          new Feature(
              defines("AGGREGATE"),
              "aggregates cannot be defined; pass the result of array_agg to a function"),
          new Feature(
              defines("EVENT TRIGGER"),
              "event triggers are not supported; write their statements into the migration"),
          new Feature(
              defines("POLICY").or(tableHas("ROW LEVEL SECURITY")),
              "row security is not supported; filter in the application, or grant rights on a"
                  + " view"),
          new Feature(
              tableHas("PARTITION BY", "PARTITION OF", "ATTACH PARTITION", "DETACH PARTITION"),
              "partitions are not supported; use one table with an index"),
          new Feature(
              tableHas("INHERITS (", "INHERIT _ ;", "INHERIT _ . _ ;"),
              "inheritance is not supported; list the columns in each table"),
          new Feature(
              tableHas("ENABLE TRIGGER", "DISABLE TRIGGER", "ENABLE _ TRIGGER"),
              "ENABLE TRIGGER and DISABLE TRIGGER need an ALTER TABLE without other actions, and"
                  + " without REPLICA"),
          new Feature(
              begins("CREATE SCHEMA")
                  .and(has("TABLE", "VIEW", "SEQUENCE", "INDEX", "TRIGGER", "GRANT")),
              "statements inside CREATE SCHEMA are not supported; send them after it"),
          new Feature(
              begins("CREATE TYPE").and(has("AS (", "AS RANGE")),
              "composite and range types are not supported; use several columns"),
          new Feature(defines("TEXT SEARCH"), TEXT_SEARCH),
          new Feature(defines("RULE"), "rules are not supported; use a trigger"),
          new Feature(
              defines("CAST").or(defines("OPERATOR")),
              "casts and operators cannot be defined; write the expression where it is used"),
          new Feature(
              begins("ALTER COLLATION"), "ALTER COLLATION is not supported; create another one"),
          new Feature(
              defines("PUBLICATION")
                  .or(defines("SUBSCRIPTION"))
                  .or(begins("LISTEN", "UNLISTEN", "NOTIFY")),
              "publications and notifications are not supported; use CREATE FEED"),
          new Feature(
              begins("COPY").and(has("FROM", "TO")),
              "COPY is not supported; use INSERT, or 'lockstep import'"),
          new Feature(
              begins("SET CONSTRAINTS"),
              "SET CONSTRAINTS is not supported; use PRAGMA defer_foreign_keys = ON"),
          new Feature(
              begins("SET ROLE", "SET _ ROLE"),
              "SET ROLE needs the driver of 0.6.0, and cannot be part of a routine"),
          new Feature(
              begins("SET AUTHORIZATION", "SET _ AUTHORIZATION"),
              "a connection cannot change its user; use SET ROLE"),
          new Feature(
              begins("SET TRANSACTION", "SET SESSION CHARACTERISTICS AS TRANSACTION")
                  .and(has("READ ONLY", "READ WRITE")),
              "SET TRANSACTION takes only an isolation level; use Connection.setReadOnly"));

  /** These stay syntax errors, and only get {@linkplain #withAdvice advice}. */
  private static final List<Feature> SYNTAX_ERRORS =
      List.of(
          new Feature(
              begins("PREPARE TRANSACTION", "COMMIT PREPARED", "ROLLBACK PREPARED"),
              "two-phase commit is not supported; use an outbox with a feed"),
          new Feature(
              begins("PREPARE _ AS", "PREPARE _ (", "DEALLOCATE"),
              "PREPARE is not supported; use a PreparedStatement"),
          new Feature(
              begins("DECLARE").and(has("CURSOR")),
              "cursors exist only in routines; send the query, whose result is streamed"),
          new Feature(
              has("TABLESAMPLE _ ("), "TABLESAMPLE is not supported; filter by random() < 0.1"),
          new Feature(
              has("CHECK OPTION ;"),
              "WITH CHECK OPTION is not supported; use a check on the table"));

  private static final String XML_FUNCTION = "xpath(_exists)?|xml\\w+|\\w+_to_xml\\w*";
  private static final String ID_FUNCTION = "txid_\\w+|pg_current_(xact_id\\w*|snapshot)";

  private static final Pattern SEARCH_FUNCTION =
      Pattern.compile("(?i)\\w*to_ts(vector|query)|ts_(rank|rank_cd|headline)|setweight");

  /** The functions of XML that have keywords among their arguments. */
  private static final Pattern XML_SYNTAX =
      Pattern.compile("(?i)xml(element|forest|parse|pi|root|serialize|table|exists)");

  private static final List<Advice> ERRORS =
      List.of(
          new Advice(
              "no such table: (pg_catalog\\.|main\\.)?pg_",
              "this part of PostgreSQL's catalog is not supported; use information_schema"),
          new Advice("(unknown|no such) function: (" + ID_FUNCTION + ")\\b", TRANSACTION_IDS),
          new Advice("(unknown|no such) function: (" + XML_FUNCTION + ")\\b", XML),
          new Advice("no such table: jsonb_path_", JSONPATH),
          new Advice("cannot cast to the type jsonpath", JSONPATH),
          new Advice(
              "(cannot cast to the type|no such type:) (tsvector|tsquery|regconfig)\\b",
              TEXT_SEARCH),
          new Advice("cannot cast to the type xml", XML),
          new Advice(
              "the operator \\[]= is not supported for jsonb", "assign the result of jsonb_set()"),
          new Advice(
              "near \"\\['[^;]*\": syntax error",
              "write no blank before a subscript, and change JSONB with jsonb_set()"),
          new Advice("unknown database ", "there is no such schema"));

  private MissingFeatures() {}

  /** Returns an error that names the missing feature, or else the failure itself. */
  public static StatementException explain(String sql, StatementException failure) {
    SqlError error = failure.error();
    boolean unparsed = error.sqlState().equals(Refusal.SYNTAX);
    if (unparsed || error.sqlState().equals(SqlState.UNDEFINED_FUNCTION.code())) {
      Words words = Words.of(sql);

      for (Feature feature : STATEMENTS) {
        if (unparsed && feature.isIn().test(words)) {
          return Refusal.unsupported(feature.message());
        }
      }
      for (int i = 0; i < words.size(); i++) {
        String message = featureAt(words, i);
        if (message != null) {
          SqlToken token = words.tokens().get(i);
          return Refusal.unsupported(message).at(new Span(token.start(), token.end()));
        }
      }
    }
    for (Advice advice : ERRORS) {
      if (error.message().matches(advice.pattern() + "[^;]*")) {
        return withAdvice(failure, advice.message());
      }
    }
    String syntax = unparsed ? missingSyntaxIn(Words.of(sql)) : null;
    return syntax == null || error.message().contains(syntax)
        ? failure
        : withAdvice(failure, syntax);
  }

  /** Advice keeps the SQLSTATE, so that a routine with such a statement can still be defined. */
  private static StatementException withAdvice(StatementException failure, String advice) {
    SqlError error = failure.error();
    return new StatementException(
        new SqlError(error.sqlState(), error.vendorCode(), error.message() + "; " + advice),
        failure.probe(),
        failure.place());
  }

  private static String missingSyntaxIn(Words words) {
    for (Feature feature : SYNTAX_ERRORS) {
      if (feature.isIn().test(words)) {
        return feature.message();
      }
    }
    for (int i = 1; i < words.size(); i++) {
      if (words.isSymbol(i, '(') && XML_SYNTAX.matcher(words.unquoted(i - 1)).matches()) {
        return XML;
      } else if (words.isSymbol(i, '.') && words.isSymbol(i - 1, ')')) {
        return "fields of composite values are not supported; use several columns, or JSONB";
      } else if (words.are(i - 1, "VARIADIC") && words.are(i, "ARRAY")) {
        return "VARIADIC is not supported; pass the elements as arguments";
      }
    }
    return null;
  }

  private static Predicate<Words> defines(String kind) {
    return begins("CREATE " + kind, "CREATE OR REPLACE " + kind, "ALTER " + kind, "DROP " + kind);
  }

  private static Predicate<Words> tableHas(String... phrases) {
    return begins("CREATE TABLE", "CREATE _ TABLE", "ALTER TABLE").and(has(phrases));
  }

  private static Predicate<Words> begins(String... phrases) {
    return words -> Stream.of(phrases).anyMatch(phrase -> isAt(words, 0, phrase));
  }

  /** Tests for phrases outside parentheses. */
  private static Predicate<Words> has(String... phrases) {
    return words ->
        IntStream.iterate(
                0, i -> i < words.size(), i -> (words.isSymbol(i, '(') ? words.close(i) : i) + 1)
            .anyMatch(i -> Stream.of(phrases).anyMatch(phrase -> isAt(words, i, phrase)));
  }

  /** In a phrase, an underscore stands for any token, and a semicolon for the end. */
  private static boolean isAt(Words words, int index, String phrase) {
    int at = index;
    for (String part : phrase.split(" ")) {
      boolean fits =
          switch (part) {
            case "_" -> at < words.size();
            case ";" -> at == words.size();
            case "(", "." -> words.isSymbol(at, part.charAt(0));
            default -> words.are(at, part);
          };
      if (!fits) {
        return false;
      }
      at++;
    }
    return true;
  }

  private static String featureAt(Words words, int index) {
    boolean call = words.isSymbol(index + 1, '(');
    if (call && index > 0 && words.are(index, "OVERLAPS") && words.isSymbol(index - 1, ')')) {
      return "OVERLAPS is not supported; use start1 < end2 AND start2 < end1";
    } else if (call && words.are(index, "OPERATOR") && words.are(index + 2, "PG_CATALOG")) {
      return "OPERATOR(…) is not supported here; write the operator alone";
    }
    return call && SEARCH_FUNCTION.matcher(words.unquoted(index)).matches() ? TEXT_SEARCH : null;
  }
}
