package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The tokens of a statement, and the position up to which the parsers have read them. */
final class TokenCursor {
  /** The size of the stack of SQLite's parser, so that SQLite refuses deeper nesting too. */
  static final int DEPTH_MAX = 2_500;

  /** One for each byte of the longest statement. SQLite limits the texts of its own dialect. */
  static final int EXTENDED_TOKENS_MAX = 1 << 20;

  private static final Pattern REST_OF_WORD = Pattern.compile("[\\w$\\P{ASCII}]*");

  private static final Pattern STORED_COLLATION =
      Pattern.compile("/\\*format \\d: COLLATE ([\\w-]+)\\*/");

  /** A rule of the grammar. */
  interface Rule<T> {
    T parse() throws StatementException;
  }

  final Dialect dialect;

  /** The spellings read so far that SQLite lacks, with SQLite's own. */
  final Map<Span, String> synonyms = new LinkedHashMap<>();

  final HintParser hints = new HintParser(this);

  private final String sql;
  private final List<SqlToken> tokens = new ArrayList<>();
  private final String[] keywords;

  /** For each opening parenthesis, the index of the token after the closing one. */
  private final int[] groupEnds;

  /** The text, with the names read so far in lower case. Null unless names are folded. */
  private StringBuilder folded;

  private int position;
  private int depth;

  TokenCursor(String sql, Dialect dialect) throws StatementException {
    Parses.note(sql);
    this.sql = sql;
    this.dialect = dialect;
    tokenize();
    keywords = new String[tokens.size()];
    groupEnds = new int[tokens.size()];
    int[] open = new int[tokens.size()];
    int opened = 0;
    for (int i = 0; i < keywords.length; i++) {
      keywords[i] = keyword(sql, tokens.get(i));
      if (keywords[i].equals("(")) {
        groupEnds[i] = keywords.length;
        open[opened++] = i;
      } else if (keywords[i].equals(")") && opened > 0) {
        groupEnds[open[--opened]] = i + 1;
      }
    }
  }

  private void tokenize() throws StatementException {
    String text = SqlTokens.withoutVerticalTabs(masked());
    Supplier<SqlToken> lexer =
        isStandardMode()
            ? ClientTokens.withoutSlashComments(text)::next
            : new SqlTokens(text)::next;
    int end = 0;
    for (SqlToken token = lexer.get(); token != null; token = lexer.get()) {
      if (token.start() >= end) {
        SqlToken whole = withByteOrderMarks(token);
        tokens.add(whole);
        end = whole.end();
      }
      if (isExtended() && tokens.size() > EXTENDED_TOKENS_MAX) {
        throw Refusal.of(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "a statement has at most " + EXTENDED_TOKENS_MAX + " tokens");
      }
    }
  }

  /**
   * Replaces the symbols that SQLite's rules would read as the start of a parameter or quoted name.
   * Tokens hold only offsets, so the parsers still see the original characters.
   */
  private String masked() {
    if (isDump()) {
      // A bit string such as B'01' becomes one token, like a blob.
      return sql.replaceAll("[\\[:@#?]", "~").replace("B'", "X'");
    }
    return isExtended() ? sql.replace("::", "~~") : sql;
  }

  /** The lexer ends a word at a byte order mark, but for SQLite the mark is part of the word. */
  private SqlToken withByteOrderMarks(SqlToken token) {
    if (token.type() != SqlToken.Type.WORD || !sql.startsWith("\ufeff", token.end())) {
      return token;
    }
    Matcher rest = REST_OF_WORD.matcher(sql);
    return rest.find(token.end()) ? new SqlToken(token.type(), token.start(), rest.end()) : token;
  }

  /** Returns a word or symbol token in upper case, or an empty string for any other token. */
  private static String keyword(String sql, SqlToken token) {
    return token.type() == SqlToken.Type.WORD || token.type() == SqlToken.Type.SYMBOL
        ? SqlNames.upper(sql.substring(token.start(), token.end()))
        : "";
  }

  boolean isExtended() {
    return dialect != Dialect.SQLITE && dialect != Dialect.UNAMBIGUOUS_SQLITE;
  }

  /** Whether the forms that only the standard mode translates are read. */
  boolean isStandardMode() {
    return dialect == Dialect.EXTENDED;
  }

  boolean isDump() {
    return dialect == Dialect.DUMP;
  }

  /** Returns the {@link #keyword} of the next token. */
  String peek() {
    return peek(0);
  }

  String peek(int ahead) {
    return position + ahead < keywords.length ? keywords[position + ahead] : "";
  }

  /** Returns a token without quotes and in lower case, or an empty string after the end. */
  String nameAt(int ahead) {
    return type(ahead) == null ? "" : SqlNames.lower(tokens.get(position + ahead).unquoted(sql));
  }

  /** Returns the next token's type; null at the end. */
  SqlToken.Type type() {
    return type(0);
  }

