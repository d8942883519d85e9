package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundChange;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.runtime.function.HeldValues;
import dev.lockstep.sql.syntax.text.Words;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;

/**
 * Carries the columns of joined tables to RETURNING, where SQLite does not know them. SQLite
 * finishes the join before it changes a row, so the join can leave them as {@link HeldValues} under
 * each rowid. Where a row has several partners, the last one wins, as it does in SET.
 */
final class JoinedValues {
  private JoinedValues() {}

  /** Returns SQL that gives a value of the join, and holds what RETURNING needs of that row. */
  static String holding(BoundChange.Searched change, String value) {
    String row = Words.name(change.tree().target().alias()) + "._rowid_";
    Set<String> calls = new LinkedHashSet<>();
    for (Bound result : change.returning().values()) {
      result.forEach(part -> {
        if (part.isReturnedFromJoin()) {
          String column = sqlOf(part);
          calls.add("%s(%s, %s, %s)".formatted(HeldValues.HOLD, Words.string(column), row, column));
        }
      });
    }
    return calls.isEmpty()
        ? value
        : "CASE WHEN %s THEN %s END".formatted(String.join(" AND ", calls), value);
  }

  /** Returns the SQL that reads a joined column in RETURNING. */
  static String held(Bound column) {
    return "%s(%s, _rowid_)".formatted(HeldValues.HELD, Words.string(sqlOf(column)));
  }

  private static String sqlOf(Bound column) {
    String table = Objects.requireNonNull(((Reference) column.meaning()).source().alias());
    return Words.name(table) + "." + Words.name(column.name());
  }
}
