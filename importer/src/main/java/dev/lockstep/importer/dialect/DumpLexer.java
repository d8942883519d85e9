package dev.lockstep.importer.dialect;

import dev.lockstep.importer.api.DumpDialect;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.dialect.DumpToken.Type;
import dev.lockstep.importer.shared.Excerpt;
import dev.lockstep.importer.shared.SourceText;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tokenizes a PostgreSQL or MySQL dump. MySQL's conditional comments, which begin with an
 * exclamation mark, are read as SQL, as a MySQL server reads them. Not thread-safe.
 */
final class DumpLexer {
  private static final Set<String> TWO_CHARACTER_SYMBOLS =
      Set.of("::", "<=", ">=", "<>", "!=", "||", "<<", ">>", "->");

  private static final Pattern CHARSET_INTRODUCER =
      Pattern.compile("_(?:binary|utf8(?:mb[34])?|latin1|ascii)");

  /** The version number that marks a MySQL conditional comment as never to be executed. */
  private static final String NO_VERSION = "999999";

  private final SourceText in;
  private final boolean isMySql;

  private boolean hasBackslashEscapes;
  private boolean isInConditionalComment;
  private boolean followsSpace;
  private boolean awaitsClosingComment;

  /** Where the current statement begins; null before its first token. */
  private SourcePosition statementStart;

  DumpLexer(SourceText in, DumpDialect dialect) {
    this.in = in;
    this.isMySql = dialect == DumpDialect.mysql;
    this.hasBackslashEscapes = isMySql;
  }

  /**
   * Sets whether a backslash starts an escape sequence in strings, as controlled by settings such
   * as PostgreSQL's {@code standard_conforming_strings}.
   */
  void setBackslashEscapes(boolean on) {
    hasBackslashEscapes = on;
  }

  /**
   * Whether the dump's closing comment, such as "Dump completed", is still expected. The header
   * comment of pg_dump or mysqldump sets this flag. If the flag is still set at the end of the
   * file, the dump is truncated.
   */
  boolean awaitsClosingComment() {
    return awaitsClosingComment;
  }

  void beginStatement() {
    statementStart = null;
  }

  SourcePosition statementStart() {
    return statementStart == null ? in.place() : statementStart;
  }

  /** The next token, or null at the end of the file. */
  DumpToken next() throws IOException, ImportException {
    followsSpace = false;
    while (in.ahead() >= 0) {
      SourcePosition start = statementStart();
      char first = (char) in.take();
      if (!Character.isWhitespace(first) && first != '\uFEFF' && !skipComment(first, start)) {
        statementStart = start;
        return scan(first);
      }
      followsSpace = true;
    }
    return null;
  }

  /** Takes the rest of the line, and returns it without the line break. */
  String restOfLine() throws IOException, ImportException {
    StringBuilder line = new StringBuilder();
    while (in.ahead() >= 0 && in.ahead() != '\n' && in.ahead() != '\r') {
      line.append((char) in.take());
    }
    skip('\r');
    skip('\n');
    return line.toString();
  }

  private DumpToken scan(char first) throws IOException, ImportException {
    if (first == '\'') {
      return token(Type.STRING, quoted(first, hasBackslashEscapes));
    }
    if (first == '"' || first == '`') {
      return token(Type.QUOTED_NAME, quoted(first, isMySql && first == '"'));
    }
    if (first == '$' && !isMySql && !isDigit(in.ahead())) {
      return dollarQuoted();
    }
    if (isDigit(first) || first == '.' && isDigit(in.ahead())) {
      return number(first);
    }
    if (isNamePart(first)) {
      return wordOrPrefixedString(first);
    }
    String symbol = String.valueOf(first);
    boolean isLonger = TWO_CHARACTER_SYMBOLS.contains(symbol + (char) in.ahead());
    return token(Type.SYMBOL, isLonger ? symbol + (char) in.take() : symbol);
  }

  private DumpToken wordOrPrefixedString(char first) throws IOException, ImportException {
    StringBuilder letters = new StringBuilder().append(first);
    while (isNamePart(in.ahead()) || in.ahead() == '$') {
      letters.append((char) in.take());
    }
    String word = letters.toString();
    if (word.length() == 1 && "BENXbenx".contains(word) && skip('\'')) {
      return switch (SqlNames.upper(word)) {
        case "B" -> digits(Type.BITS, quoted('\'', false));
        case "X" -> digits(Type.BYTES, quoted('\'', false));
        case "E" -> token(Type.STRING, quoted('\'', true));
        default -> token(Type.STRING, quoted('\'', hasBackslashEscapes));
      };
    }
    if (!isMySql || first != '_' || !CHARSET_INTRODUCER.matcher(word).matches()) {
      return token(Type.WORD, word);
    }
    skip(' ');
    if (skip('0')) {
      return number('0');
    }
    if (!skip('\'')) {
      return token(Type.WORD, word);
    }
    String text = quoted('\'', true);
    return word.equals("_binary")
        ? token(Type.BYTES, HexFormat.of().formatHex(text.getBytes(in.byteCharset())))
        : token(Type.STRING, text);
  }

