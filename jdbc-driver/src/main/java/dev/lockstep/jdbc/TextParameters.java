package dev.lockstep.jdbc;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the parameters that a statement converts to strings, as in {@code name || ?} and {@code
 * CAST(? AS TEXT)}.
 *
 * <p>With {@code sqlMode=standard}, a boolean must then become "true", and a decimal must keep its
 * scale, as in "1.50". Only the driver can produce these strings, because a node would receive just
 * the numbers 1 and 1.5. Numbered and named parameters are not supported.
 */
final class TextParameters {
  private static final Set<String> TYPES = Set.of("TEXT", "VARCHAR", "CHAR", "CHARACTER");

  private final List<DriverSqlToken> tokens;

  private TextParameters(String sql) {
    tokens = DriverSqlToken.of(sql);
  }

  /**
   * Returns the one-based indexes of the parameters that the SQL converts to strings, as in {@code
   * name || ?}.
   */
  static BitSet of(String sql) {
    // Skip tokenizing unless the SQL may concatenate or cast a parameter. Most statements do
    // neither.
    boolean possible =
        sql.contains("||") || sql.contains("?::") || sql.contains("? AS") || sql.contains("? as");
    return possible && SqlText.parameterNames(sql).stream().allMatch(name -> name == null)
        ? new TextParameters(sql).find()
        : new BitSet();
  }

  private BitSet find() {
    BitSet numbers = new BitSet();
    int number = 0;
    for (int i = 0; i < tokens.size(); i++) {
      if (is(i, "?")) {
        numbers.set(++number, becomesText(i));
      }
    }
    return numbers;
  }

  private boolean becomesText(int parameter) {
    if (is(parameter + 1, ":")) {
      return isTextType(parameter + 3);
    } else if (is(parameter - 2, "CAST") && is(parameter + 1, "AS")) {
      return isTextType(parameter + 2);
    }
    return isConcatenation(parameter - 2) || isConcatenation(parameter + 1);
  }

  private boolean isConcatenation(int first) {
    return is(first, "|") && is(first + 1, "|");
  }

  private boolean isTextType(int index) {
    return index < tokens.size() && TYPES.contains(tokens.get(index).keyword());
  }

  private boolean is(int index, String wordOrSymbol) {
    return index >= 0 && index < tokens.size() && tokens.get(index).is(wordOrSymbol);
  }
}
