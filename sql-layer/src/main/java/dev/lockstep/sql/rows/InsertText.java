package dev.lockstep.sql.rows;

import dev.lockstep.sql.function.NextValueFunction;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import dev.lockstep.sql.text.StatementShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A parsed INSERT or REPLACE, which must be known to compile. It consists of a head that names the
 * table and columns, a source (VALUES or a query), and a tail (ON CONFLICT and RETURNING). Names
 * are in lower case.
 */
final class InsertText {
  /** The most parameters that a statement in the log may have. */
  private static final int PARAMETERS_MAX = 32_766;

  private static final Set<String> ROWID_NAMES = Set.of("rowid", "oid", "_rowid_");

  /**
   * One of the comma-separated expressions in a row of the INSERT's VALUES clause.
   *
   * @param token the index of its first token
   * @param end the index after its last token
   * @param sequence the sequence name if the value is a {@code nextval()} call, otherwise null
   */
  record Value(int token, int end, boolean isNull, boolean isNumber, String sequence) {}

  /** An INSERT statement, split at the position where a key will be added. */
  record Gap(String before, String behind) {
    /** Fills the gap with a new parameter. Returns null if that would disturb the other ones. */
    Parameterized withParameter(int parameterCount) {
      // The parameters behind the gap either all move up by one, or all have fixed numbers.
      List<String> later =
          SqlTokens.of(behind).stream()
              .filter(token -> token.type() == SqlToken.Type.VARIABLE)
              .map(token -> behind.substring(token.start(), token.end()))
              .toList();
      if (parameterCount >= PARAMETERS_MAX) {
        return null;
      }
      if (later.stream().allMatch("?"::equals)) {
        return new Parameterized(before + "?" + behind, parameterCount - later.size());
      }
      return later.stream().allMatch(name -> name.matches("\\?\\d+"))
          ? new Parameterized(before + "?" + (parameterCount + 1) + behind, parameterCount)
          : null;
    }
  }

  /** An INSERT statement, and the 0-based index of the parameter for its key. */
  record Parameterized(String sql, int parameter) {}

  private final String sql;
  private final List<SqlToken> tokens;
  private final int verb;

  String table;

  /** The INSERT's column list, or null if it has none. */
  List<String> columns;

  /** The rows of the VALUES clause; empty if the source is a query. */
  final List<List<Value>> rows = new ArrayList<>();

  /** Whether the statement has conflict handling: REPLACE, INSERT OR or ON CONFLICT. */
  boolean resolvesConflicts;

  /** The token indexes of the source's outermost SELECT and VALUES keywords. */
  final List<Integer> branches = new ArrayList<>();

  /** The most rows in any VALUES clause other than that of {@link #rows}. */
  int mostNestedRows;

  private int startOfSource;
  private int startOfTail;

  private InsertText(StatementShape shape) {
    sql = shape.sql();
    tokens = shape.tokens();
    verb = shape.verb();
  }

  /** Parses an INSERT or REPLACE. Returns null for other statements. */
  static InsertText of(String sql) {
    StatementShape shape = StatementShape.of(sql);
    InsertText text = new InsertText(shape);
    if (!text.is(text.verb, "insert") && !text.is(text.verb, "replace")) {
      return null;
    }
    text.parseHead();
    int[] closing = shape.endsOfParentheses();
    text.parseSource(closing);
    text.countNestedRows(shape, closing);
    return text;
  }

  /** Returns the statement if the value is a parameter that occurs nowhere else, otherwise null. */
  Parameterized boundAt(Value value) {
    int[] numbers = parameterNumbers();
    int number = value.end() == value.token() + 1 ? numbers[value.token()] : 0;
    return number > 0 && IntStream.of(numbers).filter(each -> each == number).count() == 1
        ? new Parameterized(sql, number - 1)
        : null;
  }

  int parameterCount() {
    return SqlTokens.parameterCount(sql);
  }

  /** Whether a conflict may update or delete a row. */
  boolean mayChangeStoredRows() {
    return resolvesConflicts
        && IntStream.range(0, tokens.size()).anyMatch(i -> is(i, "replace") || is(i, "update"));
  }

  /** Whether the RETURNING clause names the rowid of this table. */
  boolean returnsRowidOf(Table target) {
    return IntStream.range(startOfTail, tokens.size())
        .dropWhile(i -> !is(i, "returning"))
        .mapToObj(this::name)
        .anyMatch(name -> ROWID_NAMES.contains(name) && !target.columns.contains(name));
  }

  /** Whether the source is a query, or the statement has a subquery. */
  boolean hasQuery() {
    return rows.isEmpty()
        || IntStream.range(0, tokens.size())
            .anyMatch(i -> is(i, "select") || (is(i, "in") && !is(i + 1, "(")));
  }

  private void parseHead() {
    resolvesConflicts = is(verb, "replace") || is(verb + 1, "or");
    int i = verb + (is(verb + 1, "or") ? 4 : 2);
    i += is(i + 1, ".") ? 2 : 0;
    table = name(i++);
    i += is(i, "as") ? 2 : 0;
    if (is(i, "(")) {
      columns = new ArrayList<>();
      for (; !is(i, ")"); i += 2) {
        columns.add(name(i + 1));
      }
      i++;
    }
    startOfSource = i;
  }