  private DumpToken number(char first) throws IOException, ImportException {
    boolean isHex = first == '0' && isMySql && skip('x');
    StringBuilder text = new StringBuilder(isHex ? "" : String.valueOf(first));
    while (isNamePart(in.ahead()) || in.ahead() == '.') {
      char next = (char) in.take();
      text.append(next);
      if (!isHex && (next == 'e' || next == 'E') && (in.ahead() == '-' || in.ahead() == '+')) {
        text.append((char) in.take());
      }
    }
    return isHex ? digits(Type.BYTES, text.toString()) : token(Type.NUMBER, text.toString());
  }

  private DumpToken digits(Type type, String digits) throws ImportException {
    boolean isHex = type == Type.BYTES;
    if (!digits.chars().allMatch(c -> isHex ? HexFormat.isHexDigit(c) : c == '0' || c == '1')) {
      throw new ImportException(
          "%s: '%s' is not %s"
              .formatted(in.place(), Excerpt.of(digits), isHex ? "hexadecimal" : "binary"));
    }
    return token(type, isHex && digits.length() % 2 == 1 ? "0" + digits : digits);
  }

  private String quoted(char quote, boolean hasEscapes) throws IOException, ImportException {
    StringBuilder text = new StringBuilder();
    while (in.ahead() >= 0) {
      char next = (char) in.take();
      if (next == quote && !skip(quote)) {
        if (!hasEscapes) {
          return text.toString();
        }
        return isMySql
            ? BackslashEscapes.mySqlText(text.toString())
            : BackslashEscapes.postgresText(text.toString());
      }
      text.append(next);
      if (next == '\\' && hasEscapes) {
        text.append((char) in.take());
      }
    }
    throw cutOff(statementStart, "statement");
  }

  /** Reads a string such as {@code $tag$it's$tag$}, after its first dollar sign. */
  private DumpToken dollarQuoted() throws IOException, ImportException {
    StringBuilder text = new StringBuilder("$");
    while (isNamePart(in.ahead())) {
      text.append((char) in.take());
    }
    if (!skip('$')) {
      return token(Type.WORD, text.toString());
    }
    String tag = text + "$";
    text.setLength(0);
    while (in.ahead() >= 0) {
      text.append((char) in.take());
      int end = text.length() - tag.length();
      if (end >= 0 && text.indexOf(tag, end) == end) {
        return token(Type.STRING, text.substring(0, end));
      }
    }
    throw cutOff(statementStart, "statement");
  }

  private boolean skipComment(char first, SourcePosition start)
      throws IOException, ImportException {
    if (first == '-' && skip('-') || first == '#' && isMySql) {
      String comment = restOfLine();
      if (comment.startsWith(isMySql ? " Server version\t" : " Dumped by pg_dump")) {
        awaitsClosingComment = true;
      } else if (comment.contains(isMySql ? "Dump completed" : "dump complete")) {
        awaitsClosingComment = false;
      }
      return true;
    }
    if (first == '*' && isInConditionalComment && skip('/')) {
      isInConditionalComment = false;
      return true;
    }
    if (first != '/' || !skip('*')) {
      return false;
    }
    if (isMySql && skip('!') && !version().equals(NO_VERSION)) {
      isInConditionalComment = true;
    } else {
      skipBlockComment(start);
    }
    return true;
  }

  private String version() throws IOException, ImportException {
    StringBuilder digits = new StringBuilder();
    while (isDigit(in.ahead())) {
      digits.append((char) in.take());
    }
    return digits.toString();
  }

  /** Skips the rest of a block comment. Block comments nest in PostgreSQL but not in MySQL. */
  private void skipBlockComment(SourcePosition start) throws IOException, ImportException {
    int depth = 1;
    while (depth > 0) {
      int next = in.take();
      if (next < 0) {
        throw cutOff(start, "comment");
      } else if (next == '*' && skip('/')) {
        depth--;
      } else if (next == '/' && !isMySql && skip('*')) {
        depth++;
      }
    }
  }

  static ImportException cutOff(SourcePosition start, String what) {
    return new ImportException(
        start + ": the " + what + " that begins here has no end; is the file cut off?");
  }

  private boolean skip(char expected) throws IOException, ImportException {
    return in.ahead() == expected && in.take() == expected;
  }

  private DumpToken token(Type type, String text) {
    return new DumpToken(type, text, followsSpace);
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  private static boolean isNamePart(int c) {
    return c >= 0x80 || c == '_' || Character.isLetterOrDigit(c);
  }
}