  SqlToken.Type type(int ahead) {
    return position + ahead < keywords.length ? tokens.get(position + ahead).type() : null;
  }

  /**
   * Looks past the parentheses that open so many tokens ahead. Returns {@code ahead} if none do.
   */
  int afterGroup(int ahead) {
    return peek(ahead).equals("(") ? groupEnds[position + ahead] - position : ahead;
  }

  /** Returns the number of tokens consumed. */
  int position() {
    return position;
  }

  /** Goes back to an earlier {@link #position}. */
  void rewind(int earlier) {
    position = earlier;
  }

  /** Returns the text, with the names that have been folded so far. */
  String sql() {
    return folded == null ? sql : folded.toString();
  }

  /** Whether the statement's last token is this word. */
  boolean endsWith(String word) {
    return keywords.length > 0 && keywords[keywords.length - 1].equals(word);
  }

  /** Whether the statement ends here. */
  boolean atEnd() {
    return type() == null || at(";");
  }

  boolean at(String... words) {
    for (int i = 0; i < words.length; i++) {
      if (!peek(i).equals(words[i])) {
        return false;
      }
    }
    return true;
  }

  boolean atAny(String... words) {
    return Arrays.asList(words).contains(peek());
  }

  /**
   * Returns whether the remaining SQL starts with these characters, which may span several tokens.
   */
  boolean atCharacters(String characters) {
    return sql.startsWith(characters, start());
  }

  /** Whether an operator comes next, with a token for each character. */
  boolean atOperator(String symbol) {
    int last = position + symbol.length() - 1;
    return atCharacters(symbol)
        && last < tokens.size()
        && tokens.get(last).end() == start() + symbol.length();
  }

  /** Whether nothing stands between a token and the one after it. */
  boolean touchesNext(int ahead) {
    return type(ahead + 1) != null
        && tokens.get(position + ahead).end() == tokens.get(position + ahead + 1).start();
  }

  /** Whether a token can be a name. For SQLite, a string can. */
  boolean isName(int ahead) {
    SqlToken.Type type = type(ahead);
    return type == SqlToken.Type.WORD
        ? !Keywords.RESERVED.contains(peek(ahead))
            || (isDump() && Keywords.NAMES_IN_DUMPS.contains(peek(ahead)))
        : type == SqlToken.Type.QUOTED || type == SqlToken.Type.STRING;
  }

  /**
   * Consumes the given words if they are the next tokens, in order, and returns whether they were.
   */
  boolean accept(String... words) {
    boolean found = at(words);
    skip(found ? words.length : 0);
    return found;
  }

  /** Like {@link #accept}, for words that only the extended dialect has in this place. */
  boolean acceptExtended(String... words) {
    return isExtended() && accept(words);
  }

  /** Consumes the next token if it is one of the given words, and returns whether it was. */
  boolean acceptAny(String... words) {
    boolean found = atAny(words);
    skip(found ? 1 : 0);
    return found;
  }

  /**
   * Consumes the first choice whose name spells the next words, as SET_NULL does, or returns null.
   */
  <E extends Enum<E>> E acceptOneOf(E[] choices) {
    for (E choice : choices) {
      if (type() == SqlToken.Type.WORD
          && choice.name().startsWith(peek())
          && accept(choice.name().split("_"))) {
        return choice;
      }
    }
    return null;
  }

  <E extends Enum<E>> E expectOneOf(E[] choices) throws StatementException {
    E choice = acceptOneOf(choices);
    require(choice != null);
    return choice;
  }

  void expect(String... words) throws StatementException {
    for (String word : words) {
      require(accept(word));
    }
  }

  void expectEnd() throws StatementException {
    require(at(";") || (atEnd() && !endsInsideQuotes()));
  }

  /** Reports a syntax error at the next token unless the condition holds. */
  void require(boolean condition) throws StatementException {
    if (!condition) {
      throw unexpected();
    }
  }

  void skip(int count) {
    position = Math.min(position + count, tokens.size());
  }

  /** Reads a token, and returns it without quotes. */
  String next() throws StatementException {
    require(type() != null);
    return tokens.get(position++).unquoted(sql);
  }

  String name() throws StatementException {
    require(isName(0) || (isDump() && at("VALUES")));
    return nextName();
  }

  /** Reads a name where no keyword could stand, so that even a reserved word needs no quotes. */
  String anyName() throws StatementException {
    return type() == SqlToken.Type.WORD ? nextName() : name();
  }

  private String nextName() throws StatementException {
    if (folded == null || type() != SqlToken.Type.WORD) {
      return next();
    }
    int start = start();
    String name = SqlNames.lower(next());
    for (int i = 0; i < name.length(); i++) {
      folded.setCharAt(start + i, name.charAt(i));
    }
    return name;
  }

  /** From now on, reads names without quotes in lower case. */
  void foldNames() {
    folded = new StringBuilder(sql);
  }

