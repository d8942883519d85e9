package dev.lockstep.sql.syntax.text;

import java.util.regex.Pattern;

/**
 * Makes SQLite compute all new values of an UPDATE before it changes the first row. It does so only
 * if the UPDATE has a FROM clause. Otherwise a subquery in SET sees the rows changed so far.
 */
public final class TwoPhaseUpdate {
  /** A FROM clause of one row. The new values then ignore the changes of triggers too. */
  public static final String FROM = "FROM (SELECT 1 AS lockstep_one)";

  private static final Pattern ADDED =
      Pattern.compile(FROM, Pattern.LITERAL | Pattern.CASE_INSENSITIVE);

  private TwoPhaseUpdate() {}

  /** Returns the statement without {@link #FROM}, with which SQLite accepts aggregates in SET. */
  public static String without(String sql) {
    return ADDED.matcher(sql).replaceAll("");
  }
}
