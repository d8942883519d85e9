package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.lower.AddedQueries;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Protects a view that is the target of UPDATE or DELETE, for a trigger in SQLite's style. A risky
 * condition is tested only after the row has been found among those that the view shows.
 */
record ChangedView(Block block, Edits edits) {
  private static final String SHOWN = "lockstep_shown";

  /** Returns the probes that WHERE needs. */
  Set<String> protect(StatementTree.Target target, Source view) {
    Probes.Finder finder = new Probes.Finder(block, edits, Set.of());
    Guard isShown = new Guard(isShown(target, view.rows));
    Probes all = Probes.none();
    for (Block.Condition condition : block.conditions()) {
      Expression node = condition.node();
      if (condition.join() != null || isShown.guards(node, edits)) {
        continue;
      }
      Probes probes = finder.of(condition);
      if (probes != null && probes.atEntry().isEmpty()) {
        all.addAll(probes);
      } else {
        edits.replace(node.span(), isShown.around(edits.current(node.span())));
      }
    }
    return all.inWhere();
  }

  private static String isShown(StatementTree.Target target, Rows rows) {
    StringJoiner tests = new StringJoiner(" AND ", " WHERE ", "").setEmptyValue("");
    for (Rows.Column column : rows.columns()) {
      if (column.risk() == Risk.NONE) {
        String name = Words.name(column.name());
        tests.add("%s.%s IS %s.%s".formatted(SHOWN, name, Words.name(target.alias()), name));
      }
    }
    return "EXISTS (SELECT 1 AS %s FROM main.%s AS %s%s)"
        .formatted(AddedQueries.PROBE, Words.name(target.table()), SHOWN, tests);
  }
}
