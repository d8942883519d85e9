package dev.lockstep.jdbc.metadata;

import java.util.ArrayList;
import java.util.List;

/**
 * A parenthesized, comma-separated list in a CREATE statement.
 *
 * @param parts the tokens of each list element
 * @param end the index of the token after the closing parenthesis
 */
public record DeclarationParts(List<List<DriverSqlToken>> parts, int end) {
  /** Parses the first parenthesized list at or after the token index {@code from}. */
  public static DeclarationParts of(List<DriverSqlToken> tokens, int from) {
    List<List<DriverSqlToken>> parts = new ArrayList<>();
    List<DriverSqlToken> part = new ArrayList<>();
    int depth = 0;
    int i = from;
    for (; i < tokens.size(); i++) {
      DriverSqlToken token = tokens.get(i);
      if (token.is(")") && --depth == 0) {
        break;
      }
      if (depth == 1 && token.is(",")) {
        parts.add(part);
        part = new ArrayList<>();
      } else if (depth > 0) {
        part.add(token);
      }
      if (token.is("(")) {
        depth++;
      }
    }
    parts.add(part);
    return new DeclarationParts(parts, Math.min(i + 1, tokens.size()));
  }
}
