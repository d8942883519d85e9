package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Warns of PostgreSQL's clocks. They may stand in any statement, so they are found among the
 * tokens, which spares a query a second parse.
 */
final class ExpressionHints {

  private static final Pattern WORDS = Pattern.compile("(?i)_timestamp\\s*\\(\\)");
  private static final Pattern CANDIDATES = Pattern.compile("(?i)_timestamp");

  private static final String CLOCKS =
      "clock_timestamp() and statement_timestamp() give the start of the transaction, as now()"
          + " does";

  private ExpressionHints() {}

  static boolean mayBeIn(String sql) {
    return WORDS.matcher(sql).find();
  }

  static Hints of(String sql) {
    if (!CANDIDATES.matcher(sql).find()) {
      return new Hints(sql, List.of());
    }
    Words words = Words.of(sql);
    boolean hasClock = IntStream.range(0, words.size()).anyMatch(i -> isClock(words, i));
    return new Hints(sql, hasClock ? List.of(CLOCKS) : List.of());
  }

  private static boolean isClock(Words words, int index) {
    return words.isOneOf(index, "CLOCK_TIMESTAMP", "STATEMENT_TIMESTAMP")
        && words.isSymbol(index + 1, '(');
  }
}
