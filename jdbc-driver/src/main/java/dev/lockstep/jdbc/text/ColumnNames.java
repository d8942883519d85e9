package dev.lockstep.jdbc.text;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Finds the real names of aliased result columns by parsing the query. For an aliased column,
 * SQLite reports the table but not the original column name.
 */
public final class ColumnNames {
  /** The keywords that end a select list. WINDOW is omitted because it can be a column name. */
  private static final Set<String> ENDS =
      Set.of("FROM", "WHERE", "GROUP", "HAVING", "ORDER", "LIMIT", "UNION", "INTERSECT", "EXCEPT");

  private ColumnNames() {}

  /**
   * Returns each column's real name, or null for expressions and columns without an alias.
   *
   * @param statement the zero-based index of the statement in the text
   * @param count the number of result columns
   */
  public static String[] of(String sql, int statement, int count) {
    String[] names = new String[count];
    List<List<DriverSqlToken>> items = items(statement(DriverSqlToken.of(sql), statement));
    // A * expands to an unknown number of columns. Match the select items before the * to the first
    // result columns, and the items after it to the last.
    int star = 0;
    while (star < items.size() && !isStar(items.get(star))) {
      star++;
    }
    boolean plain = star == items.size();
    if (plain && star != count) {
      return names;
    }
    for (int i = 0; i < Math.min(star, count); i++) {
      names[i] = name(items.get(i));
    }
    for (int i = 1; !plain && i < items.size() - star && i <= count - star; i++) {
      List<DriverSqlToken> item = items.get(items.size() - i);
      if (isStar(item)) {
        break;
      }
      names[count - i] = name(item);
    }
    return names;
  }

  private static List<DriverSqlToken> statement(List<DriverSqlToken> tokens, int number) {
    int start = 0;
    int passed = 0;
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.get(i).is(";")) {
        if (passed++ == number) {
          return tokens.subList(start, i);
        }
        start = i + 1;
      }
    }
    return passed == number ? tokens.subList(start, tokens.size()) : List.of();
  }

  /** Splits the SELECT or RETURNING list into its items. */
  private static List<List<DriverSqlToken>> items(List<DriverSqlToken> tokens) {
    List<List<DriverSqlToken>> items = new ArrayList<>();
    int start = startOfList(tokens);
    int depth = 0;
    for (int i = start; i <= tokens.size() && start > 0; i++) {
      boolean top = depth == 0;
      boolean end = i == tokens.size() || top && isEnd(tokens, i);
      if (end || top && tokens.get(i).is(",")) {
        items.add(tokens.subList(start, i));
        start = i + 1;
      }
      if (end) {
        break;
      }
      depth += tokens.get(i).is("(") ? 1 : tokens.get(i).is(")") ? -1 : 0;
    }
    return items;
  }

  /**
   * Returns whether the token at {@code index} is a keyword that ends the select list, such as
   * FROM. The FROM in {@code IS DISTINCT FROM} does not end the list.
   */
  private static boolean isEnd(List<DriverSqlToken> tokens, int index) {
    return ENDS.contains(tokens.get(index).keyword()) && !tokens.get(index - 1).is("DISTINCT");
  }

  /**
   * Returns the index of the first token of the result column list. The list follows RETURNING if
   * the statement has that clause, and otherwise the first top-level SELECT. Returns 0 if there is
   * no list.
   */
  private static int startOfList(List<DriverSqlToken> tokens) {
    int select = 0;
    int depth = 0;
    for (int i = 0; i < tokens.size(); i++) {
      DriverSqlToken token = tokens.get(i);
      depth += token.is("(") ? 1 : token.is(")") ? -1 : 0;
      if (depth == 0 && token.is("RETURNING")) {
        return i + 1;
      }
      if (depth == 0 && select == 0 && token.is("SELECT")) {
        boolean all =
            i + 1 < tokens.size()
                && (tokens.get(i + 1).is("DISTINCT") || tokens.get(i + 1).is("ALL"));
        select = all ? i + 2 : i + 1;
      }
    }
    return select;
  }

  private static boolean isStar(List<DriverSqlToken> item) {
    int last = item.size() - 1;
    return last >= 0 && item.get(last).is("*") && (last == 0 || item.get(last - 1).is("."));
  }

  /** Returns {@code column} for an item like {@code [table.]column [AS] alias}, otherwise null. */
  private static String name(List<DriverSqlToken> item) {
    int last = 0;
    while (last + 2 < item.size() && item.get(last).isName() && item.get(last + 1).is(".")) {
      last += 2;
    }
    int alias = last + 1 < item.size() && item.get(last + 1).is("AS") ? last + 2 : last + 1;
    return alias == item.size() - 1 && item.get(last).isName() ? item.get(last).text() : null;
  }
}
