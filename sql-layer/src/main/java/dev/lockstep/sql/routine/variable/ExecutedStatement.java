package dev.lockstep.sql.routine.variable;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The statement that an EXECUTE runs in a trigger function.
 *
 * @param sql has the names of {@link #parameter} in place of {@code $1} and so on
 * @param using the expressions of USING
 */
public record ExecutedStatement(String sql, List<String> using) {
  /** Returns the name of the variable for a value of USING, given its 0-based index. */
  public static String parameter(int index) {
    return "lockstep_using_" + (index + 1);
  }

  static ExecutedStatement of(String text, List<String> using) throws StatementException {
    List<String> pieces = StatementSplitter.split(ClientTokens.withStandardComments(text));
    String sql = pieces.size() == 1 ? ClientTokens.withStandardQuotes(pieces.get(0)) : "";
    Words words = new Words(sql, ClientTokens.of(sql));
    if (!words.isOneOf(
            0, "SELECT", "WITH", "VALUES", "TABLE", "INSERT", "UPDATE", "DELETE", "MERGE")
        && !words.isSymbol(0, '(')) {
      throw Refusal.unsupported(
          "in a trigger function, EXECUTE can only run one query or change of rows; run the rest by"
              + " itself");
    }
    Map<String, String> names = new HashMap<>();
    IntStream.range(0, using.size()).forEach(i -> names.put("$" + (i + 1), parameter(i)));
    return new ExecutedStatement(
        words.replaceEach(
            i -> words.is(i, SqlToken.Type.VARIABLE) ? names.get(words.unquoted(i)) : null),
        using);
  }
}
