package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cuts a text into tokens by PostgreSQL's rules, which know {@code 1..n} and nested comments. */
final class RoutineLexer {
  private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?!\\d)[\\w\\P{ASCII}]*+\\$");
  private static final Pattern WORD = Pattern.compile("[A-Za-z_\\P{ASCII}][\\w$\\P{ASCII}]*+");
  private static final Pattern NUMBER = Pattern.compile("\\d++(\\.(?!\\.)\\d*+)?([eE][+-]?\\d++)?");
  private static final Pattern PARAMETER = Pattern.compile("\\$\\d++");
  private static final Pattern SYMBOL = Pattern.compile("(?s)::|:=|\\.\\.|<<|>>|.");
  private static final Pattern BLANK = Pattern.compile("\\s++|--[^\\r\\n]*+");

  private final String text;
  private int position;

  private RoutineLexer(String text) {
    this.text = text;
  }

  static List<SqlToken> tokens(String text) throws StatementException {
    RoutineLexer lexer = new RoutineLexer(text);
    List<SqlToken> tokens = new ArrayList<>();
    while (lexer.position < text.length()) {
      int start = lexer.position;
      if (text.startsWith("/*", start)) {
        lexer.comment();
      } else if (!lexer.accept(BLANK)) {
        SqlToken.Type type = lexer.token();
        tokens.add(new SqlToken(type, start, lexer.position));
      }
    }
    return tokens;
  }

  private SqlToken.Type token() throws StatementException {
    int start = position;
    char first = text.charAt(start);
    if (first == '\'' || first == '"' || first == '`') {
      quoted(false);
      return first == '\'' ? SqlToken.Type.STRING : SqlToken.Type.QUOTED;
    } else if (text.regionMatches(true, start, "E'", 0, 2)) {
      position++;
      quoted(true);
      return SqlToken.Type.STRING;
    } else if (accept(WORD)) {
      return SqlToken.Type.WORD;
    } else if (accept(DOLLAR_QUOTE)) {
      String quote = text.substring(start, position);
      int close = text.indexOf(quote, position);
      if (close < 0) {
        throw Refusal.of(
            Refusal.SYNTAX,
            "a dollar quote is not closed; if your tool splits scripts at semicolons, select the"
                + " whole definition and run it as one statement");
      }
      position = close + quote.length();
      return SqlToken.Type.STRING;
    } else if (accept(NUMBER)) {
      return SqlToken.Type.NUMBER;
    } else if (accept(PARAMETER)) {
      return SqlToken.Type.VARIABLE;
    }
    accept(SYMBOL);
    return SqlToken.Type.SYMBOL;
  }

  private boolean accept(Pattern pattern) {
    Matcher match = pattern.matcher(text).region(position, text.length());
    boolean found = match.lookingAt();
    position = found ? match.end() : position;
    return found;
  }

  private void quoted(boolean hasEscapes) throws StatementException {
    char quote = text.charAt(position++);
    while (position < text.length()) {
      char c = text.charAt(position++);
      if ((hasEscapes && c == '\\') || (c == quote && text.startsWith("" + quote, position))) {
        position++;
      } else if (c == quote) {
        return;
      }
    }
    throw unclosed("quote");
  }

  private void comment() throws StatementException {
    int depth = 0;
    do {
      if (position >= text.length()) {
        throw unclosed("comment");
      }
      int opened = text.startsWith("/*", position) ? 1 : text.startsWith("*/", position) ? -1 : 0;
      depth += opened;
      position += opened == 0 ? 1 : 2;
    } while (depth > 0);
  }

  private static StatementException unclosed(String what) {
    return Refusal.of(Refusal.SYNTAX, "a " + what + " is not closed");
  }
}
