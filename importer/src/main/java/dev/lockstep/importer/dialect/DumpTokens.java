package dev.lockstep.importer.dialect;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * A list of SQL tokens with a current read position. The tokens form a statement or part of a
 * statement.
 */
public final class DumpTokens {
  private final List<DumpToken> tokens;
  private int position;

  DumpTokens(List<DumpToken> tokens) {
    this.tokens = tokens;
  }

  public static DumpTokens of(DumpToken... tokens) {
    return new DumpTokens(List.of(tokens));
  }

  public static DumpTokens of(List<DumpToken> tokens) {
    return new DumpTokens(List.copyOf(tokens));
  }

  /** Returns keywords and symbols, given with spaces between them. */
  public static DumpTokens words(String words) {
    return of(
        Arrays.stream(words.split(" "))
            .map(word -> new DumpToken(DumpToken.Type.WORD, word, true))
            .toList());
  }

  /** Returns the remaining tokens. */
  public List<DumpToken> toList() {
    return Collections.unmodifiableList(tokens.subList(position, tokens.size()));
  }

  /** Returns the remaining tokens of both, with a space between them. */
  public DumpTokens followedBy(DumpTokens next) {
    List<DumpToken> both = new ArrayList<>(toList());
    both.addAll(next.toList());
    if (!next.isEnd()) {
      both.set(remaining(), next.peek().withSpace(true));
    }
    return new DumpTokens(both);
  }

  public boolean isSameAs(DumpTokens other) {
    return toString().equals(other.toString());
  }

  /** Returns a copy of the remaining tokens. Reading from the copy does not advance this object. */
  public DumpTokens copy() {
    return new DumpTokens(tokens.subList(position, tokens.size()));
  }

  /**
   * Returns the tokens from the current position up to the position of {@code ahead}.
   *
   * @param ahead a copy of this object that has read further
   */
  public DumpTokens before(DumpTokens ahead) {
    return new DumpTokens(tokens.subList(position, tokens.size() - ahead.remaining()));
  }

  public boolean isEnd() {
    return remaining() == 0;
  }

  private int remaining() {
    return tokens.size() - position;
  }

  public DumpToken peek() {
    return peek(0);
  }

  public DumpToken peek(int ahead) {
    return ahead < remaining() ? tokens.get(position + ahead) : DumpToken.END;
  }

  public DumpToken take() {
    return isEnd() ? DumpToken.END : tokens.get(position++);
  }

  /** Takes a token and returns its text in upper case. */
  public String keyword() {
    return SqlNames.upper(take().text());
  }

  /** Whether the next token is one of these keywords or symbols. */
  public boolean isAt(String... alternatives) {
    for (String word : alternatives) {
      if (peek().is(word)) {
        return true;
      }
    }
    return false;
  }

  /** Skips a sequence of keywords and symbols, if the whole sequence comes next. */
  public boolean skip(String... sequence) {
    for (int i = 0; i < sequence.length; i++) {
      if (!peek(i).is(sequence[i])) {
        return false;
      }
    }
    position += sequence.length;
    return true;
  }

  /** Skips the next token if it is one of these keywords or symbols. */
  public boolean skipAny(String... alternatives) {
    boolean found = isAt(alternatives);
    position += found ? 1 : 0;
    return found;
  }

  /**
   * Advances past the next occurrence of the given keywords or symbols, and returns true. If they
   * do not occur, advances to the end and returns false.
   */
  public boolean skipPast(String... sequence) {
    for (; !isEnd(); position++) {
      if (skip(sequence)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the value that a MySQL SET statement assigns to the session variable, or null if this
   * statement does not set the variable.
   */
  public String assignedTo(String variable) {
    DumpTokens in = copy();
    if (!in.skip("SET")) {
      return null;
    }
    for (DumpTokens assignment : in.items()) {
      String target = assignment.until("=").toString();
      if (target.matches("(?i)(?:@@)?(?:(?:SESSION|LOCAL)[ .])?" + variable)) {
        return assignment.peek(1).text();
      }
    }
    return null;
  }

  public boolean contains(String... sequence) {
    return copy().skipPast(sequence);
  }

  /** Takes a name that may be qualified by a schema. */
  public DumpName name() {
    DumpName name = new DumpName("", take().text());
    while (skip(".")) {
      name = new DumpName(name.name(), take().text());
    }
    return name;
  }

  /**
   * Takes a name as {@link #name} does, but with PostgreSQL's lower case where it has no quotes.
   */
  public DumpName foldedName() {
    DumpName name = new DumpName("", take().folded());
    while (skip(".")) {
      name = new DumpName(name.name(), take().folded());
    }
    return name;
  }

  /** Takes a whole number, which may have a sign or quotes. */
  public long integer() throws ImportException {
    String text = (skip("-") ? "-" : "") + take().text();
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new ImportException("expected a whole number of 64 bits, but found '" + text + "'", e);
    }
  }

  /**
   * Consumes a group in parentheses or brackets and returns its content. Returns no tokens if no
   * group starts here.
   */
  public DumpTokens group() {
    if (!skipAny("(", "[")) {
      return of();
    }
    DumpTokens content = until(")", "]");
    take();
    return content;
  }

  /**
   * Consumes and returns tokens up to, but excluding, the first token that matches one of {@code
   * ends}. Tokens inside parentheses or brackets never match.
   */
  public DumpTokens until(String... ends) {
    return until(position, ends);
  }

  /** Like {@link #until}, but consumes the first token even if it matches one of {@code ends}. */
  public DumpTokens oneOrMoreUntil(String... ends) {
    int start = position;
    skipAny(ends);
    return until(start, ends);
  }

  private DumpTokens until(int start, String... ends) {
    int depth = 0;
    while (!isEnd() && (depth > 0 || !isAt(ends))) {
      DumpToken token = take();
      if (token.is("(") || token.is("[")) {
        depth++;
      } else if (token.is(")") || token.is("]")) {
        depth--;
      }
    }
    return new DumpTokens(tokens.subList(start, position));
  }

  /** Takes all remaining tokens, split at the commas outside of parentheses. */
  public List<DumpTokens> items() {
    List<DumpTokens> items = new ArrayList<>();
    while (!isEnd()) {
      items.add(until(","));
      take();
    }
    return items;
  }

  /** The remaining tokens as SQL. */
  @Override
  public String toString() {
    StringBuilder sql = new StringBuilder();
    for (DumpToken token : copy().tokens) {
      sql.append(token.followsSpace() && !sql.isEmpty() ? " " : "").append(token.sql());
    }
    return sql.toString();
  }
}
