package dev.lockstep.server.transaction;

import com.google.common.collect.Iterables;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.runtime.inverted.Candidates;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells from SQL texts whether they query tables. A false match is on the safe side. A table after
 * {@code FROM (} is missed: see KNOWN-ISSUES.md.
 */
final class Subqueries {
  private static final Pattern FROM_TABLE =
      Pattern.compile("(?iU)(?<!\\bDELETE )\\bFROM\\b\\s*+[^(]");
  private static final Pattern LIMIT = Pattern.compile("(?i)\\bLIMIT\\b");
  private static final Pattern INSERT = Pattern.compile("(?i)\\bINTO\\b");

  private Subqueries() {}

  /** Whether the SQL may have a query or subquery of a table. */
  static boolean areIn(String sql) {
    return FROM_TABLE.matcher(Candidates.without(sql)).find();
  }

  /** Whether other rows may decide which values the statements store. */
  static boolean giveValuesTo(StepRanges write) {
    for (int i = 0; i < write.ranges().size(); i++) {
      String sql = Candidates.without(write.statements().get(i).call().sql());
      // The WHERE clause of an UPDATE or DELETE only picks rows.
      boolean isSearch = write.ranges().get(i).parts() == null && !INSERT.matcher(sql).find();
      if (areIn(isSearch ? beforeWhere(sql) : sql)) {
        return true;
      }
    }
    return false;
  }

  /** Cuts off the statement's own WHERE clause, but not one in parentheses. */
  static String beforeWhere(String sql) {
    int depth = 0;
    for (SqlToken token : SqlTokens.of(sql)) {
      if (token.isSymbol(sql, '(')) {
        depth++;
      } else if (token.isSymbol(sql, ')')) {
        depth--;
      } else if (depth == 0 && token.isWord(sql, "WHERE")) {
        return sql.substring(0, token.start());
      }
    }
    return sql;
  }

  /** Whether other rows may decide which rows the statements change or lock. */
  static boolean pickRowsOf(StepRanges write) {
    for (int i = 0; i < write.ranges().size(); i++) {
      Map<String, StatementRanges> parts = write.ranges().get(i).parts();
      Set<String> texts =
          parts == null ? Set.of(write.statements().get(i).call().sql()) : parts.keySet();
      if (Iterables.any(
          texts, sql -> areIn(sql) || LIMIT.matcher(Candidates.without(sql)).find())) {
        return true;
      }
    }
    return false;
  }
}
