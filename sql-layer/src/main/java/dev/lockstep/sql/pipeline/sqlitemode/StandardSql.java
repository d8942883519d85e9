package dev.lockstep.sql.pipeline.sqlitemode;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.ddl.plan.ColumnTyping;
import dev.lockstep.sql.ddl.plan.DefinitionPlanner;
import dev.lockstep.sql.ddl.plan.ExpressionTranslator;
import dev.lockstep.sql.ddl.plan.NextValues;
import dev.lockstep.sql.ddl.plan.Truncation;
import dev.lockstep.sql.lower.analytical.QueryTranslation;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Translates the standard SQL that SQLite has rejected, for a database in SQLite's mode. */
public final class StandardSql {
  private static final Logger LOG = LoggerFactory.getLogger(StandardSql.class);

  /** SQLite's generic error code. */
  private static final int SQLITE_ERROR = 1;

  /**
   * The maximum number of tokens in a statement to be translated. The limit exists because
   * Calcite's running time grows quadratically with the length of an expression.
   */
  private static final int TOKENS_MAX = 32_768;

  /** The errors that suggest another dialect: at a word, a string, a call or a {@code ::} cast. */
  private static final Pattern OTHER_DIALECT =
      Pattern.compile("near \"[\\p{Alpha}'(]|no such function|unrecognized token: \":");

  private StandardSql() {}

  /**
   * Translates a statement that SQLite has rejected.
   *
   * @param error the error that SQLite reported
   * @return the SQLite statement, or null if the input is not standard SQL either. DDL may yield
   *     follow-up statements, which must be executed unchanged
   * @throws StatementException if the statement is invalid as standard SQL, or has no translation
   */
  public static List<String> translate(String sql, SqlError error, Catalog schema)
      throws StatementException, SQLException {
    try {

      Words words = Words.of(withoutNationalPrefixes(Words.of(sql)));
      // A long text could overflow SQLite's stack, so the caller checks and compiles it.
      if (!words.sql().equals(sql) && (words.size() > TOKENS_MAX || schema.compiles(words.sql()))) {
        return List.of(words.sql());
      }
      if (words.size() > TOKENS_MAX || isNoToken(error)) {
        return null;
      }
      return translate(words, error, schema);
    } catch (InvalidStatementException e) {
      throw new StatementException(e.sqlState(), SQLITE_ERROR, e.getMessage());
    } catch (UntranslatableException e) {
      throw new StatementException(
          error.sqlState(),
          error.vendorCode(),
          error.message() + "; as standard SQL it is not supported: " + e.getMessage());
    } catch (RuntimeException | StackOverflowError e) {
      // Calcite's parser receives arbitrary input here and may fail in unexpected ways.
      LOG.debug("Calcite failed", e);
      return null;
    }
  }

  private static List<String> translate(Words words, SqlError error, Catalog schema)
      throws UntranslatableException, StatementException, SQLException {
    String sql = words.sql();
    ParsedStatement statement;
    try {
      statement = ParsedStatement.of(sql, Dialect.EXTENDED);
    } catch (StatementException e) {
      // SQLite stops at valid words such as IF EXISTS, so the parser's error is the real one.
      if (words.isOneOf(0, "CREATE", "ALTER")
          && error.sqlState().equals(Refusal.SYNTAX)
          && !e.error().message().equals(error.message())) {
        throw new StatementException(withAdvice(sql, e.error()), null, e.place());
      }
      return query(words, schema);
    }
    String next = NextValues.asUpdate(sql, statement.tree(), schema);
    if (next != null) {
      return List.of(next);
    }
    String called = NextValues.withCalls(sql, statement.tree());
    if (!called.equals(sql) && schema.compiles(called)) {
      return List.of(called);
    }
    if (DefinitionPlanner.plans(statement.tree())) {
      ExpressionTranslator expressions = (table, value) -> expression(table, value, schema);
      List<String> plan =
          new DefinitionPlanner(schema, ColumnTyping.NONE, expressions)
              .plan(statement)
              .statements();
      if (!plan.equals(List.of(called))) {
        return plan;
      }
    }
    return query(Words.of(called), schema);
  }

  private static String expression(String table, String value, Catalog schema)
      throws UntranslatableException, SQLException {
    return schema.compiles("SELECT " + value + " FROM " + Words.name(table))
        ? value
        : "(" + QueryTranslation.fragment("DELETE FROM `x` WHERE", value, schema) + ")";
  }

  private static List<String> query(Words words, Catalog schema)
      throws UntranslatableException, SQLException {
    String query = QueryTranslation.translateRejected(words.sql(), schema);
    return query == null ? null : List.of(query);
  }

  /** Removes the N from {@code N'text'} literals, since all strings are Unicode anyway. */
  private static String withoutNationalPrefixes(Words words) {
    return words.replaceEach(i ->
        words.are(i, "N") && words.sql().startsWith("'", words.tokens().get(i).end()) ? "" : null);
  }

  /**
   * Translates a statement that only fetches a sequence's next value into an UPDATE.
   *
   * @return null for any other statement
   * @throws StatementException if there is no such sequence
   */
  public static String nextValue(String sql, Catalog catalog)
      throws StatementException, SQLException {
    return NextValues.asUpdate(sql, SqlParser.tryParse(sql), catalog);
  }

  /**
   * Adds a check to the DELETE that implements TRUNCATE, so that it fails instead of cascading to
   * other tables. Returns null if no foreign key could make the DELETE cascade.
   */
  public static String guardedTruncation(String delete, Catalog catalog) throws SQLException {
    return Truncation.guarded(delete, catalog);
  }

  /**
   * Returns the error with advice appended on what SQL to write instead, or unchanged if there is
   * no advice.
   */
  public static SqlError withAdvice(String sql, SqlError error) {
    Words words = Words.of(sql);
    String advice = Alternatives.advice(words, error.message());
    if (advice == null
        && words.size() > TOKENS_MAX
        && OTHER_DIALECT.matcher(error.message()).lookingAt()) {
      advice = "standard SQL is translated only in statements of up to " + TOKENS_MAX + " tokens";
    }
    return advice == null
        ? error
        : new SqlError(error.sqlState(), error.vendorCode(), error.message() + "; " + advice);
  }

  /**
   * Whether SQLite's tokenizer failed. Such text is not standard SQL either, unless the cause is a
   * PostgreSQL {@code ::} cast.
   */
  private static boolean isNoToken(SqlError error) {
    return error.message().startsWith("unrecognized token") && !error.message().contains("\":\"");
  }

  /** Returns the plain DELETE of a translated TRUNCATE, and any other statement unchanged. */
  public static String withoutTruncationGuard(String sql) {
    return Truncation.withoutGuard(sql);
  }
}
