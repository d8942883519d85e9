package dev.lockstep.jdbc;

import dev.lockstep.jdbc.metadata.SqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The names that columns of a result have in their tables, where the query gives them others.
 * SQLite tells the table of a column, but not its name behind an alias, so that is read from the
 * text.
 */
final class ColumnNames {
  /** What may follow the list of a query's columns. Not WINDOW, which may be a column. */
  private static final Set<String> ENDS =
      Set.of("FROM", "WHERE", "GROUP", "HAVING", "ORDER", "LIMIT", "UNION", "INTERSECT", "EXCEPT");

  private ColumnNames() {}

  /**
   * The names, or null for each column that has no alias, or is no column of a table.
   *
   * @param statement number of the statement in the text, from 0
   * @param count columns of the result
   */
  static String[] of(String sql, int statement, int count) {
    String[] names = new String[count];
    List<List<SqlToken>> items = items(statement(SqlToken.of(sql), statement));
    // What stands for several columns can only be counted past from both ends.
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
      List<SqlToken> item = items.get(items.size() - i);
      if (isStar(item)) {
        break;
      }
      names[count - i] = name(item);
    }
    return names;
  }

  private static List<SqlToken> statement(List<SqlToken> tokens, int number) {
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

  /** The items of what is selected or returned. */
  private static List<List<SqlToken>> items(List<SqlToken> tokens) {
    List<List<SqlToken>> items = new ArrayList<>();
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

  /** Not the word in {@code IS DISTINCT FROM}. */
  private static boolean isEnd(List<SqlToken> tokens, int index) {
    return ENDS.contains(tokens.get(index).keyword()) && !tokens.get(index - 1).is("DISTINCT");
  }

  /** Behind RETURNING, or else the first SELECT; 0 if there is none. */
  private static int startOfList(List<SqlToken> tokens) {
    int select = 0;
    int depth = 0;
    for (int i = 0; i < tokens.size(); i++) {
      SqlToken token = tokens.get(i);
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

  private static boolean isStar(List<SqlToken> item) {
    int last = item.size() - 1;
    return last >= 0 && item.get(last).is("*") && (last == 0 || item.get(last - 1).is("."));
  }

  /** The last of names with points between, if an alias follows and nothing else. */
  private static String name(List<SqlToken> item) {
    int last = 0;
    while (last + 2 < item.size() && item.get(last).isName() && item.get(last + 1).is(".")) {
      last += 2;
    }
    int alias = last + 1 < item.size() && item.get(last + 1).is("AS") ? last + 2 : last + 1;
    return alias == item.size() - 1 && item.get(last).isName() ? item.get(last).text() : null;
  }
}
