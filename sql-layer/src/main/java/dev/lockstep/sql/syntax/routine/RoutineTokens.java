package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EscapedStrings;
import dev.lockstep.sql.syntax.Respelling;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The tokens of a definition or body, and the position up to which they have been read. */
final class RoutineTokens {
  /** A rule of the grammar. */
  interface Rule<T> {
    T parse() throws StatementException;
  }

  private final String text;
  private final List<SqlToken> tokens;
  private final int[] lines;
  private int position;

  RoutineTokens(String text) throws StatementException {
    this.text = text;
    this.tokens = RoutineLexer.tokens(text);
    this.lines = new int[tokens.size() + 1];
    int line = 1;
    int offset = 0;
    for (int i = 0; i < lines.length; i++) {
      for (; i < tokens.size() && offset < tokens.get(i).start(); offset++) {
        line += text.charAt(offset) == '\n' ? 1 : 0;
      }
      lines[i] = line;
    }
  }

  int position() {
    return position;
  }

  int line() {
    return lines[position];
  }

  boolean atEnd() {
    return position == tokens.size();
  }

  /** Returns a token as written but in upper case, or an empty string if there is none. */
  String peek(int ahead) {
    int index = position + ahead;
    return index >= 0 && index < tokens.size() ? SqlNames.upper(written(index)) : "";
  }

  private String written(int index) {
    return text.substring(tokens.get(index).start(), tokens.get(index).end());
  }

  boolean is(SqlToken.Type type) {
    return !atEnd() && tokens.get(position).type() == type;
  }

  boolean isName(int ahead) {
    return position + ahead < tokens.size() && tokens.get(position + ahead).isName();
  }

  boolean at(String... words) {
    return IntStream.range(0, words.length).allMatch(i -> peek(i).equals(words[i]));
  }

  boolean atAny(String... words) {
    return Arrays.asList(words).contains(peek(0));
  }

  boolean accept(String... words) {
    boolean found = at(words);
    position += found ? words.length : 0;
    return found;
  }

  boolean acceptAny(String... words) {
    return Arrays.stream(words).anyMatch(this::accept);
  }

  /** Consumes the name of one of the choices, or else returns the default. */
  <E extends Enum<E>> E acceptOneOf(E[] choices, E otherwise) {
    return Arrays.stream(choices).filter(each -> accept(each.name())).findFirst().orElse(otherwise);
  }

  void expect(String... words) throws StatementException {
    for (String word : words) {
      require(accept(word));
    }
  }

  void expectEnd() throws StatementException {
    accept(";");
    require(atEnd());
  }

  void require(boolean condition) throws StatementException {
    if (!condition) {
      throw Refusal.of(
          Refusal.SYNTAX,
          atEnd() ? "incomplete input" : "near \"" + written(position) + "\": syntax error");
    }
  }

  /** Consumes any token, and returns it in upper case. */
  String next() throws StatementException {
    require(!atEnd());
    return SqlNames.upper(written(position++));
  }

  String name() throws StatementException {
    require(isName(0));
    boolean quoted = is(SqlToken.Type.QUOTED);
    String name = tokens.get(position++).unquoted(text);
    return quoted ? name : SqlNames.lower(name);
  }

  /** Reads a name, or a parameter such as {@code $1}. */
  String variable() throws StatementException {
    return is(SqlToken.Type.VARIABLE) ? next() : name();
  }

  /** Reads names with dots between them. */
  List<String> path() throws StatementException {
    List<String> path = new ArrayList<>(List.of(variable()));
    while (accept(".")) {
      path.add(name());
    }
    return List.copyOf(path);
  }

  /** Skips the schema {@code public}, or that of the built-in objects. */
  void skipSchema() {
    if (peek(1).equals(".")
        && acceptAny("PUBLIC", "\"PUBLIC\"", "MAIN", "\"MAIN\"", "PG_CATALOG", "\"PG_CATALOG\"")) {
      position++;
    }
  }

  String objectName() throws StatementException {
    skipSchema();
    String name = name();
    if (at(".")) {
      throw noSuchSchema(name);
    }
    return name;
  }

  static StatementException noSuchSchema(String name) {
    return Refusal.of(SqlState.INVALID_SCHEMA_NAME, "no such schema: " + name);
  }

  /** Returns the value of a string, which may continue on further lines. */
  String string() throws StatementException {
    require(is(SqlToken.Type.STRING));
    boolean hasEscapes = peek(0).startsWith("E");
    StringBuilder value = new StringBuilder();
    do {
      String literal = ClientTokens.withStandardQuotes(written(position++));
      value.append(
          literal.substring(literal.indexOf('\'') + 1, literal.length() - 1).replace("''", "'"));
    } while (peek(0).startsWith("'") && line() > lines[position - 1]);
    return hasEscapes ? EscapedStrings.cStyle(value.toString()) : value.toString();
  }

  /** Reads a string, a name or a number. */
  String constant() throws StatementException {
    return is(SqlToken.Type.STRING) ? string() : is(SqlToken.Type.NUMBER) ? next() : name();
  }

  <T> List<T> list(Rule<T> item) throws StatementException {
    List<T> items = new ArrayList<>();
    do {
      items.add(item.parse());
    } while (accept(","));
    return List.copyOf(items);
  }

  /** Reads a list in parentheses, which may be empty. */
  <T> List<T> arguments(Rule<T> item) throws StatementException {
    expect("(");
    List<T> items = at(")") ? List.of() : list(item);
    expect(")");
    return items;
  }

  /** Reads SQL up to a semicolon, or to one of the ends outside parentheses, brackets and CASE. */
  String until(String... ends) throws StatementException {
    int start = position;
    int depth = 0;
    int cases = 0;
    while (!atEnd() && !at(";")) {
      boolean isLabel = isName(0) && (peek(-1).equals(".") || peek(-1).equals("AS"));
      if (!isLabel) {
        if (depth == 0 && cases == 0 && atAny(ends)) {
          break;
        }
        cases += at("CASE") ? 1 : at("END") && cases > 0 ? -1 : 0;
      }
      depth += atAny("(", "[") ? 1 : atAny(")", "]") ? -1 : 0;
      require(depth >= 0);
      position++;
    }
    require(depth == 0 && position > start);
    return since(start);
  }

  /** Returns the tokens from a position on, without comments and with ordinary quotes. */
  String since(int start) {
    StringBuilder sql = new StringBuilder();
    for (int i = start; i < position; i++) {
      if (i > start) {
        String gap = text.substring(tokens.get(i - 1).end(), tokens.get(i).start());
        sql.append(gap.isBlank() ? gap : gap.contains("\n") ? "\n" : " ");
      }
      sql.append(written(i));
    }
    return Respelling.withJoinedStrings(ClientTokens.withStandardQuotes(sql.toString()));
  }
}
