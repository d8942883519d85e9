package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlToken;

/** Parses the statements that control a transaction, or SQLite itself. */
final class CommandParser {
  private final TokenCursor tokens;
  private final ExpressionParser expressions;

  CommandParser(TokenCursor tokens, ExpressionParser expressions) {
    this.tokens = tokens;
    this.expressions = expressions;
  }

  /** Parses a command. Returns null, and consumes nothing, if another statement is next. */
  Command command() throws StatementException {
    if (tokens.accept("PRAGMA")) {
      return pragma();
    } else if (tokens.accept("ANALYZE")) {
      return new Command.Analyze(tokens.atEnd() ? null : tokens.objectName());
    } else if (tokens.accept("REINDEX")) {
      return new Command.Reindex(tokens.atEnd() ? null : tokens.objectName());
    } else if (tokens.accept("VACUUM")) {
      return new Command.Vacuum(
          tokens.isName(0) ? tokens.name() : null, expressions.expressionAfter("INTO"));
    } else if (tokens.accept("ATTACH")) {
      tokens.accept("DATABASE");
      Expression file = expressions.expression();
      tokens.expect("AS");
      return new Command.Attach(file, expressions.expression(), expressions.expressionAfter("KEY"));
    } else if (tokens.accept("DETACH")) {
      tokens.accept("DATABASE");
      return new Command.Detach(expressions.expression());
    }
    return transactionControl();
  }

  private Command transactionControl() throws StatementException {
    if (tokens.accept("BEGIN")) {
      Command.Begin.Mode mode = tokens.acceptOneOf(Command.Begin.Mode.values());
      skipTransaction();
      return new Command.Begin(mode);
    } else if (tokens.acceptAny("COMMIT", "END")) {
      skipTransaction();
      return new Command.Commit();
    } else if (tokens.accept("ROLLBACK")) {
      skipTransaction();
      return new Command.Rollback(tokens.accept("TO") ? savepoint() : null);
    } else if (tokens.accept("RELEASE")) {
      return new Command.Release(savepoint());
    }
    return tokens.at("SAVEPOINT") ? new Command.Savepoint(savepoint()) : null;
  }

  /** Skips {@code TRANSACTION [name]}, which means nothing to SQLite. */
  private void skipTransaction() {
    if (tokens.accept("TRANSACTION") && tokens.isName(0)) {
      tokens.skip(1);
    }
  }

  private String savepoint() throws StatementException {
    tokens.accept("SAVEPOINT");
    return tokens.name();
  }

  private Command pragma() throws StatementException {
    ObjectName name = tokens.objectName();
    if (tokens.accept("=", "=") || tokens.accept("=")) {
      return new Command.Pragma(name, pragmaValue());
    }
    return new Command.Pragma(
        name, tokens.at("(") ? tokens.inParentheses(this::pragmaValue) : null);
  }

  private String pragmaValue() throws StatementException {
    return tokens.atAny("-", "+") || tokens.type() == SqlToken.Type.NUMBER
        ? new TypeParser(tokens).signedNumber()
        : tokens.anyName();
  }
}
