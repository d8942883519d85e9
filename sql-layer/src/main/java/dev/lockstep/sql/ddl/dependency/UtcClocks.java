package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.runtime.function.ZoneFunctions;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;

/**
 * Writes into an old text what its stored form does: it reads the clock in UTC. With the session's
 * zone instead, the column that receives the value would mix two zones.
 */
final class UtcClocks {
  /** Returns the stored form of a text, or null if the text is invalid. */
  interface Translator {
    String translate(String text) throws SQLException;
  }

  private UtcClocks() {}

  /** Returns the text with {@code AT TIME ZONE 'UTC'} at each clock that would become local. */
  static String pinned(String written, Translator translator) throws SQLException {
    Words words = Words.of(written);
    String text = written;
    long conversions = conversionsIn(translator.translate(text));
    // From the end, so that an edit moves none of the tokens that are still to come.
    for (int i = words.size() - 1; i >= 0 && conversions > 0; i--) {
      String candidate = withClockInUtc(text, words, i);
      String stored = candidate == null ? null : translator.translate(candidate);
      if (stored != null && conversionsIn(stored) < conversions) {
        text = candidate;
        conversions = conversionsIn(stored);
      }
    }
    return text;
  }

  private static long conversionsIn(String stored) {
    List<String> tokens = stored == null ? List.of() : SqlTexts.tokens(stored);
    return tokens.stream().filter(ZoneFunctions.NAMES::contains).count();
  }

  /** Returns null unless a clock begins at the token. */
  private static String withClockInUtc(String text, Words words, int first) {
    if (!words.is(first, SqlToken.Type.WORD)) {
      return null;
    }
    int last = words.isSymbol(first + 1, '(') ? words.close(first + 1) : first;
    String arguments = last == first ? "" : words.text(first + 1, last + 1);
    String name = words.unquoted(first);
    String inUtc =
        switch (SqlNames.lower(name)) {
          case "now",
              "current_timestamp",
              "transaction_timestamp",
              "statement_timestamp",
              "clock_timestamp" ->
              "(%s%s AT TIME ZONE 'UTC')".formatted(name, arguments);
          case "localtimestamp" -> "(CURRENT_TIMESTAMP%s AT TIME ZONE 'UTC')".formatted(arguments);
          case "current_date" -> "(CAST(now() AT TIME ZONE 'UTC' AS DATE))";
          case "current_time", "localtime" ->
              "(CAST(CURRENT_TIMESTAMP%s AT TIME ZONE 'UTC' AS TIME))".formatted(arguments);
          default -> null;
        };
    return inUtc == null
        ? null
        : text.substring(0, words.tokens().get(first).start())
            + inUtc
            + text.substring(words.tokens().get(last).end());
  }
}
