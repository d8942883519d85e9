package dev.lockstep.sql.standard;

import dev.lockstep.sql.error.SqlError;
import dev.lockstep.sql.error.StatementException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.ServiceLoader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says standard SQL again in SQLite's dialect. */
public final class StandardSql {
  private static final Logger LOG = LoggerFactory.getLogger(StandardSql.class);

  /** SQLITE_ERROR. */
  private static final int SQLITE_ERROR = 1;

  /** Calcite's time for an expression grows with the square of its terms. */
  private static final int TOKENS_MAX = 32_768;

  /** Null if none is installed. */
  private static final QueryTranslator QUERIES =
      ServiceLoader.load(QueryTranslator.class, StandardSql.class.getClassLoader())
          .findFirst()
          .orElse(null);

  private StandardSql() {}

  /** Whether queries are translated, too, and not only definitions. */
  public static boolean hasQueries() {
    return QUERIES != null;
  }

  /**
   * Translates a statement that SQLite has refused.
   *
   * @param error SQLite's
   * @param connection to ask for the schema; nothing of the statement is executed
   * @return SQLite's text, or null if the statement is not standard SQL either. After a definition
   *     there may be more texts, which belong to it and are to be executed as they are
   * @throws StatementException if it is wrong by the standard's own rules, or has no translation
   */
  public static List<String> translate(String sql, SqlError error, Connection connection)
      throws StatementException, SQLException {
    try {
      Words words = Words.of(sql);
      if (words.size() > TOKENS_MAX || isNoToken(error)) {
        return null;
      }
      SchemaReader schema = new SchemaReader(connection);
      String next = Sequences.next(words, schema);
      if (next != null) {
        return List.of(next);
      }
      String called = Sequences.withCalls(words);
      if (called != null && schema.compiles(called)) {
        return List.of(called);
      }
      return translate(called == null ? words : Words.of(called), schema);
    } catch (InvalidStatementException e) {
      throw new StatementException(e.sqlState(), SQLITE_ERROR, e.getMessage());
    } catch (UntranslatableException e) {
      throw new StatementException(
          error.sqlState(),
          error.vendorCode(),
          error.message() + "; as standard SQL it is not supported: " + e.getMessage());
    } catch (RuntimeException | StackOverflowError e) {
      // Calcite's parser meets texts here that nobody has tried on it.
      LOG.debug("Calcite failed", e);
      return null;
    }
  }

  private static List<String> translate(Words words, SchemaReader schema)
      throws UntranslatableException, SQLException {
    String truncated = Truncation.translate(words.sql(), words.tokens());
    if (truncated != null) {
      return List.of(truncated);
    }
    List<String> definition = Definitions.translate(words, schema);
    if (definition != null) {
      return definition;
    }
    String sql = words.sql();
    int begin = Prefix.end(sql, words.tokens());
    int end = Suffix.begin(sql, words.tokens());
    String query = hasQueries() ? QUERIES.translate(sql.substring(begin, end), schema) : null;
    if (query == null) {
      return null;
    }
    return List.of(
        sql.substring(0, begin) + query + (end < sql.length() ? " " + sql.substring(end) : ""));
  }

  /**
   * The UPDATE that takes the next number of a sequence for a statement that does nothing else.
   *
   * @return null if it does more
   * @throws StatementException if there is no such sequence
   */
  public static String nextValue(String sql, Connection connection)
      throws StatementException, SQLException {
    try {
      return Sequences.next(Words.of(sql), new SchemaReader(connection));
    } catch (InvalidStatementException e) {
      throw new StatementException(e.sqlState(), SQLITE_ERROR, e.getMessage());
    } catch (UntranslatableException e) {
      return null;
    }
  }

  /**
   * What drops a unique key that {@code ALTER TABLE} has added. SQLite compiles DROP CONSTRAINT
   * whatever the name is, and fails only when it runs.
   *
   * @return null if the statement is to be left as it is
   */
  public static String droppedConstraint(String sql, Connection connection) throws SQLException {
    return DroppedConstraint.translate(Words.of(sql), new SchemaReader(connection));
  }

  /** What SQLite cannot cut into tokens is no standard SQL either, but for PostgreSQL's casts. */
  private static boolean isNoToken(SqlError error) {
    return error.message().startsWith("unrecognized token") && !error.message().contains("\":\"");
  }
}
