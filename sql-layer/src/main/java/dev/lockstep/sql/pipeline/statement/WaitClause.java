package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The clause {@code WAIT n unit [FOR CHANGE [FROM fingerprint]]} at the end of a query.
 *
 * @param amount the longest wait, in {@code unit}
 * @param forChange whether the query waits for a different result instead of for a row
 * @param fingerprint identifies the result that the client has; null without FROM
 * @param parameterCount the highest parameter number in the query and this clause together
 */
public record WaitClause(
    Argument amount, TimeUnit unit, boolean forChange, Argument fingerprint, int parameterCount) {

  /** Returns the index of the token that begins a WAIT clause, or -1 if there is none. */
  public static int indexIn(String sql, List<SqlToken> tokens) {
    for (int i = 1; i + 2 < tokens.size(); i++) {
      if (beginsWith(sql, tokens.get(i), tokens.get(i + 1), tokens.get(i + 2))) {
        return i;
      }
    }
    return -1;
  }

  /**
   * Whether three consecutive tokens have the form {@code WAIT n unit}. The JDBC driver cannot
   * depend on this module, so its {@code ExecutionRequest} repeats the rule.
   */
  public static boolean beginsWith(String sql, SqlToken keyword, SqlToken amount, SqlToken unit) {
    return isAmount(sql, amount)
        && keyword.isWord(sql, "WAIT")
        && unit.type() == SqlToken.Type.WORD
        && unitOf(SqlNames.upper(unit.unquoted(sql))) != null;
  }

  private static boolean isAmount(String sql, SqlToken token) {
    // Exclude "wait::int", a cast of a column named wait. The tokenizer mistakes that cast for a
    // named parameter.
    return token.type() == SqlToken.Type.NUMBER
        || (token.type() == SqlToken.Type.VARIABLE && !sql.startsWith("::", token.start()));
  }

  /** Returns the time unit that an upper-case word names, or null for any other word. */
  public static TimeUnit unitOf(String word) {
    return switch (word) {
      case "MILLISECOND", "MILLISECONDS" -> TimeUnit.MILLISECONDS;
      case "SECOND", "SECONDS" -> TimeUnit.SECONDS;
      case "MINUTE", "MINUTES" -> TimeUnit.MINUTES;
      case "HOUR", "HOURS" -> TimeUnit.HOURS;
      default -> null;
    };
  }

  /**
   * A value in the WAIT clause, written either as a literal or as a bind parameter.
   *
   * @param parameter the parameter's number, or 0 for a literal
   */
  public record Argument(int parameter, String literal) {
    public Object value(Object[] parameters) {
      return parameter == 0 ? literal : parameters[parameter - 1];
    }
  }
}
