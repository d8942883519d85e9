package dev.lockstep.calcite.standard;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import org.apache.calcite.sql.SqlNode;

/**
 * Limits the total size of the translations in one statement. A translation may repeat its
 * operands, so nested calls grow exponentially.
 */
final class ExpansionBudget {
  /** More syntax nodes than fit in the longest statement that SQLite accepts. */
  private static final int NODES_MAX = 2_000_000;

  /** A text literal counts as one more node for every so many characters. */
  private static final int CHARACTERS_PER_NODE = 32;

  private int nodes;

  /** Counts every occurrence of a node in the translation, and fails if the budget is used up. */
  void charge(SqlNode translation) throws InvalidStatementException {
    String text = Casts.textOf(translation);
    nodes += 1 + (text == null ? 0 : text.length() / CHARACTERS_PER_NODE);
    if (nodes > NODES_MAX) {
      throw new InvalidStatementException(
          SqlState.STATEMENT_TOO_COMPLEX.code(),
          "the translation of the statement is too large; nest fewer calls, casts and intervals");
    }
    for (SqlNode child : Nodes.children(translation)) {
      charge(child);
    }
  }
}
