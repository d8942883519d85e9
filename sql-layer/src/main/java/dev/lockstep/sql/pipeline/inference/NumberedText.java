package dev.lockstep.sql.pipeline.inference;

import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.util.List;

/**
 * A statement with explicitly numbered parameters such as {@code ?1}, so that its parts can be
 * moved.
 */
public record NumberedText(String text) {
  public static NumberedText of(String sql) {
    List<SqlToken> tokens = SqlTokens.of(sql);
    StringBuilder out = new StringBuilder(sql.length() + 16);
    int[] numbers = SqlTokens.parameterNumbers(sql, tokens);
    int written = 0;
    for (int i = 0; i < numbers.length; i++) {
      SqlToken token = tokens.get(i);
      if (token.type() == SqlToken.Type.VARIABLE) {
        out.append(sql, written, token.start()).append('?').append(numbers[i]).append(' ');
        written = token.end();
      }
    }
    return new NumberedText(out.append(sql, written, sql.length()).toString().strip());
  }
}
