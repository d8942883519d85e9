package dev.lockstep.sql.analysis;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.StatementShape;
import dev.lockstep.sql.text.Words;
import dev.lockstep.sql.translate.Alternatives;
import java.sql.SQLException;
import java.util.List;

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
    refuseBracketsAt(failure.place().start(), Words.of(shape.sql()));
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

  /**
   * Refuses an array or subscript at or just before an error. The lexer has taken it for a quoted
   * name.
   */
  private static void refuseBracketsAt(int offset, Words words) throws StatementException {
    List<SqlToken> tokens = words.tokens();
    int failed = new Span(offset, offset).firstToken(tokens);
    for (int i = Math.max(1, failed - 1); i <= failed && i < tokens.size(); i++) {
      SqlToken value = tokens.get(i - 1);
      if ((value.isName() || words.isSymbol(i - 1, ')'))
          && words.sql().startsWith("[", value.end())) {
        throw Refusal.unsupported(
                "arrays and subscripts are not supported; use IN (…), or JSON with -> and ->>")
            .at(new Span(value.end(), tokens.get(i).end()));
      }
    }
  }
}
