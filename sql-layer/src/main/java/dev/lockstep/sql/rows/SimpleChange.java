package dev.lockstep.sql.rows;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An INSERT, UPDATE or DELETE of one table, as its text tells: the values that it compares columns
 * with, and those that it stores. Names are in lower case.
 */
final class SimpleChange {
  final StatementText text;

  Use use;
  String table;

  final Condition where = new Condition();

  /** The columns behind SET; null where the value is computed, or there are several. */
  final Map<String, Operand> assigned = new HashMap<>();

  /** Those of them to which an upsert assigns the value of the new row. */
  final Set<String> copied = new HashSet<>();

  /** How often it says SET. */
  int setClauses;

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

  private SimpleChange(StatementText text) {
    this.text = text;
  }

  /** Null if the statement is not that simple. */
  static SimpleChange of(StatementText text) {
    SimpleChange change = new SimpleChange(text);
    return text != null && change.parse() ? change : null;
  }

  boolean replaces() {
    return text.is(0, "replace") || (text.is(1, "or") && text.is(2, "replace"));
  }

  boolean hasLimit() {
    return beginOfLimit < endOfLimit;
  }

  private boolean parse() {
    resolvesConflicts = text.is(0, "replace") || text.is(1, "or");
    return switch (text.word(0)) {
      case "delete" -> byCondition(Use.DELETE, 2);
      case "update" -> !resolvesConflicts && byCondition(Use.UPDATE, 1);
      case "insert", "replace" -> insert(text.find(0, Set.of("into")) + 1);
      default -> false;
    };
  }

  /** Reads the table's name and its alias; returns the token behind them. */
  private int table(int first) {
    int i = text.is(first + 1, ".") ? first + 2 : first;
    table = text.name(i++);
    return text.is(i, "as") ? i + 2 : i;
  }

  private boolean byCondition(Use what, int name) {
    use = what;
    int i = table(name);
    beginOfTable = name;
    endOfTable = i;
    if (use == Use.UPDATE) {
      i = text.is(i, "set") ? assignments(i) : -1;
    }
    if (!text.is(i, "where")) {
      return false;
    }
    beginOfWhere = i;
    endOfWhere = text.find(i, StatementText.AFTER_WHERE);
    beginOfLimit = text.find(i, Set.of("order", "limit", ";"));
    endOfLimit = text.find(beginOfLimit, Set.of(";"));
    where.add(text, i + 1, endOfWhere);
    return true;
  }

  /** Returns the token behind them; -1 if several columns are assigned at once. */
  private int assignments(int set) {
    int i = set;
    setClauses++;
    do {
      if (!text.is(i + 2, "=")) {
        return -1;
      }
      int end = text.find(i + 1, Set.of(",", "from", "where", "returning", "on"));
      String column = text.name(i + 1);
      assigned.put(column, assigned.containsKey(column) ? null : text.operand(i + 3, end));
      if (end == i + 6
          && text.is(i + 3, "excluded")
          && text.is(i + 4, ".")
          && text.name(i + 5).equals(column)) {
        copied.add(column);
      } else {
        copied.remove(column);
      }
      i = end;
    } while (text.is(i, ","));
    return i;
  }

  private boolean insert(int name) {
    use = Use.INSERT;
    int i = table(name);
    if (text.is(i, "(")) {
      columns = new ArrayList<>();
      endOfColumns = text.after(i) - 1;
      for (i++; i < endOfColumns; i += 2) {
        columns.add(text.name(i));
      }
    }
    if (text.is(i, "default")) {
      allDefaults = true;
      columns = List.of();
      rows.add(List.of());
      endOfRows = i + 1;
      return true;
    }
    if (!text.is(i, "values")) {
      return false;
    }
    do {
      i = row(i + 1);
    } while (text.is(i, ","));
    endOfRows = i - 1;
    resolvesConflicts |= text.is(i, "on");
    for (i = text.find(i, Set.of("set")); text.is(i, "set"); i = text.find(i, Set.of("set"))) {
      i = assignments(i);
      if (i < 0 || text.is(i, "from")) {
        return false;
      }
    }
    return true;
  }

  private int row(int parenthesis) {
    List<Operand> row = new ArrayList<>();
    int i = parenthesis + 1;
    while (i < text.after(parenthesis)) {
      int end = text.find(i, Set.of(",", ")"));
      row.add(text.valueToStore(i, end));
      i = end + 1;
    }
    rows.add(row);
    return i;
  }

  /** The text of an INSERT of one row with one more column, up to the place of its value. */
  String upToValueOf(String column) {
    String sql = text.sql();
    if (allDefaults) {
      return sql.substring(0, text.start(endOfRows - 1))
          + "("
          + KeyedInsert.quoted(column)
          + ") VALUES (";
    }
    int columnsEnd = text.start(endOfColumns);
    return sql.substring(0, columnsEnd)
        + ", "
        + KeyedInsert.quoted(column)
        + sql.substring(columnsEnd, text.start(endOfRows))
        + ", ";
  }

  /** The rest of that text. */
  String afterValues() {
    return allDefaults
        ? ")" + text.sql().substring(text.end(endOfRows))
        : text.sql().substring(text.start(endOfRows));
  }
}
