package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.lower.AddedQueries;
import dev.lockstep.sql.syntax.text.Span;
import java.util.Set;

/**
 * A table of one row before CROSS JOIN, which makes it the outermost loop. It tests the {@link
 * Probes} that SQLite would otherwise test only once it has found a row.
 */
record Entry(Block block, Edits edits) {
  /** Returns the start of a FROM clause, up to its first source. */
  static String with(Set<String> probes) {
    return table(probes) + " CROSS JOIN ";
  }

  private static String table(Set<String> probes) {
    return "(SELECT 1 AS %s WHERE %s) AS %s"
        .formatted(AddedQueries.PROBE, String.join(" AND ", probes), AddedQueries.ENTRY);
  }

  /** Whether the block has this entry already, because its text has had barriers before. */
  boolean exists(Set<String> probes) {
    return block.from().size() > 1
        && JoinOrder.isCross(block.from().get(1))
        && edits.current(block.from().getFirst().span()).equals(table(probes));
  }

  /** The first source must have been edited before. */
  void add(Set<String> probes) {
    Span first = block.from().getFirst().span();
    edits.replace(first, with(probes) + edits.current(first));
  }
}
