package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import java.util.List;

/**
 * A definition as a client of the standard mode may write it.
 *
 * @param tree without the hints; null after a syntax error, which the next stage reports
 * @param hints in the order of the text, up to the syntax error if there is one
 */
public record HintedStatement(String sql, StatementTree tree, List<Hint> hints) {

  /** Returns the statement's {@link Respelling} if only that is valid, and it has hints. */
  public HintedStatement orRespelled() throws StatementException {
    String respelled = tree == null ? Respelling.of(sql) : sql;
    if (respelled.equals(sql)) {
      return this;
    }
    HintedStatement valid = new SqlParser(respelled, Dialect.EXTENDED).parseWithHints();
    return valid.hints().isEmpty() ? this : valid;
  }
}
