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

  private static final String SCHEMAS =
      "further schemas are not supported; use the schema public, or a database for each schema";
  private static final String TEXT_SEARCH =
      "PostgreSQL's text search is not supported; use an FTS5 table with MATCH, or ILIKE";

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
              defines("MATERIALIZED VIEW").or(begins("REFRESH MATERIALIZED")),
              "materialized views are not supported; use a view, or CREATE TABLE … AS"),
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
              begins("DROP SCHEMA PUBLIC", "DROP SCHEMA IF EXISTS PUBLIC"),
              "the schema public cannot be dropped; drop its tables, as Flyway's clean does"),
          new Feature(defines("SCHEMA").or(begins("ALTER").and(has("SET SCHEMA"))), SCHEMAS),
          new Feature(
              begins("CREATE TYPE").and(has("AS (", "AS RANGE")),
              "composite and range types are not supported; use several columns"),
          new Feature(defines("TEXT SEARCH"), TEXT_SEARCH),
          new Feature(defines("RULE"), "rules are not supported; use a trigger"),
          new Feature(
              defines("CAST").or(defines("OPERATOR")).or(defines("COLLATION")),
              "casts, operators and collations cannot be defined; write the expression where it is"
                  + " used"),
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
              begins("SET ROLE", "SET _ ROLE", "SET AUTHORIZATION", "SET _ AUTHORIZATION"),
              "a connection cannot change its user; connect as that user"),
          new Feature(
              begins("SET TRANSACTION", "SET SESSION CHARACTERISTICS AS TRANSACTION")
                  .and(has("READ ONLY", "READ WRITE")),
              "SET TRANSACTION takes only an isolation level; use Connection.setReadOnly"));

  private static final Pattern SEARCH_FUNCTION =
      Pattern.compile("(?i)\\w*to_ts(vector|query)|ts_(rank|rank_cd|headline)|setweight");

  private static final List<Advice> ERRORS =
      List.of(
          new Advice(
              "no such table: (pg_catalog\\.|main\\.)?pg_",
              "this part of PostgreSQL's catalog is not supported; use information_schema"),
          new Advice("unknown database ", SCHEMAS),
          new Advice(
              "no such collation sequence", "texts sort by code point, or with COLLATE NOCASE"));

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
        String message = error.message() + "; " + advice.message();
        return new StatementException(
            new SqlError(error.sqlState(), error.vendorCode(), message),
            failure.probe(),
            failure.place());
      }
    }
    return failure;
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
    if (words.isOneOf(0, "CREATE", "ALTER")
        && words.are(index, "EXCLUDE")
        && (call || words.are(index + 1, "USING"))) {
      return "exclusion constraints are not supported; use a unique index, or a trigger that raises"
          + " an error";
    } else if (call
        && index > 0
        && words.are(index, "OVERLAPS")
        && words.isSymbol(index - 1, ')')) {
      return "OVERLAPS is not supported; use start1 < end2 AND start2 < end1";
    } else if (call && words.are(index, "OPERATOR") && words.are(index + 2, "PG_CATALOG")) {
      return "OPERATOR(…) is not supported here; write the operator alone";
    }
    return call && SEARCH_FUNCTION.matcher(words.unquoted(index)).matches() ? TEXT_SEARCH : null;
  }
}
