package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.bytecode.Instruction;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import java.util.List;

/**
 * Tells whether other rows can decide if a statement changes a row, or refers to it by a foreign
 * key. That takes a subquery, a join, a LIMIT, a trigger or a cascade. Immutable to its users.
 */
final class OtherRows {
  private final String sql;
  private final boolean byTriggers;

  /** Null until the statement has been parsed, which few statements need. */
  private volatile Boolean bySyntax;

  OtherRows(String sql, List<Instruction> code, boolean changesStoredRows) {
    this.sql = sql;
    // Triggers and cascades are subprograms. One that only reads can still skip a row.
    this.byTriggers =
        code.stream().anyMatch(op -> op.start() != 0 && (changesStoredRows || op.is("OpenWrite")));
  }

  boolean mayDecide() {
    if (!byTriggers && bySyntax == null) {
      StatementTree tree = SqlParser.tryParse(sql);
      bySyntax =
          tree == null
              || (tree instanceof StatementTree.SearchedChange change && change.limited())
              || queriesTable(tree);
    }
    return byTriggers || bySyntax;
  }

  private static boolean queriesTable(StatementTree tree) {
    var walker =
        new TreeWalker<RuntimeException>() {
          boolean hasFound;

          @Override
          protected void join(QueryTree.Join join) {
            hasFound |=
                join.source() instanceof QueryTree.Named named
                    && (named.arguments() == null || named.arguments().isEmpty());
            super.join(join);
          }
        };
    walker.statement(tree);
    return walker.hasFound;
  }
}
