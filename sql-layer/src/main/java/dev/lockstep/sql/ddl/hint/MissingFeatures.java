package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlError;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.text.Words;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Names the feature of PostgreSQL that made a statement fail, and gives a remedy. It sees only
 * failed statements, so it cannot mistake a valid one.
 */
public final class MissingFeatures {
  private record Feature(String phrase, String message) {}

  private static final String DEFINE = "^(CREATE( OR REPLACE)?|ALTER|DROP) ";
  private static final String TABLE = "^(CREATE( \\w+)?|ALTER) TABLE .* ";
  private static final String SCHEMAS =
      "further schemas are not supported; use the schema public, or a database for each schema";
  private static final String TEXT_SEARCH =
      "PostgreSQL's text search is not supported; use an FTS5 table with MATCH, or ILIKE";

  private static final List<Feature> STATEMENTS =
      List.of(
          new Feature(
              "^(GRANT|REVOKE) .* ON (SCHEMA|SEQUENCE|ALL SEQUENCES)",
              "rights on schemas and sequences are not supported; use GRANT CREATE, and grant"
                  + " SELECT and UPDATE on a sequence as on a table"),
          new Feature(
              DEFINE + "AGGREGATE",
              "aggregates cannot be defined; pass the result of array_agg to a function"),
          new Feature(
              DEFINE + "EVENT TRIGGER",
              "event triggers are not supported; write their statements into the migration"),
          new Feature(
              DEFINE + "POLICY|" + TABLE + "ROW LEVEL SECURITY",
              "row security is not supported; filter in the application, or grant rights on a"
                  + " view"),
          new Feature(
              DEFINE + "MATERIALIZED VIEW|^REFRESH MATERIALIZED",
              "materialized views are not supported; use a view, or CREATE TABLE … AS"),
          new Feature(
              TABLE + "(PARTITION (BY|OF)|(ATTACH|DETACH) PARTITION)",
              "partitions are not supported; use one table with an index"),
          new Feature(
              TABLE + "(INHERITS <>|INHERIT \\S+$)",
              "inheritance is not supported; list the columns in each table"),
          new Feature(
              TABLE + "(ENABLE|DISABLE) (\\w+ )?TRIGGER",
              "ENABLE TRIGGER and DISABLE TRIGGER need an ALTER TABLE without other actions, and"
                  + " without REPLICA"),
          new Feature(
              "^DROP SCHEMA (IF EXISTS )?PUBLIC",
              "the schema public cannot be dropped; drop its tables, as Flyway's clean does"),
          new Feature(DEFINE + "SCHEMA|^ALTER .* SET SCHEMA", SCHEMAS),
          new Feature(
              "^CREATE TYPE .* AS (<>|RANGE)",
              "composite and range types are not supported; use several columns"),
          new Feature(DEFINE + "TEXT SEARCH", TEXT_SEARCH),
          new Feature(DEFINE + "RULE", "rules are not supported; use a trigger"),
          new Feature(
              DEFINE + "(CAST|OPERATOR|COLLATION)",
              "casts, operators and collations cannot be defined; write the expression where it is"
                  + " used"),
          new Feature(
              DEFINE + "(PUBLICATION|SUBSCRIPTION)|^(LISTEN|UNLISTEN|NOTIFY)",
              "publications and notifications are not supported; use CREATE FEED"),
          new Feature(
              "^ALTER DEFAULT PRIVILEGES",
              "default privileges are not supported; use GRANT … ON ALL TABLES"),
          new Feature(
              "^COPY .* (FROM|TO)", "COPY is not supported; use INSERT, or 'lockstep import'"),
          new Feature(
              "^SET CONSTRAINTS",
              "SET CONSTRAINTS is not supported; use PRAGMA defer_foreign_keys = ON"),
          new Feature(
              "^SET (LOCAL |SESSION )?(ROLE|AUTHORIZATION)",
              "a connection cannot change its user; connect as that user"),
          new Feature(
              "^SET (SESSION CHARACTERISTICS AS )?TRANSACTION .*READ (ONLY|WRITE)",
              "SET TRANSACTION takes only an isolation level; use Connection.setReadOnly"));

  private static final Pattern SEARCH_FUNCTION =
      Pattern.compile("(?i)\\w*to_ts(vector|query)|ts_(rank|rank_cd|headline)|setweight");

  /** The advice for the errors whose messages begin with these phrases. */
  private static final List<Feature> ERRORS =
      List.of(
          new Feature(
              "no such table: (pg_catalog\\.|main\\.)?pg_",
              "this part of PostgreSQL's catalog is not supported; use information_schema"),
          new Feature("unknown database ", SCHEMAS),
          new Feature(
              "no such collation sequence", "texts sort by code point, or with COLLATE NOCASE"));

  private MissingFeatures() {}

  /** Returns an error that names the missing feature, or else the failure itself. */
  public static StatementException explain(String sql, StatementException failure) {
    SqlError error = failure.error();
    boolean unparsed = error.sqlState().equals(Refusal.SYNTAX);
    if (unparsed || error.sqlState().equals(SqlState.UNDEFINED_FUNCTION.code())) {
      Words words = Words.of(sql);
      Outline outline = Outline.of(words);
      for (Feature feature : STATEMENTS) {
        if (unparsed && outline.has(feature.phrase())) {
          return Refusal.unsupported(feature.message());
        }
      }
      for (int i = 0; i < words.size(); i++) {
        String message = featureAt(words, i);
        if (message != null) {
          return Refusal.unsupported(message).at(Outline.of(words, i, i + 1).span());
        }
      }
    }
    for (Feature feature : ERRORS) {
      if (error.message().matches(feature.phrase() + "[^;]*")) {
        String message = error.message() + "; " + feature.message();
        return new StatementException(
            new SqlError(error.sqlState(), error.vendorCode(), message),
            failure.probe(),
            failure.place());
      }
    }
    return failure;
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
