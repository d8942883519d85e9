package dev.lockstep.flyway;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.sqlite.SQLiteParser;
import org.flywaydb.core.internal.parser.ParserContext;
import org.flywaydb.core.internal.parser.ParsingContext;
import org.flywaydb.core.internal.parser.PeekingReader;
import org.flywaydb.core.internal.parser.Recorder;
import org.flywaydb.core.internal.parser.StatementType;
import org.flywaydb.core.internal.parser.Token;
import org.flywaydb.core.internal.parser.TokenType;
import org.flywaydb.core.internal.sqlscript.Delimiter;
import org.flywaydb.core.internal.sqlscript.ParsedSqlStatement;

/**
 * Splits a script into statements, and decides whether they can run in one transaction.
 *
 * <p>A transaction runs wholly with foreign keys or wholly without. So it cannot hold both a {@code
 * PRAGMA foreign_keys = OFF} and a cascade. If a script may need both, and Flyway's {@code mixed}
 * option is on, the script runs without a transaction, as on SQLite. So does a plain VACUUM, and in
 * PostgreSQL's kind a CREATE INDEX CONCURRENTLY, which in a transaction would stop other writes.
 * All other scripts run in one.
 */
final class LockstepParser extends SQLiteParser {
  private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?!\\d)[\\w\\P{ASCII}]*\\$");

  /** Matches SQLite's {@code [owner's name]}, but no array or subscript with a string. */
  private static final Pattern BRACKETED_NAME =
      Pattern.compile("(?U)\\[(?![Ee]')\\p{L}(?:\\b'|[\\p{L}\\w ;-])*]");

  private static final int LOOKAHEAD_CHARS = 128;

  // What the script's statements so far have done.
  private boolean foreignKeys = true;
  private boolean switchedOff;
  private boolean mayHaveCascaded;

  LockstepParser(Configuration configuration, ParsingContext context) {
    super(configuration, context);
  }

  @Override
  protected boolean isSingleLineComment(String peek, ParserContext context, int column) {
    return super.isSingleLineComment(peek, context, column)
        || (peek.startsWith("//") && !peek.startsWith("//*"));
  }

  @Override
  protected boolean isAlternativeStringLiteral(String peek) {
    return peek.startsWith("$") || peek.startsWith("[") || peek.regionMatches(true, 0, "E'", 0, 2);
  }

  /** Reads the quotes that Flyway's parser for SQLite lacks, or else a single symbol. */
  @Override
  protected Token handleAlternativeStringLiteral(
      PeekingReader reader, ParserContext context, int position, int line, int column)
      throws IOException {
    String ahead = reader.peek(LOOKAHEAD_CHARS);
    Matcher dollars = DOLLAR_QUOTE.matcher(ahead);
    Matcher name = BRACKETED_NAME.matcher(ahead);
    if (dollars.lookingAt()) {
      reader.swallow(dollars.end());
      reader.swallowUntilExcluding(dollars.group());
      reader.swallow(dollars.end());
    } else if (Character.isLetter(ahead.charAt(0))) {
      reader.swallow(2);
      reader.swallowUntilIncludingWithEscape('\'', true, '\\');
    } else {
      reader.swallow(name.lookingAt() ? name.end() : 1);
    }
    return new Token(
        TokenType.STRING, position, line, column, null, null, context.getParensDepth());
  }

  /**
   * Treats the body of a trigger, and BEGIN ATOMIC, as a block, in which a semicolon does not end
   * the statement. Elsewhere, BEGIN and END belong to a transaction or a CASE, or are names.
   */
  @Override
  protected void adjustBlockDepth(
      ParserContext context, List<Token> tokens, Token keyword, PeekingReader reader) {
    if (context.getBlockDepth() == 0) {
      if (keyword.getText().equals("BEGIN") && createsTrigger(tokens)) {
        context.increaseBlockDepth("BEGIN");
      } else if (keyword.getText().equals("ATOMIC") && lastTokenIs(tokens, 0, "BEGIN")) {
        context.increaseBlockDepth("ATOMIC");
      }
    } else if (keyword.getText().equals("END")
        && (getPreviousToken(tokens, 0).getType() == TokenType.DELIMITER
            || lastTokenIs(tokens, 0, "ATOMIC"))) {
      context.decreaseBlockDepth();
    }
  }

  private static boolean createsTrigger(List<Token> tokens) {
    List<String> keywords =
        tokens.stream()
            .filter(token -> token.getType() == TokenType.KEYWORD)
            .map(Token::getText)
            .limit(4)
            .toList();
    return String.join(" ", keywords).matches("CREATE (TEMP\\w* |OR REPLACE )?TRIGGER\\b.*");
  }

  /** Decides in Flyway 9, which lacks this form of {@link #createStatement}. */
  @Override
  protected Boolean detectCanExecuteInTransaction(String statement, List<Token> keywords) {
    // Flyway asks again after each keyword, until it gets an answer.
    return needsAutocommit(StatementKind.of(statement)) ? Boolean.FALSE : null;
  }

  private boolean needsAutocommit(StatementKind kind) {
    // In SQLite's kind, scripts may rely on mixing such statements with others.
    return kind == StatementKind.VACUUM
        || (kind == StatementKind.MAINTENANCE
            && parsingContext.getDatabase() instanceof LockstepFlywayDatabase database
            && database.getMainConnection().hasSchemas());
  }

  @Override
  protected ParsedSqlStatement createStatement(
      PeekingReader reader,
      Recorder recorder,
      int position,
      int line,
      int column,
      int positionAfterComments,
      int lineAfterComments,
      int columnAfterComments,
      StatementType type,
      boolean transactionalOnSqlite,
      Delimiter delimiter,
      String sql,
      List<Token> tokens,
      boolean batchable) {
    StatementKind kind = StatementKind.of(sql);
    switch (kind) {
      case FOREIGN_KEYS_ON -> foreignKeys = true;
      case FOREIGN_KEYS_OFF -> {
        foreignKeys = false;
        switchedOff = true;
      }
      // A later drop may belong to another rebuild, whose children the transaction keeps.
      case DROP_TABLE -> mayHaveCascaded |= !switchedOff;
      default -> mayHaveCascaded |= foreignKeys && kind.mayCascade();
    }
    boolean transactional =
        !needsAutocommit(kind) && !(configuration.isMixed() && switchedOff && mayHaveCascaded);
    return new ParsedSqlStatement(position, line, column, sql, delimiter, transactional, batchable);
  }
}
