package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * What the parsers of statements on users and rights share. Their errors never quote a token, which
 * might be a password.
 */
abstract class AccessTokens {

  static final Set<String> USER = Set.of("USER", "ROLE");

  private static final int LIST_TOKENS_MAX = 1_000;
  private static final int NAME_CHARACTERS_MAX = 63;

  final TokenCursor tokens;

  /** What the statement asks for in vain. None of it would restrict a user. */
  final List<String> warnings = new ArrayList<>();

  /** The statement's first words, with which its errors begin. */
  final String title;

  AccessTokens(TokenCursor tokens) {
    this.tokens = tokens;
    this.title = tokens.peek() + (USER.contains(tokens.peek(1)) ? " " + tokens.peek(1) : "");
  }

  /** Parses the whole statement. */
  final AccessCommand command() throws StatementException {
    if (tokens.endsInsideQuotes()) {
      throw Refusal.of(Refusal.SYNTAX, tokens.peek() + ": a quote is not closed");
    }
    AccessCommand command = parse();
    require(tokens.atEnd(), "nothing more");
    return warnings.isEmpty() ? command : new AccessCommand.InPart(command, warnings);
  }

  abstract AccessCommand parse() throws StatementException;

  final <T> List<T> list(TokenCursor.Rule<T> item) throws StatementException {
    return tokens.list(() -> {
      T parsed = item.parse();
      if (tokens.at(",") && tokens.position() > LIST_TOKENS_MAX) {
        throw Refusal.of(
            SqlState.PROGRAM_LIMIT_EXCEEDED, "more than " + LIST_TOKENS_MAX + " names and signs");
      }
      return parsed;
    });
  }

  final boolean atName() {
    return tokens.type() == SqlToken.Type.WORD || tokens.type() == SqlToken.Type.QUOTED;
  }

  /** Consumes a name, folded to lower case unless quoted, as in PostgreSQL. */
  final String name(String what) throws StatementException {
    require(atName(), what);
    boolean quoted = tokens.type() == SqlToken.Type.QUOTED;
    String text = tokens.next();
    if (text.isBlank() || text.length() > NAME_CHARACTERS_MAX) {
      throw Refusal.of(
          SqlState.INVALID_NAME,
          "a name has 1 to " + NAME_CHARACTERS_MAX + " characters, not " + text.length());
    }
    return quoted ? text : text.toLowerCase(Locale.ROOT);
  }

  final void expect(String word) throws StatementException {
    require(tokens.accept(word), word);
  }

  final void require(boolean condition, String expected) throws StatementException {
    if (!condition) {
      throw Refusal.of(
          Refusal.SYNTAX,
          title + ": " + expected + " is expected as word " + (tokens.position() + 1));
    }
  }

  static void refuseUnless(boolean condition, String why) throws StatementException {
    if (!condition) {
      throw Refusal.unsupported(why);
    }
  }
}
