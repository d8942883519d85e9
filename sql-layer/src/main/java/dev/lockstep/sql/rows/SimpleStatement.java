package dev.lockstep.sql.rows;

import dev.lockstep.sql.NextValueFunction;
import dev.lockstep.sql.SqlNames;
import dev.lockstep.sql.SqlToken;
import dev.lockstep.sql.SqlTokens;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A statement about one table, without subqueries, as its text tells: the values that it compares
 * columns with, and those that it stores. SQLite has compiled it before. Names are in lower case.
 */
final class SimpleStatement {
  private static final Set<String> NOT_SIMPLE =
      Set.of("select", "join", "union", "intersect", "except", "rowid", "oid", "_rowid_");

  /** Not WINDOW, which may be a column. */
  private static final Set<String> AFTER_WHERE =
      Set.of("", "group", "order", "limit", "returning", "having");

  /** A longer list behind IN claims its table, which is less than everything. */
  private static final int LISTED_MAX = Footprint.CLAIMS_MAX / 2;

  private final String sql;
  private final List<SqlToken> tokens;

  /** For each token, how many parameters come before it. */
  private final int[] parametersBefore;

  /** For each token, the one after it and all that it encloses. */
  private final int[] after;

  Use use;
  String table;

  /** The columns that WHERE says are equal to something. */
  final Map<String, Operand> compared = new HashMap<>();

  /** The columns that it says are IN a list of parameters and literals. */
  final Map<String, List<Operand>> listed = new LinkedHashMap<>();

  /** The columns behind SET; null where the value is computed, or there are several. */
  final Map<String, Operand> assigned = new HashMap<>();

  /** The columns that an INSERT names; null if it names none. */
  List<String> columns;

  /** The rows behind VALUES; null where a value is computed. */
  final List<List<Operand>> rows = new ArrayList<>();

  /**
   * The tokens from the table's name to behind its alias, and from WHERE to behind the condition.
   */
  int beginOfTable;

  int endOfTable;
  int beginOfWhere;
  int endOfWhere;

  /** The tokens of ORDER BY and LIMIT; perhaps none. */
  int beginOfLimit;

  int endOfLimit;

  /** Whether it says what happens to a row that is in the way. */
  boolean resolvesConflicts;

  /** The tokens that end an INSERT's columns, and its last row. */
  int endOfColumns;

  int endOfRows;

  /** Whether it says DEFAULT VALUES, whose second word ends its one row. */
  private boolean allDefaults;

  private SimpleStatement(String sql) {
    this.sql = sql;
    this.tokens = SqlTokens.of(sql);
    this.parametersBefore = new int[tokens.size() + 1];
    this.after = new int[tokens.size()];
  }

  /** Null if the statement is not that simple. */
  static SimpleStatement of(String sql) {
    SimpleStatement statement = new SimpleStatement(sql);
    return statement.scan() && statement.parse() ? statement : null;
  }

  private boolean scan() {
    Deque<Integer> open = new ArrayDeque<>();
    for (int i = 0; i < tokens.size(); i++) {
      boolean parameter = tokens.get(i).type() == SqlToken.Type.VARIABLE;
      boolean inTable = is(i, "in") && !is(i + 1, "(");
      if ((i > 0 && NOT_SIMPLE.contains(name(i))) || (parameter && !is(i, "?")) || inTable) {
        return false;
      }
      parametersBefore[i + 1] = parametersBefore[i] + (parameter ? 1 : 0);
      after[i] = i + 1;
      if (is(i, "(")) {
        open.push(i);
      } else if (is(i, ")")) {
        after[open.pop()] = i + 1;
      }
    }
    return true;
  }

  private boolean parse() {
    resolvesConflicts = is(0, "replace") || is(1, "or");
    return switch (word(0)) {
      case "select" -> byCondition(Use.READ, find(0, Set.of("from")) + 1);
      case "delete" -> byCondition(Use.DELETE, 2);
      case "update" -> !resolvesConflicts && byCondition(Use.UPDATE, 1);
      case "insert", "replace" -> insert(find(0, Set.of("into")) + 1);
      default -> false;
    };
  }

  /** Reads the table's name and its alias; returns the token behind them. */
  private int table(int first) {
    int i = is(first + 1, ".") ? first + 2 : first;
    table = name(i++);
    if (is(i, "as")) {
      return i + 2;
    }
    return use == Use.READ && is(i + 1, "where") ? i + 1 : i;
  }

  private boolean byCondition(Use what, int name) {
    use = what;
    int i = table(name);
    beginOfTable = name;
    endOfTable = i;
    if (use == Use.UPDATE) {
      i = is(i, "set") ? assignments(i) : -1;
    }
    if (!is(i, "where")) {
      return false;
    }
    beginOfWhere = i;
    endOfWhere = find(i, AFTER_WHERE);
    beginOfLimit = find(i, Set.of("order", "limit", ";"));
    endOfLimit = find(beginOfLimit, Set.of(";"));
    conjunction(i + 1, endOfWhere);
    return true;
  }

