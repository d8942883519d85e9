package dev.lockstep.importer.dialect;

import dev.lockstep.importer.api.DumpDialect;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.dialect.DumpToken.Type;
import dev.lockstep.importer.shared.SourceText;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a dump into statements and COPY data rows, as the {@code psql} and {@code mysql} clients
 * do. Only one statement is in memory at a time. Not thread-safe.
 */
public final class DumpSplitter implements AutoCloseable {
  /**
   * The maximum nesting depth of parentheses, which bounds the recursion of the statement parsers.
   */
  private static final int NESTING_MAX = 200;

  /** The backslash commands of psql that change no data. */
  private static final String[] HARMLESS_COMMANDS = {
    "restrict", "unrestrict", "c", "connect", "encoding", "set", "echo", "timing"
  };

  private final SourceText in;
  private final DumpLexer lexer;
  private final boolean isMySql;

  /** The current statement terminator. MySQL dumps change the terminator around stored routines. */
  private String delimiter = ";";

  private boolean isInCopy;
  private SourcePosition place;

  public DumpSplitter(Path file, Charset charset, DumpDialect dialect)
      throws IOException, ImportException {
    this.in = new SourceText(file, charset);
    this.lexer = new DumpLexer(in, dialect);
    this.isMySql = dialect == DumpDialect.mysql;
    this.place = in.place();
  }

  /**
   * Returns the next statement, or null at the end of the file. A psql command is returned as three
   * tokens: the backslash, the command name and the rest of the line. Unread COPY rows are skipped.
   */
  public DumpTokens nextStatement() throws IOException, ImportException {
    while (isInCopy) {
      nextCopyLine();
    }
    while (true) {
      lexer.beginStatement();
      DumpToken first = lexer.next();
      place = lexer.statementStart();
      if (first == null) {
        return null;
      }
      if (first.is("\\")) {
        String[] command = (lexer.restOfLine() + " ").split("\\s", 2);
        return DumpTokens.of(
            first,
            new DumpToken(Type.WORD, command[0], false),
            new DumpToken(Type.WORD, command[1].strip(), true));
      }
      if (isMySql && first.is("DELIMITER")) {
        delimiter = lexer.restOfLine().strip();
        continue;
      }
      DumpTokens statement = delimiter.equals(";") ? untilSemicolon(first) : untilDelimiter(first);
      if (!statement.isEnd()) {
        adaptTo(statement.copy());
        return statement;
      }
    }
  }

  /**
   * Updates the parser state if the statement starts COPY data or changes how strings are escaped.
   */
  private void adaptTo(DumpTokens statement) throws IOException, ImportException {
    if (statement.skip("COPY") && statement.skipPast("FROM", "STDIN")) {
      lexer.restOfLine();
      isInCopy = true;
    } else if (statement.skip("SET", "standard_conforming_strings")) {
      lexer.setBackslashEscapes(statement.peek(1).text().equalsIgnoreCase("off"));
    } else if (isMySql && statement.assignedTo("sql_mode") != null) {
      String modes = SqlNames.upper(statement.assignedTo("sql_mode"));
      lexer.setBackslashEscapes(!modes.contains("NO_BACKSLASH_ESCAPES"));
    }
  }

  /**
   * Reads tokens up to the semicolon that ends the statement. Semicolons inside parentheses (as in
   * CREATE RULE) or {@code BEGIN ATOMIC … END} do not end the statement.
   */
  private DumpTokens untilSemicolon(DumpToken first) throws IOException, ImportException {
    List<DumpToken> tokens = new ArrayList<>();
    int depth = 0;
    int blocks = 0;
    DumpToken previous = DumpToken.END;
    for (DumpToken token = first; depth > 0 || blocks > 0 || !token.is(";"); token = required()) {
      if (token.is("(") || token.is("[")) {
        depth++;
      } else if (token.is(")") || token.is("]")) {
        depth--;
      } else if (token.is("ATOMIC") && previous.is("BEGIN") || blocks > 0 && token.is("CASE")) {
        blocks++;
      } else if (blocks > 0 && token.is("END")) {
        blocks--;
      }
      if (depth < 0 || depth > NESTING_MAX) {
        throw new ImportException(place + ": parentheses are unbalanced, or nested too deeply");
      }
      tokens.add(token);
      previous = token;
    }
    return new DumpTokens(tokens);
  }

  /**
   * Reads tokens up to the custom delimiter, which may span several tokens ({@code ;;}) or be the
   * suffix of a token ({@code END$$}).
   */
  private DumpTokens untilDelimiter(DumpToken first) throws IOException, ImportException {
    List<DumpToken> tokens = new ArrayList<>();
    String tail = "";
    do {
      DumpToken token = tokens.isEmpty() ? first : required();
      tokens.add(token);
      tail += (token.followsSpace() ? " " : "") + token.sql();
      tail = tail.substring(Math.max(0, tail.length() - delimiter.length()));
    } while (!tail.equals(delimiter));
    int excess = delimiter.length();
    while (excess > 0 && !tokens.isEmpty()) {
      DumpToken last = tokens.remove(tokens.size() - 1);
      excess -= last.text().length();
      if (excess < 0) {
        tokens.add(new DumpToken(last.type(), last.text().substring(0, -excess), true));
      }
    }
    return new DumpTokens(tokens);
  }

  private DumpToken required() throws IOException, ImportException {
    DumpToken token = lexer.next();
    if (token == null) {
      throw DumpLexer.cutOff(place, "statement");
    }
    return token;
  }

  /** The values of the next row after {@code COPY … FROM stdin}, or null if no row follows. */
  public List<DumpTokens> nextCopyRow() throws IOException, ImportException {
    String line = isInCopy ? nextCopyLine() : null;
    if (line == null) {
      return null;
    }
    List<DumpTokens> values = new ArrayList<>();
    for (String field : line.split("\t", -1)) {
      values.add(
          DumpTokens.of(
              field.equals("\\N")
                  ? DumpToken.NULL
                  : new DumpToken(Type.STRING, BackslashEscapes.postgresText(field), false)));
    }
    return values;
  }

  private String nextCopyLine() throws IOException, ImportException {
    if (in.ahead() < 0) {
      throw new ImportException(
          lexer.statementStart()
              + ": the COPY that begins here has no end, which is a line with only \\. and no"
              + " spaces; is the file cut off?");
    }
    place = in.place();
    String line = lexer.restOfLine();
    isInCopy = !line.equals("\\.");
    return isInCopy ? line : null;
  }

  /**
   * Whether the header comment of pg_dump or mysqldump has been read, but not the comment that
   * marks the dump as complete.
   */
  public boolean lacksClosingComment() {
    return lexer.awaitsClosingComment();
  }

  /**
   * Returns the charset with which to encode a string literal of the dump to get its original
   * bytes, for literals that hold binary data.
   */
  public Charset byteCharset() {
    return in.byteCharset();
  }

  /** Whether a statement is a command of psql that changes no data. */
  public static boolean isHarmlessCommand(DumpTokens statement) {
    DumpTokens in = statement.copy();
    return in.skip("\\") && in.isAt(HARMLESS_COMMANDS);
  }

  /** Where the last statement or row begins. */
  public SourcePosition place() {
    return place;
  }

  /** The number of characters read so far. */
  public long chars() {
    return in.chars();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
