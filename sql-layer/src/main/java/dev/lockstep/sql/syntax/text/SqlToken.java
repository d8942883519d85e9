package dev.lockstep.sql.syntax.text;

/**
 * An SQL token. Whitespace and comments are not tokens.
 *
 * @param type the token's category
 * @param start the offset of the first character
 * @param end the offset after the last character
 */
public record SqlToken(Type type, int start, int end) {
  public enum Type {
    /** A keyword or an unquoted name. */
    WORD,
    /**
     * A name in double quotes, backticks or brackets. SQLite may read a double-quoted name as a
     * string.
     */
    QUOTED,
    /** A string or blob literal. */
    STRING,
    NUMBER,
    VARIABLE,
    /** Any other single character, such as an operator or a parenthesis. */
    SYMBOL
  }

  public boolean isWord(String text, String keyword) {
    return type == Type.WORD
        && end - start == keyword.length()
        && SqlNames.same(text.substring(start, end), keyword);
  }

  public boolean isSymbol(String text, char symbol) {
    return type == Type.SYMBOL && text.charAt(start) == symbol;
  }

  public boolean isName() {
    return type == Type.WORD || type == Type.QUOTED;
  }

  /** Returns this token's text, without the quotes of a quoted name or string. */
  public String unquoted(String text) {
    if (type == Type.QUOTED || (type == Type.STRING && text.charAt(start) == '\'')) {
      char open = text.charAt(start);
      String inner = text.substring(start + 1, Math.max(start + 1, end - 1));
      return open == '[' ? inner : inner.replace("" + open + open, "" + open);
    }
    return text.substring(start, end);
  }
}
