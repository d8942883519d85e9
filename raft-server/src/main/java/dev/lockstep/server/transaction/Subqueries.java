package dev.lockstep.server.transaction;

import com.google.common.collect.Iterables;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.runtime.inverted.Candidates;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells from SQL texts whether they query tables. A false match is always on the safe side. */
final class Subqueries {
  private static final Pattern FROM_TABLE =
      Pattern.compile("(?i)(?<!\\bDELETE )\\bFROM\\b\\s*+[^(]");
  private static final Pattern LIMIT = Pattern.compile("(?i)\\bLIMIT\\b");
  private static final Pattern INSERT = Pattern.compile("(?i)\\bINTO\\b");
  private static final Pattern WHERE = Pattern.compile("(?i)\\bWHERE\\b");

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
      if (areIn(isSearch ? WHERE.split(sql, 2)[0] : sql)) {
        return true;
      }
    }
    return false;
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
