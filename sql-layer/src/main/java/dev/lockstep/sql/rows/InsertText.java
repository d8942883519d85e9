package dev.lockstep.sql.rows;

import dev.lockstep.sql.function.NextValueFunction;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A parsed INSERT … VALUES statement, which must be known to compile. Names are in lower case. */
final class InsertText {
  private static final Set<String> NOT_SIMPLE =
      Set.of("select", "union", "intersect", "except", "rowid", "oid", "_rowid_");

  /**
   * One of the comma-separated expressions in a row of the INSERT's VALUES clause.
   *
   * @param token the index of its first token
   * @param sequence the sequence name if the value is a {@code nextval()} call, otherwise null
   */
  record Value(int token, boolean isNull, boolean isParameter, String sequence) {}

  /**
   * An INSERT statement, split at the position where a new parameter will be added.
   *
   * @param before the SQL before the new parameter
   * @param behind the SQL after the new parameter
   * @param parameter the new parameter's 0-based index
   */
  record Gap(String before, String behind, int parameter) {}

  private final String sql;
  private final List<SqlToken> tokens;

  String table;

  /** The INSERT's column list, or null if it has none. */
  List<String> columns;

  final List<List<Value>> rows = new ArrayList<>();

  /** Whether the statement has conflict handling: REPLACE, INSERT OR or ON CONFLICT. */
  boolean resolvesConflicts;

  /**
   * The index in {@code tokens} at which the INSERT's column list ends. The next field does the
   * same for the VALUES clause.
   */
  private int endOfColumns;

  private int endOfRows;

  private InsertText(String sql) {
    this.sql = sql;
    this.tokens = SqlTokens.of(sql);
  }

  /**
   * Parses an INSERT … VALUES. Returns null for other statements, and for those with a subquery,
   * numbered or named parameters, or a reference to the rowid.
   */
  static InsertText of(String sql) {
    InsertText text = new InsertText(sql);
    return text.isSimple() && text.parse() ? text : null;
  }

  private boolean isSimple() {
    for (int i = 0; i < tokens.size(); i++) {
      boolean numbered = tokens.get(i).type() == SqlToken.Type.VARIABLE && !is(i, "?");
      if (NOT_SIMPLE.contains(name(i)) || numbered || (is(i, "in") && !is(i + 1, "("))) {
        return false;
      }
    }
    return is(0, "insert") || is(0, "replace");
  }

  private boolean parse() {
    resolvesConflicts = is(0, "replace") || is(1, "or");
    int i = is(1, "or") ? 4 : 2;
    i += is(i + 1, ".") ? 2 : 0;
    table = name(i++);
    i += is(i, "as") ? 2 : 0;
    if (is(i, "(")) {
      columns = new ArrayList<>();
      for (; !is(i, ")"); i += 2) {
        columns.add(name(i + 1));
      }
      endOfColumns = i++;
    }
    if (is(i, "default")) {
      columns = List.of();
      rows.add(List.of());
      endOfRows = i + 1;
      return true;
    } else if (!is(i, "values")) {
      return false;
    }
    do {
      endOfRows = parseRow(i + 1);
      i = endOfRows + 1;
    } while (is(i, ","));
    resolvesConflicts |= is(i, "on");
    return true;
  }

  /** Parses one VALUES row and returns the index of its closing parenthesis. */
  private int parseRow(int parenthesis) {
    List<Value> row = new ArrayList<>();
    int first = parenthesis + 1;
    int i = parenthesis;
    int depth = 1;
    while (depth > 0) {
      i++;
      depth += is(i, "(") ? 1 : is(i, ")") ? -1 : 0;
      if (depth == 0 || (depth == 1 && is(i, ","))) {
        boolean isNull = i == first + 1 && is(first, "null");
        boolean isParameter = i == first + 1 && is(first, "?");
        row.add(
            new Value(
                first, isNull, isParameter, NextValueFunction.calledAt(sql, tokens, first, i)));
        first = i + 1;
      }
    }
    rows.add(row);
    return i;
  }

  /** Adds a column to a single-row INSERT and splits the SQL where the column's value belongs. */
  Gap gapFor(String column) {
    SqlToken end = tokens.get(endOfRows);
    if (columns.isEmpty()) {
      String head = sql.substring(0, tokens.get(endOfRows - 1).start());
      return new Gap(
          head + "(" + Table.quoted(column) + ") VALUES (", ")" + sql.substring(end.end()), 0);
    }
    int columnsEnd = tokens.get(endOfColumns).start();
    return new Gap(
        sql.substring(0, columnsEnd)
            + ", "
            + Table.quoted(column)
            + sql.substring(columnsEnd, end.start())
            + ", ",
        sql.substring(end.start()),
        parametersBefore(endOfRows));
  }

  /** Splits the SQL around a single-token value, so that a parameter can replace the value. */
  Gap gapAt(Value value) {
    return new Gap(
        sql.substring(0, tokens.get(value.token()).start()),
        sql.substring(tokens.get(value.token() + 1).start()),
        parametersBefore(value.token()));
  }

  private int parametersBefore(int token) {
    return (int)
        tokens.stream().limit(token).filter(each -> each.type() == SqlToken.Type.VARIABLE).count();
  }

  private boolean is(int token, String word) {
    return token < tokens.size()
        && SqlNames.same(word, sql.substring(tokens.get(token).start(), tokens.get(token).end()));
  }

  private String name(int token) {
    return SqlNames.lower(tokens.get(token).unquoted(sql));
  }
}
