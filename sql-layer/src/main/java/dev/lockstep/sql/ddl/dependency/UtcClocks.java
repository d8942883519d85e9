package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.runtime.function.ZoneFunctions;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.Set;

/**
 * Writes into an old text what its stored form does: it reads the clock in UTC. With the session's
 * zone instead, the column that receives the value would mix two zones.
 */
final class UtcClocks {
  /** Returns the stored form of a text, or null if the text is invalid. */
  interface Translator {
    String translate(String text) throws SQLException;
  }

  /** The function that converts a time to a text, with its fraction. */
  private static final Set<String> TO_TEXT = Set.of("lockstep_time_text");

  /** The clocks of a stored form that have no fraction. */
  private static final Set<String> WHOLE_SECONDS = Set.of("current_timestamp", "current_time");

  private static final String SECONDS = "(strftime('%Y-%m-%d %H:%M:%S', 'now'))";

  /** Two spellings of a clock in UTC. */
  private record InUtc(String precise, String inSeconds) {}

  private UtcClocks() {}

  /**
   * Returns the text with a clock in UTC in place of each that would become local.
   *
   * @param stored the form that the text has had so far
   */
  static String pinned(String written, String stored, Translator translator) throws SQLException {
    Words words = Words.of(written);
    boolean hadSeconds = count(stored, WHOLE_SECONDS) > 0;
    String text = written;
    long local = count(translator.translate(text), ZoneFunctions.NAMES);
    // From the end, so that an edit moves none of the tokens that are still to come.
    for (int first = words.size() - 1; first >= 0 && local > 0; first--) {
      InUtc clock = clockAt(words, first);
      if (clock == null) {
        continue;
      }
      String head = text.substring(0, words.tokens().get(first).start());
      String tail = text.substring(words.tokens().get(lastOfCall(words, first)).end());
      String candidate = head + clock.precise() + tail;
      // A text has got whole seconds so far, and its readers may parse that form.
      if (hadSeconds
          && count(translator.translate(candidate), TO_TEXT)
              > count(translator.translate(head + " NULL " + tail), TO_TEXT)) {
        candidate = head + clock.inSeconds() + tail;
      }
      String translation = translator.translate(candidate);
      if (translation != null && count(translation, ZoneFunctions.NAMES) < local) {
        text = candidate;
        local = count(translation, ZoneFunctions.NAMES);
      }
    }
    return text;
  }

  /** Counts some names in a stored form, which may be null. */
  private static long count(String stored, Set<String> names) {
    return stored == null ? 0 : SqlTexts.tokens(stored).stream().filter(names::contains).count();
  }

  private static int lastOfCall(Words words, int first) {
    return words.isSymbol(first + 1, '(') ? words.close(first + 1) : first;
  }

  /** Returns null unless a clock begins at the token. */
  private static InUtc clockAt(Words words, int first) {
    if (!words.is(first, SqlToken.Type.WORD)) {
      return null;
    }
    int last = lastOfCall(words, first);
    String arguments = last == first ? "" : words.text(first + 1, last + 1);
    String name = words.unquoted(first);
    String now = "CURRENT_TIMESTAMP" + arguments + " AT TIME ZONE 'UTC'";
    return switch (SqlNames.lower(name)) {
      case "now",
          "current_timestamp",
          "transaction_timestamp",
          "statement_timestamp",
          "clock_timestamp" ->
          new InUtc("(" + name + arguments + " AT TIME ZONE 'UTC')", SECONDS);
      case "datetime" -> {
        String inUtc = "(" + name + arguments + " AT TIME ZONE 'UTC')";
        yield new InUtc(inUtc, inUtc);
      }
      case "localtimestamp" -> new InUtc("(" + now + ")", SECONDS);
      case "current_date" -> new InUtc("(CAST(now() AT TIME ZONE 'UTC' AS DATE))", "(date('now'))");
      case "current_time", "localtime" -> new InUtc("(CAST(" + now + " AS TIME))", "(time('now'))");
      default -> null;
    };
  }
}
