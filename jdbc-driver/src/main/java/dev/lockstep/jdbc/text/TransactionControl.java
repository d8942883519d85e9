package dev.lockstep.jdbc.text;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import java.util.List;

/**
 * The SQL statements that begin or end a transaction. Scripts and tools execute them instead of
 * calling JDBC's transaction methods.
 */
public enum TransactionControl {
  BEGIN,
  COMMIT,
  ROLLBACK;

  /** Parses SQL that is a single BEGIN, COMMIT or ROLLBACK. Returns null for anything else. */
  public static TransactionControl of(String sql) {
    return mayBe(sql) ? of(DriverSqlToken.of(sql)) : null;
  }

  /**
   * Returns whether the SQL starts with ABORT, BEGIN, COMMIT, END or ROLLBACK. This cheap check
   * avoids tokenizing every statement.
   */
  private static boolean mayBe(String sql) {
    int start = 0;
    for (int next = 0; next < sql.length(); start = next) {
      next = DriverSqlToken.afterBlank(sql, start);
      if (next == start) {
        return switch (sql.charAt(start)) {
          case 'A', 'a' -> begins(sql, start, "ABORT");
          case 'B', 'b' -> begins(sql, start, "BEGIN");
          case 'C', 'c' -> begins(sql, start, "COMMIT");
          case 'E', 'e' -> begins(sql, start, "END");
          case 'R', 'r' -> begins(sql, start, "ROLLBACK");
          default -> false;
        };
      }
    }
    return false;
  }

  private static boolean begins(String sql, int start, String word) {
    return sql.regionMatches(true, start, word, 0, word.length());
  }

  private static TransactionControl of(List<DriverSqlToken> tokens) {
    if (tokens.isEmpty()) {
      return null;
    }
    DriverSqlToken verb = tokens.get(0);
    if (verb.is("BEGIN")) {
      boolean kind = is(tokens, 1, "DEFERRED", "IMMEDIATE", "EXCLUSIVE");
      return isEnd(tokens, kind ? 2 : 1) ? BEGIN : null;
    }
    if (verb.is("COMMIT") || verb.is("END")) {
      return isEnd(tokens, 1) ? COMMIT : null;
    }
    return is(tokens, 0, "ROLLBACK", "ABORT") && isEnd(tokens, 1) ? ROLLBACK : null;
  }

  /**
   * Returns whether the statement ends at token {@code start}, ignoring an optional {@code WORK} or
   * {@code TRANSACTION [name]}, and trailing semicolons.
   */
  private static boolean isEnd(List<DriverSqlToken> tokens, int start) {
    int end = start;
    if (is(tokens, end, "WORK")) {
      end++;
    } else if (is(tokens, end, "TRANSACTION")) {
      end++;
      if (end < tokens.size() && tokens.get(end).isName() && !is(tokens, end, "TO")) {
        end++;
      }
    }
    while (is(tokens, end, ";")) {
      end++;
    }
    return end == tokens.size();
  }

  private static boolean is(List<DriverSqlToken> tokens, int index, String... words) {
    for (String word : words) {
      if (index < tokens.size() && tokens.get(index).is(word)) {
        return true;
      }
    }
    return false;
  }
}
