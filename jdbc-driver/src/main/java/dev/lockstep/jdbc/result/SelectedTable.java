package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.jdbc.metadata.TableName;
import dev.lockstep.jdbc.text.SqlText;
import dev.lockstep.protocol.Column;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The single table that a query selects from, found by parsing its SQL. Parsing is needed because
 * SQLite does not report the original name of an aliased column.
 *
 * @param schema the schema in front of the name, or null
 * @param name the table's name, or null
 * @param aliases the case-folded labels of result columns that are not plain column references
 * @param refusal why the result's rows do not map to table rows; null if they do
 */
record SelectedTable(String schema, String name, Set<String> aliases, String refusal) {
  private static final Set<String> JOINS =
      Set.of(",", "JOIN", "NATURAL", "LEFT", "RIGHT", "FULL", "INNER", "CROSS");
  private static final Set<String> AGGREGATES =
      Set.of(
          "avg",
          "count",
          "group_concat",
          "json_group_array",
          "json_group_object",
          "jsonb_group_array",
          "jsonb_group_object",
          "max",
          "median",
          "min",
          "percentile",
          "string_agg",
          "sum",
          "total");
  private static final Set<String> COMPOUNDS = Set.of("UNION", "INTERSECT", "EXCEPT");

  static SelectedTable of(String sql) {
    List<DriverSqlToken> tokens = DriverSqlToken.of(sql);
    if (tokens.isEmpty() || !tokens.get(0).is("SELECT")) {
      return refused("it does not come from a SELECT");
    }
    if (tokens.size() > 1 && tokens.get(1).is("DISTINCT")) {
      return refused("its query is DISTINCT");
    }
    int from = indexOf(tokens, 1, "FROM");
    if (from < 0) {
      return refused("its query selects from no table");
    }
    List<DriverSqlToken> list = tokens.subList(tokens.get(1).is("ALL") ? 2 : 1, from);
    if (aggregates(list)) {
      return refused("its query has an aggregate function");
    }
    int name = from + 1;
    String schema = null;
    if (isName(tokens, name) && name + 1 < tokens.size() && tokens.get(name + 1).is(".")) {
      schema = tokens.get(name).text();
      name += 2;
    }
    if (!isName(tokens, name) || name + 1 < tokens.size() && tokens.get(name + 1).is("(")) {
      return refused("its query does not select from a table");
    }
    String refusal = refusal(tokens, name + 1);
    return refusal == null
        ? new SelectedTable(schema, tokens.get(name).text(), aliases(list), null)
        : refused(refusal);
  }

  /** Returns the table's stored name. The result's columns show what the search path has found. */
  String stored(List<Column> columns) {
    if (schema != null) {
      boolean isPublic =
          Set.of(OwningConnection.SCHEMA, TableName.PUBLIC).contains(SqlText.folded(schema));
      return isPublic ? name : new TableName(schema, name).stored();
    }
    return columns.stream()
        .filter(column -> !aliases.contains(SqlText.folded(column.label())))
        .map(Column::table)
        .filter(table -> TableName.ofStored(table).name().equalsIgnoreCase(name))
        .findFirst()
        .orElse(name);
  }

  /**
   * Returns whether the select list calls an aggregate function. The check goes by name, so the
   * scalar {@code max(a, b)} and {@code min(a, b)} also count.
   */
  private static boolean aggregates(List<DriverSqlToken> list) {
    for (int i = 0; i + 1 < list.size(); i++) {
      boolean call =
          list.get(i + 1).is("(")
              && AGGREGATES.contains(list.get(i).text().toLowerCase(Locale.ROOT));
      if (call && !isWindow(list, i + 1)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a call is a window function call: its argument list, which starts at {@code
   * open}, is followed by an optional FILTER clause and OVER.
   */
  private static boolean isWindow(List<DriverSqlToken> list, int open) {
    int depth = 0;
    for (int i = open; i < list.size(); i++) {
      depth += list.get(i).is("(") ? 1 : list.get(i).is(")") ? -1 : 0;
      if (depth == 0 && i + 1 < list.size() && list.get(i).is(")")) {
        DriverSqlToken next = list.get(i + 1);
        return next.is("OVER") || next.is("FILTER") && isWindow(list, i + 2);
      }
    }
    return false;
  }

  private static SelectedTable refused(String why) {
    return new SelectedTable(null, null, Set.of(), why);
  }

  private static boolean isName(List<DriverSqlToken> tokens, int index) {
    return index < tokens.size() && tokens.get(index).isName();
  }

  /**
   * Checks the part of a SELECT after the table name for clauses that make the result set
   * read-only, such as a join or GROUP BY. Returns the reason for the error message, or null if
   * there is no such clause.
   */
  private static String refusal(List<DriverSqlToken> tokens, int start) {
    int depth = 0;
    boolean tables = true;
    for (int i = start; i < tokens.size(); i++) {
      DriverSqlToken token = tokens.get(i);
      depth += token.is("(") ? 1 : token.is(")") ? -1 : 0;
      if (depth > 0 || token.is(")")) {
        continue;
      }
      if (token.is("WHERE") || token.is("ORDER") || token.is("LIMIT") || token.is("WINDOW")) {
        tables = false;
      }
      if (tables && JOINS.stream().anyMatch(token::is)) {
        return "its query joins tables";
      }
      if (COMPOUNDS.stream().anyMatch(token::is)) {
        return "its query is a UNION, INTERSECT or EXCEPT";
      }
      if (token.is("GROUP") || token.is("HAVING")) {
        return "its query has GROUP BY or HAVING";
      }
      if (token.is(";") && i + 1 < tokens.size()) {
        return "its text has several statements";
      }
    }
    return null;
  }

  /** Returns the labels of all select items that are not plain column references. */
  private static Set<String> aliases(List<DriverSqlToken> list) {
    Set<String> aliases = new HashSet<>();
    int depth = 0;
    int start = 0;
    for (int i = 0; i <= list.size(); i++) {
      boolean end = i == list.size() || depth == 0 && list.get(i).is(",");
      if (end) {
        List<DriverSqlToken> item = list.subList(start, i);
        if (!item.isEmpty() && !isColumn(item)) {
          aliases.add(SqlText.folded(item.get(item.size() - 1).text()));
        }
        start = i + 1;
      } else {
        depth += list.get(i).is("(") ? 1 : list.get(i).is(")") ? -1 : 0;
      }
    }
    return aliases;
  }

  /**
   * Returns whether an item of the select list is a plain column reference: {@code a}, {@code t.a},
   * {@code *} or {@code t.*}.
   */
  private static boolean isColumn(List<DriverSqlToken> item) {
    for (int i = 0; i < item.size(); i++) {
      DriverSqlToken token = item.get(i);
      boolean last = i == item.size() - 1;
      boolean fits = i % 2 == 1 ? token.is(".") : token.isName() || last && token.is("*");
      if (!fits) {
        return false;
      }
    }
    return item.size() % 2 == 1;
  }

  private static int indexOf(List<DriverSqlToken> tokens, int start, String word) {
    int depth = 0;
    for (int i = start; i < tokens.size(); i++) {
      depth += tokens.get(i).is("(") ? 1 : tokens.get(i).is(")") ? -1 : 0;
      if (depth == 0 && tokens.get(i).is(word)) {
        return i;
      }
    }
    return -1;
  }
}
