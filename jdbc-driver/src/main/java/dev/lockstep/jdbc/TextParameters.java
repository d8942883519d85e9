package dev.lockstep.jdbc;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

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

  /** Matches SQL that may concatenate or cast a parameter. Other SQL is not tokenized. */
  private static final Pattern CANDIDATE =
      Pattern.compile("\\|\\||\\?\\s*+(?:::|AS)|CONCAT", Pattern.CASE_INSENSITIVE);

  private final BitSet converted = new BitSet();
  private final BitSet concatArguments = new BitSet();
  private final List<DriverSqlToken> tokens;

  TextParameters(String sql) {
    boolean possible =
        CANDIDATE.matcher(sql).find()
            && SqlText.parameterNames(sql).stream().allMatch(name -> name == null);
    tokens = possible ? DriverSqlToken.of(sql) : List.of();
    find();
  }

  /** Returns whether the SQL converts the parameter with this one-based index to a string. */
  boolean contains(int index) {
    return converted.get(index) || concatArguments.get(index);
  }

  /**
   * Returns the string to send for a boolean parameter: "true" or "false". For an argument of
   * {@code concat}, returns "t" or "f", as PostgreSQL does.
   */
  String spell(int index, boolean value) {
    String word = String.valueOf(value);
    return concatArguments.get(index) ? word.substring(0, 1) : word;
  }

  private void find() {
    BitSet concatDepths = new BitSet();
    int depth = 0;
    int number = 0;
    for (int i = 0; i < tokens.size(); i++) {
      if (is(i, "(")) {
        concatDepths.set(++depth, is(i - 1, "CONCAT") || is(i - 1, "CONCAT_WS"));
      } else if (is(i, ")")) {
        depth = Math.max(0, depth - 1);
      } else if (is(i, "?")) {
        boolean isArgument =
            (is(i - 1, "(") || is(i - 1, ",")) && (is(i + 1, ")") || is(i + 1, ","));
        converted.set(++number, becomesText(i));
        concatArguments.set(number, isArgument && concatDepths.get(depth));
      }
    }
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
