package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.Words;
import java.util.Set;

/**
 * Translates column defaults written for other databases: function calls and literals with a cast.
 */
final class ColumnDefaults {
  private static final int SECONDS_CHARS = "2026-01-31 10:00:00".length();
  private static final int FRACTION_DIGITS_MAX = 3;

  /**
   * A column default's cast to one of these types, as in {@code 'abc'::text}, can simply be
   * removed. A cast to another type may change the value, as in {@code 'f'::boolean}.
   */
  private static final Set<String> TEXT_TYPES =
      Set.of("text", "varchar", "character", "bpchar", "json", "jsonb");

  private ColumnDefaults() {}

  /**
   * A column's default value, translated for SQLite.
   *
   * @param sql the translated expression
   * @param end the index of the token that follows the default in the original statement
   */
  private record Value(String sql, int end) {}

  /** Returns the DDL with its defaults translated, or null if no default needs translating. */
  static String inSqlite(Words words) {
    StringBuilder out = new StringBuilder();
    int written = 0;
    for (int i = 1; i < words.size(); i++) {
      Value value = words.are(i - 1, "DEFAULT") ? value(words, i) : null;
      if (value != null && value.end <= words.size()) {
        out.append(words.sql(), written, words.tokens().get(i).start()).append(value.sql);
        written = words.tokens().get(value.end - 1).end();
        i = value.end - 1;
      }
    }
    return written == 0 ? null : out.append(words.sql().substring(written)).toString();
  }

  private static Value value(Words words, int begin) {
    if (words.isOneOf(begin, "NOW", "CURRENT_TIMESTAMP", "LOCALTIMESTAMP")) {
      return present(words, begin);
    }
    if (words.are(begin, "GEN_RANDOM_UUID")
        && words.isSymbol(begin + 1, '(')
        && words.isSymbol(begin + 2, ')')) {
      return new Value("(gen_random_uuid())", begin + 3);
    }
    boolean isLiteral = words.is(begin, SqlToken.Type.STRING) || words.are(begin, "NULL");
    int type = begin + 3;
    if (!isLiteral || !words.isSymbol(begin + 1, ':') || type >= words.size()) {
      return null;
    }
    return TEXT_TYPES.contains(SqlNames.lower(words.text(type, type + 1)))
        ? new Value(words.text(begin, begin + 1), type + (words.are(type + 1, "VARYING") ? 2 : 1))
        : null;
  }

  /**
   * Translates a column default such as {@code CURRENT_TIMESTAMP(3)} or {@code LOCALTIMESTAMP},
   * keeping as many fractional digits as the same function has in a query. Returns null if there is
   * no translation.
   */
  private static Value present(Words words, int begin) {
    if (!words.isSymbol(begin + 1, '(')) {
      return words.are(begin, "LOCALTIMESTAMP") ? new Value("CURRENT_TIMESTAMP", begin + 1) : null;
    }
    int close = words.close(begin + 1);
    String digits = words.text(begin + 2, close);
    if (digits.isEmpty() || digits.equals("0")) {
      return new Value("CURRENT_TIMESTAMP", close + 1);
    }
    if (!digits.matches("[1-9]")) {
      return null;
    }
    int chars = SECONDS_CHARS + 1 + Math.min(Integer.parseInt(digits), FRACTION_DIGITS_MAX);
    return new Value("(substr(strftime('%Y-%m-%d %H:%M:%f', 'now'), 1, " + chars + "))", close + 1);
  }
}
