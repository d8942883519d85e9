package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the rights for {@code sqlite_sequence}, which has the counters of all schemas. A statement
 * that is confined to one table's row needs rights on that table, and any other on the counters.
 */
record CounterRights(Words words) {

  /** Returns what a statement needs, given the privileges that its own change needs. */
  RequiredRights required(int changes) {
    List<RequiredRights> all = new ArrayList<>();
    for (int i = 1; i < words.size(); i++) {
      if (SqlNames.same(words.unquoted(i), CounterUpdate.TABLE) && isTableAt(i)) {
        boolean isTarget = isTargetAt(i);
        String table = isTarget && words.are(i - 1, "INTO") ? tableOfSet(i - 2) : tableOfRow(i);
        int onTable = isTarget ? Privilege.UPDATE.bit() : Privilege.SELECT.bit();
        all.add(
            table != null
                ? RequiredRights.toUse(table, onTable)
                : RequiredRights.on(CounterUpdate.TABLE, isTarget ? changes : onTable));
      }
    }
    return RequiredRights.all(all);
  }

  /** SQLite takes a string for a name where nothing else can stand. */
  private boolean isTableAt(int at) {
    return !words.is(at, SqlToken.Type.STRING)
        || words.isOneOf(at - 1, "FROM", "JOIN", "USING", "INTO", "UPDATE", "IN")
        || words.isOneOf(at - 1, "ABORT", "FAIL", "IGNORE", "REPLACE", "ROLLBACK")
        || words.isSymbol(at - 1, '.')
        || ((words.isSymbol(at - 1, ',') || words.isSymbol(at - 1, '('))
            && (words.contains(new Words.Range(0, at), "FROM")
                || words.contains(new Words.Range(0, at), "USING")));
  }

  private int before(int at) {
    return words.isSymbol(at - 1, '.') ? at - 3 : at - 1;
  }

  private boolean isTargetAt(int at) {
    int before = before(at);
    return words.isOneOf(before, "INTO", "UPDATE")
        || (before > 0 && words.are(before - 1, "DELETE", "FROM"))
        || (before > 1 && words.are(before - 2, "UPDATE", "OR"));
  }

  /**
   * Returns the table of {@code FROM sqlite_sequence WHERE name = 't'} and nothing more, or null.
   */
  private String tableOfRow(int at) {
    int end = at + 5;
    return words.are(before(at), "FROM")
            && words.are(at + 1, "WHERE", "NAME")
            && words.isSymbol(at + 3, '=')
            && words.is(at + 4, SqlToken.Type.STRING)
            && (end == words.size() || words.isSymbol(end, ')'))
        ? words.unquoted(at + 4)
        : null;
  }

  /** Returns the table whose counter a translated {@code setval} sets, or null. */
  private String tableOfSet(int at) {
    Words.Range all = new Words.Range(at, words.size());
    return words.contains(all, "UNION") || words.contains(all, "CONFLICT")
        ? null
        : CounterUpdate.tableOfSet(words, at);
  }
}
