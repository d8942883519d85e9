package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.StringJoiner;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Spells out Calcite's {@code SELECT sum(v) BY k DESC FROM t}, which means {@code SELECT k, sum(v)
 * FROM t GROUP BY 1 ORDER BY 1 DESC}. BY is also a valid alias, so this is only for a text that has
 * a syntax error.
 */
public final class SelectBy {
  /** Limits the work, as each SELECT is searched for its BY. */
  private static final int TOKENS_MAX = 4_096;

  private SelectBy() {}

  /** Returns the text without such clauses, or unchanged if it has none. */
  public static String spelledOut(String sql) {
    Words words = new Words(sql, ClientTokens.of(sql));
    // From the end, so that a change moves none of the SELECTs that are still to come.
    for (int i = words.size() <= TOKENS_MAX ? words.size() - 1 : -1; i >= 0; i--) {
      String changed = words.are(i, "SELECT") ? spelledOut(words, i) : null;
      words = changed == null ? words : new Words(changed, ClientTokens.of(changed));
    }
    return words.sql();
  }

  /** Returns null if the SELECT has no BY, or cannot have one. */
  private static String spelledOut(Words words, int select) {
    int first = words.isOneOf(select + 1, "ALL", "DISTINCT") ? select + 2 : select + 1;
    int end =
        find(
            words,
            first,
            words.size(),
            i -> words.isOneOf(i, "LIMIT", "OFFSET", "FETCH", "UNION", "INTERSECT", "EXCEPT"));
    int from = find(words, first, end, i -> words.are(i, "FROM") && !words.are(i - 1, "DISTINCT"));
    int by = find(words, first, from, i -> words.are(i, "BY"));
    if (by == first
        || by + 1 >= from
        || from == end
        || find(words, from, end, i -> words.isOneOf(i, "GROUP", "ORDER")) < end
        // The keys move to the front, which would renumber their parameters.
        || IntStream.range(by, from).anyMatch(i -> words.is(i, SqlToken.Type.VARIABLE))) {
      return null;
    }
    StringJoiner keys = new StringJoiner(", ", "", ", ");
    StringJoiner groupBy = new StringJoiner(", ", " GROUP BY ", " ");
    StringJoiner orderBy = new StringJoiner(", ", " ORDER BY ", "");
    int position = 0;
    for (Words.Range key : words.items(by + 1, from)) {
      int order =
          find(words, key.begin(), key.end(), i -> words.isOneOf(i, "ASC", "DESC", "NULLS"));
      keys.add(text(words, key.begin(), order));
      groupBy.add(String.valueOf(++position));
      orderBy.add(position + " " + text(words, order, key.end()));
    }
    int having = find(words, from, end, i -> words.isOneOf(i, "HAVING", "WINDOW", "QUALIFY"));
    return words.replace(
        new Words.Range(first, end),
        " "
            + keys
            + text(words, first, by)
            + " "
            + text(words, from, having)
            + groupBy
            + text(words, having, end)
            + orderBy
            + " ");
  }

  /**
   * Returns the first match outside parentheses, or the end of the enclosing ones, or the limit.
   */
  private static int find(Words words, int begin, int limit, IntPredicate match) {
    int depth = 0;
    for (int i = begin; i < limit; i++) {
      depth += words.isSymbol(i, '(') ? 1 : words.isSymbol(i, ')') ? -1 : 0;
      if (depth < 0 || (depth == 0 && match.test(i))) {
        return i;
      }
    }
    return limit;
  }

  private static String text(Words words, int begin, int end) {
    return begin == end ? "" : words.text(begin, end);
  }
}
