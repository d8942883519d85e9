package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.function.SkipsFunction;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Connector;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.StatementShape;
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
   * @param parameter the 1-based number if the value is a parameter, otherwise 0
   * @param sequence the sequence name if the value is a {@code nextval()} call, otherwise null
   */
  record Value(
      int token, int end, boolean isNull, boolean isNumber, int parameter, String sequence) {}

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

  final String table;

  /** The INSERT's column list, or null if it has none. */
  final List<String> columns;

  /** The rows of the VALUES clause; empty if the source is a query. */
  final List<List<Value>> rows = new ArrayList<>();

  /** Whether the statement has conflict handling: REPLACE, INSERT OR or ON CONFLICT. */
  final boolean resolvesConflicts;

  /** Whether the statement has ON CONFLICT DO UPDATE. */
  final boolean updatesOnConflict;

  /** The token indexes of the source's outermost SELECT and VALUES keywords. */
  final List<Integer> branches = new ArrayList<>();

  /** The most rows in any VALUES clause other than that of {@link #rows}. */
  int mostNestedRows;

  private final int startOfSource;
  private final int startOfTail;

  private InsertText(StatementShape shape, StatementTree.Insert insert) {
    sql = shape.sql();
    tokens = shape.tokens();
    verb = shape.verb();
    table = SqlNames.lower(insert.target().table());
    resolvesConflicts =
        insert.target().resolution() != null
            || !insert.upserts().isEmpty()
            || sql.contains(SkipsFunction.MARK);
    updatesOnConflict = insert.upserts().stream().anyMatch(each -> !each.assignments().isEmpty());
    startOfSource = insert.source().firstToken(tokens);
    startOfTail = insert.source().endToken(tokens);
    if (insert.rows() == null) {
      columns = List.of();
      rows.add(List.of());
      branches.add(startOfTail - 1);
    } else {
      columns =
          insert.columns().isEmpty()
              ? null
              : insert.columns().stream().map(SqlNames::lower).toList();
      readSource(insert.rows());
    }
    countNestedRows(shape);
  }

  /** Parses an INSERT or REPLACE. Returns null for other statements. */
  static InsertText of(String sql) {
    StatementShape shape = StatementShape.of(sql);
    return Set.of("INSERT", "REPLACE").contains(shape.word(shape.verb()))
            && SqlParser.tryParse(sql) instanceof StatementTree.Insert insert
        ? new InsertText(shape, insert)
        : null;
  }

  /** Returns the statement if the value is a parameter that occurs nowhere else, otherwise null. */
  Parameterized boundAt(Value value) {
    int[] numbers = SqlTokens.parameterNumbers(sql, tokens);
    int number = value.parameter();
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

  private void readSource(QueryTree query) {
    for (int i = 0; i < query.selects().size(); i++) {
      if (i == 0 || query.connectors().get(i - 1) != Connector.NEXT_ROW) {
        branches.add(query.selects().get(i).span().firstToken(tokens));
      }
    }
    if (branches.size() == 1 && query.selects().get(0).isValues()) {
      query.selects().forEach(row -> rows.add(row.outputs().stream().map(this::valueOf).toList()));
    }
  }

  private Value valueOf(Output output) {
    Expression value = output.expression();
    int first = value.span().firstToken(tokens);
    int end = value.span().endToken(tokens);
    return new Value(
        first,
        end,
        value.form() == Form.NULL,
        value.form() == Form.NUMBER && !value.name().startsWith("-"),
        value.form() == Form.PARAMETER ? Integer.parseInt(value.name()) : 0,
        NextValueFunction.calledAt(sql, tokens, first, end));
  }

  private void countNestedRows(StatementShape shape) {
    int[] closing = shape.endsOfParentheses();
    for (int i = 0; i < tokens.size(); i++) {
      if (is(i, "values") && (rows.isEmpty() || i != branches.get(0))) {
        mostNestedRows = Math.max(mostNestedRows, shape.rowsOfValues(i, closing));
      }
    }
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

  String source() {
    return text(startOfSource, startOfTail);
  }

  /** Returns the source up to its first row of VALUES. */
  String beforeRows() {
    return columns != null && columns.isEmpty()
        ? "VALUES "
        : text(startOfSource, branches.get(0)) + "VALUES ";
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

  private boolean is(int token, String word) {
    return token < tokens.size()
        && SqlNames.same(word, sql.substring(tokens.get(token).start(), tokens.get(token).end()));
  }

  private String name(int token) {
    return SqlNames.lower(tokens.get(token).unquoted(sql));
  }
}
