package dev.lockstep.sql.statement;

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
