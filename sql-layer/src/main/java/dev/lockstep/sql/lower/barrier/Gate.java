package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.lower.AddedQueries;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.text.Span;
import org.jspecify.annotations.Nullable;

/**
 * A table of one row after CROSS JOIN, which makes it the innermost loop. A condition that reads it
 * is tested after those of all views, and is pushed into none of them.
 *
 * @param query null unless the block is a whole query, which SQLite merges into no other
 */
record Gate(Block block, Edits edits, @Nullable QueryTree query) {
  private static final String NAME = "lockstep_gate";
  private static final String TABLE = "(SELECT 1 = 1 AS " + AddedQueries.GATE + ") AS " + NAME;
  private static final Guard IS_REACHED = new Guard(NAME + "." + AddedQueries.GATE);

  /** Whether the block ends with a gate already, because its text has had barriers before. */
  boolean exists() {
    Join last = block.from().isEmpty() ? null : block.from().getLast();
    return last != null
        && JoinOrder.isCross(last)
        && edits.original().of(last.span()).equals(TABLE);
  }

  /** Whether the gate's loop can be made to come after the point at which rows are hidden. */
  boolean canFollow(Hiding hiding) {
    return !hiding.isAfter(query == null ? Hiding.IN_SEVERAL_LOOPS : Hiding.IN_AN_ADDED_LOOP)
        && hasFreeName();
  }

  boolean hasFreeName() {
    return block.scope().sources.stream().filter(source -> source.answersTo(NAME)).count()
        == (exists() ? 1 : 0);
  }

  /** Whether a condition waits for the gate already. */
  boolean holdsBack(Block.Condition condition) {
    return condition.join() == null && exists() && IS_REACHED.guards(condition.node(), edits);
  }

  /** Returns the form of a condition that waits for the gate. */
  static String behind(String condition) {
    return IS_REACHED.around(condition);
  }

  /** The last source must have been edited before. */
  void add() {
    Span last = block.from().getLast().span();
    edits.replace(last, edits.current(last) + " CROSS JOIN " + TABLE);
  }

  /** Keeps SQLite from adding a loop after the gate. This must be the last edit of the query. */
  void stayLast() {
    if (query != null && query.limit().offset() == null) {
      String offset = query.limit().count() == null ? " LIMIT -1 OFFSET 0" : " OFFSET 0";
      edits.replace(query.span(), edits.current(query.span()) + offset);
    }
  }
}
