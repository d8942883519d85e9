package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.FoldedStatement;
import dev.lockstep.sql.syntax.ParsedStatement;

/**
 * Parses a client's statement once for all the steps before the binder. They hand each other texts,
 * since any of them may edit the statement. Until one does, all get the same tree.
 */
final class ClientText {
  private ParsedStatement last;

  /** Returns a statement with its names without quotes in lower case. */
  String withFoldedNames(String sql) {
    FoldedStatement folded = FoldedStatement.of(sql);
    last = folded.parsed();
    return folded.sql();
  }

  /** Parses a text in the standard mode's dialect. */
  ParsedStatement parse(String sql) throws StatementException {
    if (last == null || !last.sql().equals(sql)) {
      last = ParsedStatement.of(sql, Dialect.EXTENDED);
    }
    return last;
  }

  /** Releases the tree, which may be large. */
  void forget() {
    last = null;
  }
}
