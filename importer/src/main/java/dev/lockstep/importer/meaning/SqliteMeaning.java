package dev.lockstep.importer.meaning;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Spells out what SQLite implies and PostgreSQL reads differently: the capitals of names, the
 * labels of results, the order of the columns of a star, and that the clock is in UTC.
 */
public final class SqliteMeaning {
  private static final Pattern DEFINITION = Pattern.compile("(?i)\\s*+(?:CREATE|ALTER)\\b");

  private SqliteMeaning() {}

  /**
   * Returns a statement that means in PostgreSQL's kind what this one means in SQLite.
   *
   * @param database has the tables that the statement reads
   */
  public static String of(String sql, Connection database) throws SQLException {
    boolean defines = DEFINITION.matcher(sql).lookingAt();
    return UtcClocks.in(
        defines ? withColumns(sql, database) : MergedStars.expand(sql, database), database);
  }

  /** Like {@link #of} for a definition, but leaves the clock to the session's time zone. */
  public static String withColumns(String sql, Connection database) throws SQLException {
    return MergedStars.expand(NameTokens.quoteCapitals(ResultLabels.pin(sql)), database);
  }

  /**
   * Returns the written text of a definition so that it keeps the columns of its stored form. Up to
   * 0.5.0, a text could mean what it does in SQLite.
   */
  public static String likeStored(String written, String stored, Connection database)
      throws SQLException {
    boolean hasLabelsOfSqlite = !ResultLabels.pin(stored).equals(stored);
    Words words = Words.of(stored);
    String named =
        NameTokens.quoteCapitals(
            ResultLabels.pin(
                written,
                label ->
                    hasLabelsOfSqlite
                        || IntStream.range(0, words.size())
                            .anyMatch(i ->
                                words.is(i, SqlToken.Type.QUOTED)
                                    && words.unquoted(i).equals(label))));
    return MergedStars.likeStored(named, stored, database);
  }

  /** Returns null for a statement with a syntax error, which the node will report. */
  static StatementTree parse(String sql) {
    try {
      return new SqlParser(sql, Dialect.EXTENDED).parseStatement();
    } catch (StatementException reportedByTheNode) {
      return null;
    }
  }
}
