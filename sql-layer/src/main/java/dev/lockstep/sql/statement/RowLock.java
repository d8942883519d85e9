package dev.lockstep.sql.statement;

import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What {@code SELECT … FOR UPDATE} asks for beside its rows: that no other transaction that asks
 * for the same has one of them, or has changed it. The query stands here in pieces, between which
 * its rows are told apart.
 *
 * @param whenTaken what to do about rows that others have
 * @param keys of the tables whose rows are meant
 * @param items from the beginning to the end of the select list
 * @param source FROM with all that belongs to it
 * @param condition what stands behind WHERE; empty if there is none
 * @param rest ORDER BY and LIMIT, or nothing
 * @param write the UPDATE or DELETE around the query; null if the query stands alone
 */
public record RowLock(
    WhenTaken whenTaken,
    List<Key> keys,
    String items,
    String source,
    String condition,
    String rest,
    LockingWrite write) {

  /** What to do about rows that others have. */
  public enum WhenTaken {
    WAIT,
    FAIL,
    SKIP
  }

  /**
   * Tells the rows of a table apart.
   *
   * @param table in lower case
   * @param expression a number or text that each row has for itself
   * @param unqualified the same for a query of this table alone, whatever it calls it
   */
  public record Key(String table, String expression, String unqualified) {
    private static final Pattern COLUMN = Pattern.compile("(?:`[^`]*+`)++");
    private static final Pattern LITERAL = Pattern.compile("X?(?:'[^']*+')++|[^,]++");

    /** The columns of the expression, in quotes. */
    public List<String> columns() {
      return COLUMN.matcher(unqualified).results().map(MatchResult::group).toList();
    }

    /** The values of these columns. The expression is one column, or a list of their literals. */
    public Object[] columnValues(Object value) {
      return unqualified.startsWith("`")
          ? new Object[] {value}
          : LITERAL.matcher((String) value).results().map(found -> parse(found.group())).toArray();
    }

    private static Object parse(String literal) {
      if (literal.startsWith("'")) {
        return literal.substring(1, literal.length() - 1).replace("''", "'");
      } else if (literal.startsWith("X'")) {
        return HexFormat.of().parseHex(literal, 2, literal.length() - 1);
      } else if (literal.equals("NULL")) {
        return null;
      }
      return literal.matches("-?\\d+")
          ? (Object) Long.valueOf(literal)
          : (Object) Double.valueOf(literal);
    }
  }

  public RowLock {
    keys = List.copyOf(keys);
  }

  /** The same lock for a subquery of a write. */
  public RowLock within(LockingWrite enclosing) {
    return new RowLock(whenTaken, keys, items, source, condition, rest, enclosing);
  }

  /**
   * The query without the rows that others have.
   *
   * @param taken keys by table
   */
  public String query(Map<String, ? extends Collection<?>> taken) {
    return from(items, "NOT IN", taken);
  }

  /**
   * The query of no other rows than those that it has found, so that it shows the same when others
   * add rows; null if it would show something else that way.
   *
   * @param found keys for each table
   */
  public String queryOf(Map<String, ? extends Collection<?>> found) {
    return countsRows(items + " " + rest) ? null : from(items, "IN", found);
  }

  /** Whether a row of the result may depend on those that are left out, as with an offset. */
  private static boolean countsRows(String sql) {
    boolean limited = false;
    for (SqlToken token : SqlTokens.of(sql)) {
      limited |= token.isWord(sql, "LIMIT");
      if (token.isWord(sql, "OVER")
          || token.isWord(sql, "OFFSET")
          || (limited && token.isSymbol(sql, ','))) {
        return true;
      }
    }
    return false;
  }

  /** The same with the keys as further columns at the end. */
  public String withKeys(Map<String, ? extends Collection<?>> taken) {
    return from(itemsAndKeys(), "NOT IN", taken);
  }

  /**
   * The query of no other rows than these, with the keys as further columns at the end.
   *
   * @param rows keys by table. They become literals, so they may come from a client
   */
  public String withKeysAmong(Map<String, ? extends Collection<?>> rows) {
    return from(itemsAndKeys(), "IN", rows);
  }

  private String itemsAndKeys() {
    return items + keys.stream().map(key -> ", " + key.expression()).collect(Collectors.joining());
  }

  private String from(String select, String in, Map<String, ? extends Collection<?>> rows) {
    return select + " " + source + where(in, rows) + (rest.isEmpty() ? "" : " " + rest);
  }

  private String where(String in, Map<String, ? extends Collection<?>> byTable) {
    StringBuilder where = new StringBuilder();
    for (Key key : keys) {
      Collection<?> rows = byTable.get(key.table());
      if (rows != null) {
        // An outer join has rows without one.
        where
            .append(where.isEmpty() ? "" : " AND ")
            .append("(%s IS NULL OR %s %s (".formatted(key.expression(), key.expression(), in))
            .append(rows.stream().map(RowLock::literal).collect(Collectors.joining(", ")))
            .append("))");
      }
    }
    if (condition.isEmpty()) {
      return where.isEmpty() ? "" : " WHERE " + where;
    }
    return where.isEmpty() ? " WHERE " + condition : " WHERE (" + condition + ") AND " + where;
  }

  private static String literal(Object key) {
    return key instanceof Long number
        ? number.toString()
        : "'" + key.toString().replace("'", "''") + "'";
  }
}
