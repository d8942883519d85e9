package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.runtime.inverted.Candidates;
import dev.lockstep.sql.syntax.LockingClause;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The row locks requested by {@code SELECT … FOR UPDATE}. The query is kept in pieces, so that key
 * columns and key filters can be spliced in.
 *
 * @param strength the words after FOR
 * @param whenTaken how to treat rows locked by other transactions
 * @param timeoutMillis how long to wait for locks, or 0 if the query sets no limit
 * @param keys the row keys of the tables to lock
 * @param items the query up to the end of its select list
 * @param source what follows up to the WHERE clause, which lowering may have put into a subquery
 * @param condition the WHERE condition, or empty
 * @param rest what follows the condition, such as ORDER BY and LIMIT; or empty
 * @param write the enclosing UPDATE or DELETE, or null
 */
public record RowLock(
    LockingClause.Strength strength,
    WhenTaken whenTaken,
    int timeoutMillis,
    List<Key> keys,
    String items,
    String source,
    String condition,
    String rest,
    LockingWrite write) {

  /** How to treat rows locked by other transactions. */
  public enum WhenTaken {
    WAIT,
    FAIL,
    SKIP
  }

  /**
   * Identifies the rows of a table.
   *
   * @param table the table name in lower case
   * @param expression an SQL expression that yields a unique number or text per row
   * @param unqualified the expression without table qualifiers, for single-table queries
   * @param selected the same value in a form that can be selected without changing the plan
   */
  public record Key(String table, String expression, String unqualified, String selected) {
    private static final Pattern COLUMN = Pattern.compile("(?:`[^`]*+`)++");
    private static final Pattern LITERAL = Pattern.compile("X?(?:'[^']*+')++|[^,]++");

    /** Returns the quoted names of the key's columns. */
    public List<String> columns() {
      return COLUMN.matcher(unqualified).results().map(MatchResult::group).toList();
    }

    /**
     * Returns the column values that make up a row's key.
     *
     * @param value the key: either one column's value itself, or a string that lists the columns'
     *     values as SQL literals, such as {@code 7,'a'}
     */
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

  /** Whether this is FOR SHARE or FOR KEY SHARE. */
  public boolean isShared() {
    return strength == LockingClause.Strength.SHARE || strength == LockingClause.Strength.KEY_SHARE;
  }

  /** Returns a copy of this lock for a query that is a subquery of the given UPDATE or DELETE. */
  public RowLock within(LockingWrite enclosing) {
    return new RowLock(
        strength, whenTaken, timeoutMillis, keys, items, source, condition, rest, enclosing);
  }

  /**
   * Returns the query, excluding rows locked by other transactions.
   *
   * @param taken the keys of the locked rows, by table
   */
  public String query(Map<String, ? extends Collection<?>> taken) {
    return from(items, "NOT IN", taken);
  }

  /**
   * Returns the query's SQL with an added filter that admits only the rows in {@code found}, so
   * that rows inserted since then do not appear. Returns null if the query has an OFFSET or a
   * window function, whose result the filter could change.
   *
   * @param found the keys of the rows, by table
   */
  public String queryOf(Map<String, ? extends Collection<?>> found) {
    return countsRows(items, rest) ? null : from(items, "IN", found);
  }

  /** Whether the query has no join and no subquery, so that its rows alone decide its result. */
  public boolean readsOneTable() {
    String sql =
        source
            + " "
            + Candidates.without(condition)
            + " "
            + rest
            + " "
            + items.substring(items.indexOf(' ') + 1);
    return keys.size() == 1
        && source.indexOf(',') < 0
        && SqlTokens.of(sql).stream()
            .noneMatch(token -> token.isWord(sql, "SELECT") || token.isWord(sql, "JOIN"));
  }

  /** Returns the statement that has this lock, with another form of the locking query in it. */
  public String statementWith(String query) {
    return write == null ? query : write.before() + query + write.after();
  }

  /**
   * Whether the SQL has an OFFSET or a window function. Both depend on rows that the query does not
   * return, so restricting the query to the returned rows could change its result.
   */
  private static boolean countsRows(String items, String rest) {
    String sql = items + " " + rest;
    boolean limited = false;
    // The rest first closes the subquery that the condition is in, if there is one.
    int depth = 0;
    for (SqlToken token : SqlTokens.of(rest)) {
      depth += token.isSymbol(rest, ')') ? 1 : token.isSymbol(rest, '(') ? -1 : 0;
    }
    for (SqlToken token : SqlTokens.of(sql)) {
      if (token.isSymbol(sql, '(')) {
        depth++;
      } else if (token.isSymbol(sql, ')')) {
        depth--;
      }
      limited |= depth == 0 && token.isWord(sql, "LIMIT");
      boolean isOffset = token.isWord(sql, "OFFSET") || token.isSymbol(sql, ',');
      if (token.isWord(sql, "OVER") || (limited && depth == 0 && isOffset)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the query without the rows that other transactions have locked ({@code taken}), and
   * with each row's keys as extra columns.
   */
  public String withKeys(Map<String, ? extends Collection<?>> taken) {
    return from(itemsAndKeys(), "NOT IN", taken);
  }

  /**
   * Returns the query restricted to the given rows, with their keys appended as extra columns.
   *
   * @param rows keys by table; they are escaped as literals, so they may come from a client
   */
  public String withKeysAmong(Map<String, ? extends Collection<?>> rows) {
    return from(itemsAndKeys(), "IN", rows);
  }

  private String itemsAndKeys() {
    return items + keys.stream().map(key -> ", " + key.selected()).collect(Collectors.joining());
  }

  private String from(String select, String in, Map<String, ? extends Collection<?>> rows) {
    return select + " " + source + where(in, rows) + (rest.isEmpty() ? "" : " " + rest);
  }

  private String where(String in, Map<String, ? extends Collection<?>> byTable) {
    StringBuilder where = new StringBuilder();
    for (Key key : keys) {
      Collection<?> rows = byTable.get(key.table());
      if (rows != null) {
        // Let rows with a NULL key pass the filter, since an outer join can produce them.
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
