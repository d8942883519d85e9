package dev.lockstep.sql.syntax.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Cuts a text into tokens by the rules of SQLite's {@code tokenize.c}. */
public final class SqlTokens {
  private static final char VERTICAL_TAB = '\u000b';

  private final String text;

  /** Whether {@code //} begins a comment like {@code --}, which SQLite does not know. */
  private final boolean hasSlashComments;

  private int position;
  private String openComment = "";

  public SqlTokens(String text) {
    this(text, /* hasSlashComments= */ false);
  }

  SqlTokens(String text, boolean hasSlashComments) {
    this.text = text;
    this.hasSlashComments = hasSlashComments;
  }

  public static List<SqlToken> of(String text) {
    List<SqlToken> tokens = new ArrayList<>();
    SqlTokens reader = new SqlTokens(text);
    for (SqlToken token = reader.next(); token != null; token = reader.next()) {
      tokens.add(token);
    }
    return tokens;
  }

  /**
   * Tokenizes like {@link #of}, but reads {@code ::type} as two symbols and a word, where SQLite
   * would see a named parameter.
   */
  public static List<SqlToken> withCasts(String text) {
    // Mask "::" with two other symbols. Tokens store only offsets, which the masking does not
    // change.
    return of(text.replace("::", "~~"));
  }

  /**
   * Replaces the vertical tabs between tokens with spaces. SQLite skips such a tab after another
   * blank, whereas this class returns it as a symbol.
   */
  public static String withoutVerticalTabs(String text) {
    if (text.indexOf(VERTICAL_TAB) < 0) {
      return text;
    }
    StringBuilder spaced = new StringBuilder(text);
    SqlTokens reader = new SqlTokens(text);
    for (SqlToken token = reader.next(); token != null; token = reader.next()) {
      if (token.isSymbol(text, VERTICAL_TAB)) {
        spaced.setCharAt(token.start(), ' ');
      }
    }
    return spaced.toString();
  }

  /** Returns the next token, or null at the end of the text. */
  public SqlToken next() {
    skipBlanksAndComments();
    if (position >= text.length()) {
      return null;
    }
    int start = position;
    SqlToken.Type type = scan(text.charAt(start));
    return new SqlToken(type, start, position);
  }

  /** Returns the offset of the next token, or the length of the text if there is none. */
  int nextStart() {
    skipBlanksAndComments();
    return position;
  }

  void moveTo(int offset) {
    position = offset;
  }

  /** Returns the opening of the comment in which the text has ended, or an empty string. */
  String openComment() {
    return openComment;
  }

  private SqlToken.Type scan(char first) {
    switch (first) {
      case '\'' -> {
        scanQuoted('\'');
        return SqlToken.Type.STRING;
      }
      case '"', '`' -> {
        scanQuoted(first);
        return SqlToken.Type.QUOTED;
      }
      case '[' -> {
        int close = text.indexOf(']', position);
        position = close < 0 ? text.length() : close + 1;
        return SqlToken.Type.QUOTED;
      }
      case '?' -> {
        position++;
        skipWhile(SqlTokens::isDigit);
        return SqlToken.Type.VARIABLE;
      }
      case '$', '@', '#', ':' -> {
        return scanVariable();
      }
      default -> {
        return scanUnquoted(first);
      }
    }
  }

  private SqlToken.Type scanUnquoted(char first) {
    if (isDigit(first) || (first == '.' && isDigit(peek(1)))) {
      scanNumber();
      return SqlToken.Type.NUMBER;
    }
    if ((first == 'x' || first == 'X') && peek(1) == '\'') {
      position++;
      scanQuoted('\'');
      return SqlToken.Type.STRING;
    }
    if (isNamePart(first)) {
      skipWhile(SqlTokens::isNamePart);
      return SqlToken.Type.WORD;
    }
    position++;
    return SqlToken.Type.SYMBOL;
  }

