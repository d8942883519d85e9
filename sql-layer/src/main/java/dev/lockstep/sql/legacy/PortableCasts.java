package dev.lockstep.sql.legacy;

import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Expresses numeric {@code ::} casts without {@code lockstep_cast}, which replicas lack before
 * format 3. Such a cast gives the usual result if it keeps the value, and fails otherwise.
 */
public final class PortableCasts {
  /** Bounds the growth of nested casts, each of which repeats its operand. */
  private static final int DEPTH_MAX = 3;

  /** Keeps an integer, and rounds any other number to the 15 digits of a decimal. */
  private static final String DECIMAL =
      "CAST(iif(typeof(%1$s) IN ('integer', 'null'), %1$s, printf('%%.15g', %1$s)) AS NUMERIC)";

  private static final String FAILURE =
      "lockstep_error('until all nodes are upgraded, :: takes only numbers that need no rounding')";

  private PortableCasts() {}

  /** Returns a translated statement with as many of its casts replaced as possible. */
  public static String of(String sql) {
    return replace(sql, 0);
  }

  private static String replace(String sql, int depth) {
    if (depth == DEPTH_MAX) {
      return sql;
    }
    Words words = Words.of(sql);
    StringBuilder out = new StringBuilder();
    int written = 0;
    for (int i = 0; i < words.size(); i++) {
      if (words.are(i, "lockstep_cast") && words.isSymbol(i + 1, '(')) {
        int close = words.close(i + 1);
        String portable = cast(words, words.items(i + 2, close), depth);
        if (portable != null) {
          out.append(sql, written, words.tokens().get(i).start()).append(portable);
          written = words.tokens().get(close).end();
        }
        i = close;
      }
    }
    return out.append(sql, written, sql.length()).toString();
  }

  /** Returns the replacement for a call with these arguments, or null if there is none. */
  private static @Nullable String cast(Words words, List<Words.Range> arguments, int depth) {
    if (arguments.size() != 2
        || arguments.get(1).size() != 1
        || !isRepeatable(words, arguments.get(0))) {
      return null;
    }
    String value = replace(words.text(arguments.get(0)), depth + 1);
    String converted = converted(value, ColumnType.of(words.unquoted(arguments.get(1).begin())));
    // A CAST has numeric affinity, so it equals a text only if all of that text is its number.
    return converted == null
        ? null
        : "(CASE WHEN %1$s IS (%2$s) THEN %1$s ELSE %3$s END)".formatted(converted, value, FAILURE);
  }

  private static @Nullable String converted(String value, ColumnType type) {
    return switch (type.kind()) {
      case INTEGER -> "CAST(" + value + " AS INTEGER)";
      case BOOLEAN -> "CAST(NOT NOT (" + value + ") AS INTEGER)";
      case REAL -> "CAST(" + value + " AS REAL)";
      case DECIMAL ->
          type.scale() == ColumnType.UNLIMITED
              ? DECIMAL.formatted(value)
              : "CAST(round(" + value + ", " + type.scale() + ") AS NUMERIC)";
      default -> null;
    };
  }

  private static boolean isRepeatable(Words words, Words.Range operand) {
    return IntStream.range(operand.begin(), operand.end())
        .mapToObj(words::unquoted)
        .noneMatch(word -> word.matches("(?i)\\?|random(blob)?|nextval|lockstep_(un)?lock"));
  }
}
