package dev.lockstep.sql.rows;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The equalities that hold for every row which passes some conditions, as their text tells. */
final class Condition {
  /** A longer list behind IN claims its table, which is less than everything. */
  private static final int LISTED_MAX = 256;

  /** Without quotes these are no columns, even where a table has such a one. */
  private static final Set<String> VALUE_WORDS =
      Set.of("null", "current_date", "current_time", "current_timestamp");

  /**
   * @param qualifier the name or alias of its table; null if the text has none
   */
  record Column(String qualifier, String name) {}

  /** The column is equal to one of the values. */
  private record Given(Column column, List<Operand> values) {}

  private record Pair(Column column, Column other) {}

  private final List<Given> given = new ArrayList<>();
  private final List<Pair> pairs = new ArrayList<>();

  /** Adds the condition in these tokens. */
  void add(StatementText text, int from, int to) {
    for (int i = from; i < to; i = text.after(i)) {
      // Behind these an AND need not hold for all rows.
      if (text.is(i, "or") || text.is(i, "case")) {
        return;
      }
    }
    int begin = from;
    while (begin < to) {
      int end = endOfConjunct(text, begin, to);
      if (text.is(begin, "(") && text.after(begin) == end) {
        add(text, begin + 1, end - 1);
      } else {
        addComparison(text, begin, end);
      }
      begin = end + 1;
    }
  }

  /** At the first AND that belongs to no BETWEEN. */
  private static int endOfConjunct(StatementText text, int from, int to) {
    int betweens = 0;
    for (int i = from; i < to; i = text.after(i)) {
      betweens += text.is(i, "between") ? 1 : text.is(i, "and") ? -1 : 0;
      if (betweens < 0) {
        return i;
      }
    }
    return to;
  }

  private void addComparison(StatementText text, int from, int to) {
    int operator = text.find(from, Set.of("=", "in"));
    if (operator >= to) {
      return;
    }
    Column left = column(text, from, operator);
    if (text.is(operator, "in")) {
      addList(text, left, operator + 1, to);
      return;
    }
    int behind = operator + (text.is(operator + 1, "=") ? 2 : 1);
    Column right = column(text, behind, to);
    Operand value = left != null ? text.operand(behind, to) : text.operand(from, operator);
    if (left != null && right != null) {
      addPair(left, right);
    } else if (value != null && (left != null || right != null)) {
      given.add(new Given(left != null ? left : right, List.of(value)));
    }
  }

  /** The two columns are equal. */
  void addPair(Column one, Column other) {
    pairs.add(new Pair(one, other));
    pairs.add(new Pair(other, one));
  }

  /** Null unless these tokens are a name, perhaps with qualifiers. */
  private static Column column(StatementText text, int from, int to) {
    int last = from;
    while (text.is(last + 1, ".")) {
      last += 2;
    }
    return last + 1 == to && text.isName(last) && !VALUE_WORDS.contains(text.word(last))
        ? new Column(last > from ? text.name(last - 2) : null, text.name(last))
        : null;
  }

  private void addList(StatementText text, Column column, int parenthesis, int to) {
    if (column == null || text.after(parenthesis) != to) {
      return;
    }
    List<Operand> values = new ArrayList<>();
    int i = parenthesis + 1;
    while (i < to) {
      int end = text.find(i, Set.of(",", ")"));
      values.add(text.operand(i, end));
      i = end + 1;
    }
    if (!values.contains(null) && values.size() <= LISTED_MAX) {
      given.add(new Given(column, values));
    }
  }

  /**
   * The values of a key's columns: once, or once for each value of one list; else never.
   *
   * @param own whether a column is of the key's table
   */
  List<List<Operand>> valuesOf(Key key, Predicate<Column> own) {
    Map<String, Operand> known = singleValues(own);
    if (key.operandsIn(known) != null) {
      return List.of(key.operandsIn(known));
    }
    for (Given list : given) {
      Map<String, Operand> more = new HashMap<>(known);
      List<List<Operand>> rows = new ArrayList<>();
      for (Operand value : list.values()) {
        more.put(list.column().name(), value);
        rows.add(key.operandsIn(more));
      }
      if (own.test(list.column()) && !rows.contains(null)) {
        return rows;
      }
    }
    return List.of();
  }

  /**
   * The values of a key's columns, which may be columns of another table; null unless all are
   * known.
   *
   * @param joins whether the first column is of the key's table, and the second of the other
   */
  List<Operand> joinedValuesOf(Key key, Predicate<Column> own, BiPredicate<Column, Column> joins) {
    Map<String, Operand> known = singleValues(own);
    for (Pair pair : pairs) {
      if (joins.test(pair.column(), pair.other())) {
        known.putIfAbsent(pair.column().name(), Operand.ofColumn(pair.other().name()));
      }
    }
    return key.operandsIn(known);
  }

  private Map<String, Operand> singleValues(Predicate<Column> own) {
    Map<String, Operand> known = new HashMap<>();
    for (Given each : given) {
      if (each.values().size() == 1 && own.test(each.column())) {
        known.put(each.column().name(), each.values().get(0));
      }
    }
    return known;
  }
}