  /** Reads {@code [schema.]name}. */
  ObjectName objectName() throws StatementException {
    return objectName(this::name);
  }

  ObjectName objectName(Rule<String> part) throws StatementException {
    int start = start();
    // A dump has one database, so its name before the schema says nothing.
    skip(isDump() && peek(1).equals(".") && peek(3).equals(".") ? 2 : 0);
    String first = part.parse();
    String second = accept(".") ? (isDump() ? anyName() : part.parse()) : null;
    return second == null
        ? new ObjectName(since(start), null, first)
        : new ObjectName(since(start), first, second);
  }

  /**
   * Reads the name of a collation, and skips its schema. A stored definition has BINARY in place of
   * a collation that SQLite lacks, and its name in the comment before.
   */
  String collation() throws StatementException {
    if (at("BINARY")) {
      Matcher stored =
          STORED_COLLATION.matcher(sql).region(tokens.get(position - 1).end(), start());
      if (stored.find()) {
        skip(1);
        return stored.group(1);
      }
    }
    return isDump() || isExtended() && peek(1).equals(".") ? objectName().name() : name();
  }

  /** Reads {@code (a, b)}. Returns an empty list unless a parenthesis comes next. */
  List<String> names() throws StatementException {
    return at("(") ? listInParentheses(this::name) : List.of();
  }

  /** Reads {@code a} or {@code (a, b)}. */
  List<String> nameOrNames() throws StatementException {
    return at("(") ? names() : List.of(name());
  }

  /** Reads one item or more, separated by commas. */
  <T> List<T> list(Rule<T> item) throws StatementException {
    List<T> items = new ArrayList<>();
    do {
      items.add(item.parse());
    } while (accept(","));
    return items;
  }

  <T> List<T> listInParentheses(Rule<T> item) throws StatementException {
    return inParentheses(() -> list(item));
  }

  <T> T inParentheses(Rule<T> content) throws StatementException {
    expect("(");
    T parsed = content.parse();
    expect(")");
    return parsed;
  }

  /** Whether an item of a list, or the whole statement, ends here. */
  boolean atEndOfItem() {
    return atEnd() || atAny(",", ")");
  }

  /**
   * Applies a rule. In a dump, a syntax error goes back to where the rule began, and applies {@code
   * recovery} there.
   */
  <T> T recovering(Rule<T> rule, Rule<T> recovery) throws StatementException {
    int startPosition = position;
    int startDepth = depth;
    try {
      return rule.parse();
    } catch (StatementException e) {
      if (!isDump()) {
        throw e;
      }
      position = startPosition;
      depth = startDepth;
      return recovery.parse();
    }
  }

  /** Skips one token or more, up to an end that stands outside parentheses, brackets and CASE. */
  Unparsed skipUntil(BooleanSupplier isEnd) {
    int start = start();
    String keyword = peek();
    int open = 0;
    do {
      open += atAny("[", "CASE") ? 1 : atAny("]", "END") ? -1 : 0;
      // The NULL in IS NOT NULL is no constraint.
      skip(at("IS", "NOT") ? 3 : at("IS") ? 2 : Math.max(1, afterGroup(0)));
    } while (!atEnd() && (open > 0 || !isEnd.getAsBoolean()));
    return new Unparsed(keyword, textSince(start));
  }

  /** Counts a level of nesting until {@link #ascend}. Every cycle of the grammar must call this. */
  void descend() throws StatementException {
    if (++depth > DEPTH_MAX) {
      throw Refusal.tooDeep();
    }
  }

  void ascend() {
    depth--;
  }

  /** Returns the character offset of the next token, or the SQL's length if no token is left. */
  int start() {
    return type() == null ? sql.length() : tokens.get(position).start();
  }

  /** Returns the span from offset {@code start} to the end of the last consumed token. */
  Span since(int start) {
    return new Span(start, Math.max(start, tokens.get(position - 1).end()));
  }

  /** Notes how SQLite spells the tokens consumed since an offset. */
  void respell(int start, String inSqlite) {
    synonyms.put(since(start), inSqlite);
  }

  String textSince(int start) {
    Span span = since(start);
    return folded == null ? span.in(sql) : folded.substring(span.start(), span.end());
  }

  /** Whether the last token lacks its closing quote, and so would swallow any further text. */
  boolean endsInsideQuotes() {
    if (tokens.isEmpty()) {
      return false;
    }
    SqlToken last = tokens.get(tokens.size() - 1);
    return SqlTokens.of(sql.substring(last.start(), last.end()) + " x").size() == 1;
  }

  /** Returns a syntax error at the next token, in SQLite's words. */
  StatementException unexpected() {
    return Refusal.of(
            Refusal.SYNTAX,
            type() == null
                ? "incomplete input"
                : "near \""
                    + sql.substring(start(), tokens.get(position).end())
                    + "\": syntax error")
        .at(new Span(start(), type() == null ? start() : tokens.get(position).end()));
  }
}
