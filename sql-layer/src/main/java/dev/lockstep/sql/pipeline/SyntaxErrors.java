package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.pipeline.sqlitemode.Alternatives;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;

/** Words the errors of the parser. */
final class SyntaxErrors {
  private SyntaxErrors() {}

  /**
   * Adds advice to an error of the parser. Returns SQLite's error instead if SQLite gets as far,
   * because it can tell a malformed token or a misspelled verb.
   */
  static StatementException explained(
      StatementException failure, StatementShape shape, SqliteCompiler sqlite)
      throws StatementException, SQLException {
    if (!failure.error().sqlState().equals(Refusal.SYNTAX)) {
      return failure;
    }

    try {
      sqlite.validate(shape);
    } catch (SQLException e) {
      StatementException ofSqlite = sqlite.refusal(shape, SqliteCompiler.statementError(e));
      if (ofSqlite.error().sqlState().equals(Refusal.SYNTAX)
          && ofSqlite.place().end() >= failure.place().end()) {
        return ofSqlite;
      }
    }
    return new StatementException(
        Alternatives.addedTo(failure.error(), Words.of(shape.sql())), null, failure.place());
  }
}
