package dev.lockstep.sql.runtime.inverted;

import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A query for the rowids of all rows that may pass a condition. A statement gets it as a
 * <em>filter</em> beside that condition, so it means the same {@linkplain #without without}.
 *
 * @param searches how often the query searches an index
 */
public record Candidates(String sql, int searches) {
  /** Labels the query of a filter. No client can write this name. */
  public static final String FILTER = InternalTables.PREFIX + "candidates";

  /** The common table with the rows of a page that a scan has found. */
  public static final String SCANNED = InternalTables.PREFIX + "scanned";

  /** The common table with the candidates of a page, up to the number at which a scan pays. */
  public static final String COLLECTED = InternalTables.PREFIX + "collected";

  /** The tokens before the search: {@code WITH c AS MATERIALIZED ( SELECT id FROM}. */
  private static final int COLLECTED_HEAD_TOKENS = 8;

  /** The tokens of a filter before its mark: {@code t . _rowid_ IN ( SELECT id AS}. */
  private static final int FILTER_HEAD_TOKENS = 8;

  /** The tokens of a filter before its parenthesis. */
  private static final int FILTER_ROWID_TOKENS = 4;

  /**
   * Reads the rows of the rarest term, and looks each up under the next rarest ones. Counting stops
   * at 1,000 rows, which bounds its time. The condition is cheaper than further lookups.
   */
  private static final String WITH_ALL_TERMS =
      """
      WITH rarest AS MATERIALIZED (SELECT value FROM temp.json_each(%2$s) ORDER BY \
      (SELECT count(*) FROM (SELECT 1 FROM %1$s WHERE term = value LIMIT 1000)) LIMIT 4) \
      SELECT id FROM %1$s AS found WHERE term = (SELECT value FROM rarest LIMIT 1) \
      AND NOT EXISTS (SELECT 1 FROM rarest WHERE value <> found.term \
      AND NOT EXISTS (SELECT 1 FROM %1$s WHERE term = value AND id = found.id))\
      """;

  private static final String WITH_ANY_TERM =
      "SELECT id FROM %1$s WHERE term IN (SELECT value FROM temp.json_each(%2$s))";

  private static final String WITH_UNKNOWN_TERMS =
      " UNION ALL SELECT id FROM %1$s WHERE term = " + Terms.UNKNOWN;

  /**
   * If m of N rows match, a search reads m rows, and a scan for n of them about n * N / m. Both are
   * equal at the square root of n * N. The span of the rowids stands for N. Without a limit or
   * without rows, the result is -1, which no count reaches.
   */
  private static final String BREAK_EVEN =
      """
      coalesce(CAST(sqrt(%2$s * ((SELECT max(_rowid_) FROM %1$s) + 1.0 \
      - (SELECT min(_rowid_) FROM %1$s))) AS INTEGER), -1)\
      """;

  private static final String SEARCH_OR_SCAN =
      """
      WITH %1$s AS MATERIALIZED (SELECT id FROM (%3$s) LIMIT %4$s), \
      %2$s (id) AS MATERIALIZED (%5$s LIMIT iif((SELECT count(*) FROM %1$s) = %4$s, %6$s, 0)) \
      SELECT id FROM %1$s WHERE (SELECT count(*) FROM %1$s) <> %4$s UNION ALL SELECT id FROM %2$s\
      """;

  /**
   * Returns the candidates for {@code key operator value}.
   *
   * @param position that of the key in {@link InvertedIndex#keys}
   * @param kind that of the search, which the key's kind {@linkplain TermKind#serves serves}
   * @param value SQL that reads no column
   */
  public static Candidates of(
      InvertedIndex index, int position, TermKind kind, SearchOperator operator, String value) {
    String wanted =
        "%s(%s, %s, '%s', %s)"
            .formatted(TermFamily.WANTED, position, Words.string(kind.name()), operator, value);
    String query = operator.needsAllTerms() ? WITH_ALL_TERMS : WITH_ANY_TERM;
    return new Candidates((query + WITH_UNKNOWN_TERMS).formatted(index.postings(), wanted), 1);
  }

  /** Returns the candidates for conditions that AND joins. */
  public static Candidates ofAll(List<Candidates> parts) {
    return combined(" INTERSECT ", parts);
  }

  /** Returns the candidates for conditions that OR joins. */
  public static Candidates ofAny(List<Candidates> parts) {
    return combined(" UNION ALL ", parts);
  }

  private static Candidates combined(String operator, List<Candidates> parts) {
    return parts.size() == 1
        ? parts.get(0)
        : new Candidates(
            parts.stream()
                .map(part -> "SELECT id FROM (" + part.sql + ")")
                .collect(Collectors.joining(operator)),
            parts.stream().mapToInt(Candidates::searches).sum());
  }

  /**
   * Returns the candidates for the first rows of a query. They are these candidates if they are
   * few, and otherwise the rows that a scan finds.
   *
   * @param scan a query without LIMIT for the rowids of all matching rows, in the wanted order
   * @param rows SQL for the number of wanted rows; negative means all
   */
  public Candidates orScan(String table, String scan, String rows) {
    String breakEven = BREAK_EVEN.formatted("main." + Words.name(table), rows);
    return new Candidates(
        SEARCH_OR_SCAN.formatted(COLLECTED, SCANNED, sql, breakEven, scan, rows), searches);
  }

  /**
   * Undoes {@link #orScan} throughout a condition. A query needs all candidates if it gets a
   * further condition, which the first rows may fail.
   */
  public static String withoutScans(String condition) {
    if (!condition.contains(COLLECTED)) {
      return condition;
    }
    Words words = Words.of(condition);
    for (int with = 1; with < words.size(); with++) {
      if (words.are(with, "WITH", COLLECTED)) {
        int search = with + COLLECTED_HEAD_TOKENS;
        return withoutScans(
            condition.substring(0, words.tokens().get(with - 1).start())
                + words.text(search, words.close(search) + 1)
                + condition.substring(words.tokens().get(words.close(with - 1)).end()));
      }
    }
    return condition;
  }

  /** Returns the filter for the table with this name or alias. */
  public String filter(String alias) {
    return "%s._rowid_ IN (SELECT id AS %s FROM (%s))".formatted(Words.name(alias), FILTER, sql);
  }

  /** Adds filters to the condition of a WHERE clause. */
  public static String beside(String condition, List<String> filters) {
    return "(" + String.join(" AND ", filters) + " AND (" + condition + "))";
  }

  /**
   * Undoes {@link #beside} throughout a statement, which then reads only the user's tables. Returns
   * the text that its translation would have had without the indexes.
   */
  public static String without(String statement) {
    if (!statement.contains(FILTER)) {
      return statement;
    }
    Words words = Words.of(statement);
    for (int open = 0; open < words.size(); open++) {
      int condition = afterFilters(words, open + 1);
      if (condition == open + 1 || !words.isSymbol(open, '(') || !words.isSymbol(condition, '(')) {
        continue;
      }
      int close = words.close(condition);
      if (words.are(condition - 1, "AND") && words.isSymbol(close + 1, ')')) {
        return without(
            statement.substring(0, words.tokens().get(open).start())
                + statement.substring(
                    words.tokens().get(condition).end(), words.tokens().get(close).start())
                + statement.substring(words.tokens().get(close + 1).end()));
      }
    }
    return statement;
  }

  /** Compiles a statement. If an index was dropped after its translation, it scans instead. */
  public static PreparedStatement prepare(Connection connection, String statement)
      throws SQLException {
    try {
      return connection.prepareStatement(statement);
    } catch (SQLException e) {
      String scan = without(statement);
      if (scan.equals(statement) || !SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      return connection.prepareStatement(scan);
    }
  }

  /** Skips the filters that begin at a token, each with the AND that follows it. */
  private static int afterFilters(Words words, int first) {
    int next = first;
    while (words.are(next + FILTER_HEAD_TOKENS, FILTER)) {
      next = words.close(next + FILTER_ROWID_TOKENS) + 2;
    }
    return next;
  }
}
