package dev.lockstep.sql.type.function;

import org.jspecify.annotations.Nullable;

/**
 * What the choice of a template needs to know about an argument.
 *
 * @param literal the value of a string literal; otherwise null
 */
public record Argument(boolean isVolatile, @Nullable String literal, boolean isNeverNegative) {
  boolean isOneCharacter() {
    return literal != null && literal.codePointCount(0, literal.length()) == 1;
  }

  /** Whether this is a string that, as the start of a substring, would be a regular expression. */
  public boolean isPattern() {
    return literal != null && !literal.strip().matches("[+-]?\\d+");
  }
}