  private void parseSource(int[] closing) {
    int i = startOfSource;
    for (; i < tokens.size() && !startsTail(i); i = after(i, closing)) {
      if (is(i, "select") || is(i, "values")) {
        branches.add(i);
      }
    }
    startOfTail = i;
    resolvesConflicts |= is(i, "on");
    if (is(startOfSource, "default")) {
      columns = List.of();
      rows.add(List.of());
    } else if (branches.size() == 1 && is(branches.get(0), "values")) {
      for (int row = branches.get(0) + 1; row < startOfTail; row = closing[row] + 2) {
        rows.add(parseRow(row, closing));
      }
    }
  }

  private void countNestedRows(StatementShape shape, int[] closing) {
    for (int i = 0; i < tokens.size(); i++) {
      if (is(i, "values") && (rows.isEmpty() || i != branches.get(0))) {
        mostNestedRows = Math.max(mostNestedRows, shape.rowsOfValues(i, closing));
      }
    }
  }

  private boolean startsTail(int i) {
    return is(i, "returning")
        || is(i, ";")
        || (is(i, "on") && is(i + 1, "conflict") && (is(i + 2, "(") || is(i + 2, "do")));
  }

  private List<Value> parseRow(int parenthesis, int[] closing) {
    List<Value> row = new ArrayList<>();
    int first = parenthesis + 1;
    for (int i = first; i <= closing[parenthesis]; i = after(i, closing)) {
      if (i == closing[parenthesis] || is(i, ",")) {
        boolean alone = i == first + 1;
        row.add(
            new Value(
                first,
                i,
                alone && is(first, "null"),
                alone && tokens.get(first).type() == SqlToken.Type.NUMBER,
                NextValueFunction.calledAt(sql, tokens, first, i)));
        first = i + 1;
      }
    }
    return row;
  }

  /** Returns the index of the next token at the same depth of parentheses. */
  private int after(int token, int[] closing) {
    return (is(token, "(") ? closing[token] : token) + 1;
  }

  /** Returns the WITH clause that precedes the INSERT, or an empty string. */
  String with() {
    return text(0, verb);
  }

  String head() {
    return text(0, startOfSource);
  }

  /** Returns the head with one more column at the end of its column list. */
  String headWith(String column) {
    return (columns.isEmpty() ? head() + "(" : text(0, startOfSource - 1) + ", ")
        + Table.quoted(column)
        + ") ";
  }

  String tail() {
    return text(startOfTail, tokens.size());
  }

  /**
   * Returns the source as a query whose columns have no affinity, so that storing its rows in a
   * temporary table converts no value. Returns null for a compound query that begins with VALUES.
   */
  String sourceWithoutAffinity(int width) {
    int first = branches.get(0);
    String with = text(startOfSource, first);
    if (!rows.isEmpty()) {
      return rows.stream()
          .map(row -> row.stream().map(this::withoutAffinity).collect(Collectors.joining(",")))
          .collect(Collectors.joining("),(", with + "VALUES (", ")"));
    }
    if (is(first, "values")) {
      return null;
    }
    // A compound query takes its affinities from its first branch, and BLOB converts nothing. A
    // simple query becomes a subquery, because its ORDER BY may be invalid in a compound one.
    String query = text(first, startOfTail);
    return with
        + "SELECT CAST(0 AS BLOB)"
        + ", CAST(0 AS BLOB)".repeat(width - 1)
        + " WHERE 0 UNION ALL "
        + (branches.size() == 1 ? "SELECT * FROM (" + query + ")" : query);
  }

  private String withoutAffinity(Value value) {
    return value.end() == value.token() + 1 ? text(value) : "+(" + text(value) + ")";
  }

  /** Adds a column to a single-row INSERT and splits the SQL where the column's value belongs. */
  Gap gapFor(String column) {
    String values = columns.isEmpty() ? "VALUES (" : text(startOfSource, startOfTail - 1) + ", ";
    return new Gap(headWith(column) + values, ") " + tail());
  }

  /** Removes a value from the SQL, and splits the SQL where the value was. */
  Gap gapAt(Value value) {
    return new Gap(text(0, value.token()), text(value.end(), tokens.size()));
  }

  String text(Value value) {
    return text(value.token(), value.end());
  }

  /** Returns the SQL from one token up to another, without a comment that ends the statement. */
  private String text(int from, int to) {
    return sql.substring(offset(from), offset(to));
  }

  private int offset(int token) {
    return token < tokens.size() ? tokens.get(token).start() : tokens.get(token - 1).end();
  }

  /** Returns the 1-based parameter number of each token, or 0 for a token that is no parameter. */
  int[] parameterNumbers() {
    return SqlTokens.parameterNumbers(sql, tokens);
  }

  private boolean is(int token, String word) {
    return token < tokens.size()
        && SqlNames.same(word, sql.substring(tokens.get(token).start(), tokens.get(token).end()));
  }

  private String name(int token) {
    return SqlNames.lower(tokens.get(token).unquoted(sql));
  }
}