  /** Returns the token behind them; -1 if several columns are assigned at once. */
  private int assignments(int set) {
    int i = set;
    do {
      if (!is(i + 2, "=")) {
        return -1;
      }
      int end = find(i + 1, Set.of(",", "from", "where", "returning", "on"));
      assigned.put(name(i + 1), assigned.containsKey(name(i + 1)) ? null : operand(i + 3, end));
      i = end;
    } while (is(i, ","));
    return i;
  }

  private void conjunction(int from, int to) {
    for (int i = from; i < to; i = after[i]) {
      // Behind these an AND need not hold for all rows.
      if (is(i, "or") || is(i, "between") || is(i, "case")) {
        return;
      }
    }
    int begin = from;
    while (begin < to) {
      int end = Math.min(to, find(begin, Set.of("and", ")")));
      if (is(begin, "(") && after[begin] == end) {
        conjunction(begin + 1, end - 1);
      } else {
        equality(begin, end);
      }
      begin = end + 1;
    }
  }

  private void equality(int from, int to) {
    int column = from;
    while (is(column + 1, ".")) {
      column += 2;
    }
    Operand value = is(column + 1, "=") ? operand(column + 2, to) : null;
    if (value != null && tokens.get(column).isName()) {
      compared.put(name(column), value);
    }
    if (is(column + 1, "in") && after[column + 2] == to && tokens.get(column).isName()) {
      list(name(column), column + 3, to);
    }
  }

  private void list(String column, int from, int to) {
    List<Operand> values = new ArrayList<>();
    int i = from;
    while (i < to) {
      int end = find(i, Set.of(",", ")"));
      values.add(operand(i, end));
      i = end + 1;
    }
    if (!values.contains(null) && values.size() <= LISTED_MAX) {
      listed.put(column, values);
    }
  }

  private boolean insert(int name) {
    use = Use.INSERT;
    int i = table(name);
    if (is(i, "(")) {
      columns = new ArrayList<>();
      endOfColumns = after[i] - 1;
      for (i++; i < endOfColumns; i += 2) {
        columns.add(name(i));
      }
    }
    if (is(i, "default")) {
      allDefaults = true;
      columns = List.of();
      rows.add(List.of());
      endOfRows = i + 1;
      return true;
    }
    if (!is(i, "values")) {
      return false;
    }
    do {
      i = row(i + 1);
    } while (is(i, ","));
    endOfRows = i - 1;
    resolvesConflicts |= is(i, "on");
    for (i = find(i, Set.of("set")); is(i, "set"); i = find(i, Set.of("set"))) {
      i = assignments(i);
      if (i < 0 || is(i, "from")) {
        return false;
      }
    }
    return true;
  }

  private int row(int parenthesis) {
    List<Operand> row = new ArrayList<>();
    int i = parenthesis + 1;
    while (i < after[parenthesis]) {
      int end = find(i, Set.of(",", ")"));
      Operand next = Operand.nextOf(NextValueFunction.calledAt(sql, tokens, i, end));
      row.add(next != null ? next : operand(i, end));
      i = end + 1;
    }
    rows.add(row);
    return i;
  }

  /** Null unless these tokens are one parameter or literal. */
  private Operand operand(int from, int to) {
    if (to != from + 1) {
      return null;
    }
    String text = tokens.get(from).unquoted(sql);
    return switch (tokens.get(from).type()) {
      case VARIABLE -> new Operand(parametersBefore[from], null, from);
      case NUMBER -> text.chars().allMatch(Character::isDigit) ? new Operand(-1, text, from) : null;
      case STRING -> sql.charAt(start(from)) == '\'' ? new Operand(-1, text, from) : null;
      case WORD, QUOTED, SYMBOL -> is(from, "null") ? new Operand(-1, null, from) : null;
    };
  }

  /** The first of these words outside of parentheses, or the end. */
  private int find(int from, Set<String> words) {
    int i = from;
    while (i < tokens.size() && !words.contains(word(i))) {
      i = after[i];
    }
    return i;
  }

  private boolean is(int token, String word) {
    return word(token).equals(word);
  }

  /** A token with its quotes; empty where there is none. */
  private String word(int token) {
    return token < 0 || token >= tokens.size()
        ? ""
        : SqlNames.lower(sql.substring(start(token), tokens.get(token).end()));
  }

  private String name(int token) {
    return token < tokens.size() ? SqlNames.lower(tokens.get(token).unquoted(sql)) : "";
  }

  /** The text of an INSERT of one row with one more column, up to the place of its value. */
  String upToValueOf(String column) {
    if (allDefaults) {
      return sql.substring(0, start(endOfRows - 1))
          + "("
          + KeyedInsert.quoted(column)
          + ") VALUES (";
    }
    int columnsEnd = start(endOfColumns);
    return sql.substring(0, columnsEnd)
        + ", "
        + KeyedInsert.quoted(column)
        + sql.substring(columnsEnd, start(endOfRows))
        + ", ";
  }

  /** The rest of that text. */
  String afterValues() {
    return allDefaults
        ? ")" + sql.substring(tokens.get(endOfRows).end())
        : sql.substring(start(endOfRows));
  }

  /** The text of some tokens, at least one. */
  String text(int from, int to) {
    return sql.substring(start(from), tokens.get(to - 1).end());
  }

  /** Where a token begins in the text. */
  int start(int token) {
    return tokens.get(token).start();
  }

  int parametersBefore(int token) {
    return parametersBefore[token];
  }
}