  private void skipBlanksAndComments() {
    while (position < text.length()) {
      char c = text.charAt(position);
      if ((isBlank(c) && c != VERTICAL_TAB) || c == '\ufeff') {
        position++;
      } else if ((c == '-' && peek(1) == '-') || atSlashComment()) {
        int newline = text.indexOf('\n', position);
        position = newline < 0 ? text.length() : newline + 1;
        openComment = newline < 0 ? "--" : "";
      } else if (c == '/' && peek(1) == '*') {
        int close = text.indexOf("*/", position + 2);
        position = close < 0 ? text.length() : close + 2;
        openComment = close < 0 ? "/*" : "";
      } else {
        return;
      }
    }
  }

  /** Two slashes before a star are a division and the beginning of a block comment. */
  private boolean atSlashComment() {
    return hasSlashComments && peek(0) == '/' && peek(1) == '/' && peek(2) != '*';
  }

  private void scanQuoted(char quote) {
    position++;
    while (position < text.length()) {
      if (text.charAt(position++) == quote) {
        if (peek(0) != quote) {
          return;
        }
        position++;
      }
    }
  }

  /** Consumes a number, including trailing characters that make it an illegal token in SQLite. */
  private void scanNumber() {
    while (position < text.length()) {
      char c = text.charAt(position);
      boolean sign = (c == '+' || c == '-') && isExponent();
      if (!isNamePart(c) && c != '.' && !sign) {
        return;
      }
      position++;
    }
  }

  private boolean isExponent() {
    char before = text.charAt(position - 1);
    return (before == 'e' || before == 'E') && isDigit(peek(1));
  }

  private SqlToken.Type scanVariable() {
    int start = position++;
    while (position < text.length()) {
      char c = text.charAt(position);
      if (isNamePart(c)) {
        position++;
      } else if (c == ':' && peek(1) == ':') {
        position += 2;
      } else if (c == '(' && position > start + 1) {
        scanTclIndex();
        break;
      } else {
        break;
      }
    }
    return position == start + 1 ? SqlToken.Type.SYMBOL : SqlToken.Type.VARIABLE;
  }

  /**
   * Consumes the parenthesized part of a parameter name such as {@code $name(anything)}, a syntax
   * that SQLite supports for Tcl arrays. If whitespace comes before the closing parenthesis, the
   * token ends there, and SQLite will reject it.
   */
  private void scanTclIndex() {
    while (position < text.length()
        && text.charAt(position) != ')'
        && !isBlank(text.charAt(position))) {
      position++;
    }
    if (peek(0) == ')') {
      position++;
    }
  }

  private char peek(int offset) {
    int at = position + offset;
    return at < text.length() ? text.charAt(at) : 0;
  }

  private void skipWhile(java.util.function.IntPredicate part) {
    while (position < text.length() && part.test(text.charAt(position))) {
      position++;
    }
  }

  /**
   * Returns the number that SQLite gives each parameter among the tokens, and 0 for other tokens.
   */
  public static int[] parameterNumbers(String text, List<SqlToken> tokens) {
    int[] numbers = new int[tokens.size()];
    Map<String, Integer> named = new HashMap<>();
    int greatest = 0;
    for (int i = 0; i < numbers.length; i++) {
      SqlToken token = tokens.get(i);
      if (token.type() == SqlToken.Type.VARIABLE) {
        String name = text.substring(token.start(), token.end());
        int next = greatest + 1;
        if (name.equals("?")) {
          numbers[i] = next;
        } else if (name.startsWith("?")) {
          numbers[i] = Integer.parseInt(name.substring(1));
        } else {
          numbers[i] = named.computeIfAbsent(name, added -> next);
        }
        greatest = Math.max(greatest, numbers[i]);
      }
    }
    return numbers;
  }

  /** Returns the greatest parameter number in the text. */
  public static int parameterCount(String text) {
    return Arrays.stream(parameterNumbers(text, of(text))).max().orElse(0);
  }

  private static boolean isBlank(char c) {
    return c == ' ' || (c >= '\t' && c <= '\r');
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  private static boolean isNamePart(int c) {
    return isDigit(c)
        || (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || c == '_'
        || c == '$'
        || (c >= 0x80 && c != '\ufeff');
  }
}
