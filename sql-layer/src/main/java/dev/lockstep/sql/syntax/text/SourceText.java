package dev.lockstep.sql.syntax.text;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The text from which a tree was parsed. A tree has no spans for keywords and punctuation, so an
 * edit finds them here, by their distance from a node.
 */
public final class SourceText {
  private static final Pattern ARRAY = Pattern.compile("(?i)\\bARRAY\\s*\\[");

  private final String sql;
  private List<SqlToken> tokens;

  public SourceText(String sql) {
    this.sql = sql;
  }

  public String sql() {
    return sql;
  }

  public String of(Span span) {
    return span.in(sql);
  }

  /** Returns a node's token by its index from 0. A negative index reaches ahead of the node. */
  public Span token(Span node, int index) {
    return token(node.firstToken(tokens()) + index);
  }

  /** Returns a token of the whole text, or an empty span at the text's end if there are fewer. */
  public Span token(int index) {
    return index < tokens().size()
        ? new Span(tokens.get(index).start(), tokens.get(index).end())
        : new Span(sql.length(), sql.length());
  }

  public Span firstToken(Span node) {
    return token(node, 0);
  }

  public Span lastToken(Span node) {
    return token(node.endToken(tokens()) - 1);
  }

  public Span tokenBefore(Span node) {
    return token(node, -1);
  }

  public Span tokenAfter(Span node) {
    return token(node.endToken(tokens()));
  }

  /** Returns the text up to the end of a node. */
  public String through(Span node) {
    return sql.substring(0, node.end());
  }

  /** Returns the text from the start of a node to the last token. */
  public String from(Span node) {
    return of(node.through(token(tokens().size() - 1)));
  }

  /** Returns a node's span with the white space and comments ahead of it. */
  public Span withLeadingSpace(Span node) {
    return new Span(tokenBefore(node).end(), node.end());
  }

  /** Returns the text of a node, without quotes if it is one quoted name or string. */
  public String unquoted(Span node) {
    return node.end() > node.start() && firstToken(node).equals(node)
        ? tokens.get(node.firstToken(tokens)).unquoted(sql)
        : of(node);
  }

  /** Returns the whole text with one span replaced. */
  public String replace(Span span, String replacement) {
    // A word may follow directly, as after the type in "CHAR(3)NOT NULL".
    boolean needsGap = span.end() < sql.length() && Character.isLetter(sql.charAt(span.end()));
    return sql.substring(0, span.start())
        + replacement
        + (needsGap ? " " : "")
        + sql.substring(span.end());
  }

  private List<SqlToken> tokens() {
    if (tokens == null) {
      // SQLite's lexer would take the elements of an array for a quoted name.
      tokens = ARRAY.matcher(sql).find() ? ClientTokens.of(sql) : SqlTokens.withCasts(sql);
    }
    return tokens;
  }
}
