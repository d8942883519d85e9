package dev.lockstep.sql.rows;

import dev.lockstep.sql.function.NextValueFunction;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The parts of an INSERT … VALUES that SQLite has compiled before. Names are in lower case. */
final class InsertText {
  private static final Set<String> NOT_SIMPLE =
      Set.of("select", "union", "intersect", "except", "rowid", "oid", "_rowid_");

  /**
   * One value of a row.
   *
   * @param token the number of its first token
   * @param sequence whose next number it is; else null
   */
  record Value(int token, boolean isNull, String sequence) {}

  /** The text before and behind a new parameter, and the number of that parameter from 0. */
  record Gap(String before, String behind, int parameter) {}

  private final String sql;
  private final List<SqlToken> tokens;

  String table;

  /** The columns that it names; null if it names none. */
  List<String> columns;

  final List<List<Value>> rows = new ArrayList<>();

  /** Whether it says what happens to a row that is in the way. */
  boolean resolvesConflicts;

  /** The tokens that end its columns and its last row; the latter may end DEFAULT VALUES. */
  private int endOfColumns;

  private int endOfRows;

  private InsertText(String sql) {
    this.sql = sql;
    this.tokens = SqlTokens.of(sql);
  }

  /**
   * Null for other statements, and if it has a subquery, numbers its parameters, or names a rowid.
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

  /** Returns the token that closes the parenthesis. */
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
        row.add(new Value(first, isNull, NextValueFunction.calledAt(sql, tokens, first, i)));
        first = i + 1;
      }
    }
    rows.add(row);
    return i;
  }

  /** The place for the value of one more column, in an INSERT of one row. */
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

  /** The place of a value that is one token. */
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
