package dev.lockstep.sql.rows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A single-row INSERT that is rewritten to take its generated INTEGER PRIMARY KEY as a parameter,
 * so that concurrent transactions can be given distinct keys. For example, {@code INSERT INTO t (a)
 * VALUES (?)} becomes {@code INSERT INTO t (a, id) VALUES (?, ?)}. Immutable.
 */
public final class KeyedInsert {
  /**
   * The largest batch to assign keys to. Larger batches leave their keys to SQLite, to save memory.
   */
  public static final int ROWS_MAX = 1_000;

  /**
   * Matches the subquery that {@link #atLeast} puts in place of the INSERT's key. The subquery
   * yields the bound key only if it is greater than all keys in the table.
   */
  private static final Pattern AT_LEAST =
      Pattern.compile(
          "\\(SELECT k FROM \\(SELECT \\? AS k\\) WHERE k > (max\\()?"
              + "\\(SELECT ifnull\\(max\\((?:`[^`]*+`)++\\), 0\\) FROM (?:`[^`]*+`)++\\)"
              + "(, \\(SELECT [^']{1,120}(?:'[^']*+')++\\)\\))?\\)");

  private final String table;
  private final int parameter;
  private final String greatestKey;
  private final String exact;
  private final String atLeast;
  private final boolean resolvesConflicts;

  /** Whether the original INSERT already has a parameter for the key, which may be NULL. */
  private final boolean keyIsBound;

  private KeyedInsert(
      InsertText insert,
      Table into,
      boolean autoincrement,
      InsertText.Gap key,
      boolean keyIsBound) {
    this.keyIsBound = keyIsBound;
    resolvesConflicts = insert.resolvesConflicts;
    table = into.name;
    String greatest =
        "(SELECT ifnull(max(%s), 0) FROM %s)"
            .formatted(Table.quoted(into.rowidName), Table.quoted(table));
    if (autoincrement) {
      greatest =
          "max("
              + greatest
              + ", (SELECT ifnull(max(CAST(seq AS INTEGER)), 0) FROM sqlite_sequence"
              + " WHERE lower(name) = '"
              + table.replace("'", "''")
              + "'))";
    }
    parameter = key.parameter();
    greatestKey = "SELECT " + greatest;
    exact = key.before() + "?" + key.behind();
    atLeast =
        key.before() + "(SELECT k FROM (SELECT ? AS k) WHERE k > " + greatest + ")" + key.behind();
  }

  /**
   * Rewrites an INSERT to take its generated primary key as a parameter. Returns null if that is
   * impossible, for example because the statement inserts several rows or has a key other than NULL
   * or a parameter.
   *
   * @param columns the columns for which the statement supplies values
   */
  static KeyedInsert of(
      InsertText insert, List<String> columns, Table table, boolean autoincrement) {
    if (!table.rowidIsDeclared || insert.rows.size() > 1) {
      return null;
    }
    int place = columns.indexOf(table.rowidName);
    if (place < 0) {
      return new KeyedInsert(insert, table, autoincrement, insert.gapFor(table.rowidName), false);
    }
    InsertText.Value key = insert.rows.get(0).get(place);
    return (key.isNull() || key.isParameter()) && place == columns.lastIndexOf(table.rowidName)
        ? new KeyedInsert(insert, table, autoincrement, insert.gapAt(key), key.isParameter())
        : null;
  }

  /**
   * Converts an INSERT from {@link #atLeast} into one that stores exactly the bound key, by
   * replacing the subquery for the key with {@code ?}. Returns null for any other SQL.
   */
  static String exactFormOf(String sql) {
    Matcher key = AT_LEAST.matcher(sql);
    return key.find() ? key.replaceFirst("?") : null;
  }

  /** Returns the table name in lower case. */
  public String table() {
    return table;
  }

  /**
   * Returns the SQL of a query for the table's highest primary key so far. SQLite would give a new
   * row the next higher key.
   */
  public String greatestKey() {
    return greatestKey;
  }

  /**
   * Whether this INSERT may be run with a fixed primary key ({@link #exact}). Returns false for an
   * upsert or REPLACE: if another writer had taken the key, the statement would overwrite that
   * writer's row instead of failing. {@link #atLeast} is always safe, because it never reuses a
   * stored row's key. Also returns false if the client binds the key.
   */
  public boolean allowsExact() {
    return !resolvesConflicts && !keyIsBound;
  }

  /** Whether the original INSERT lets SQLite choose the key for all these rows of parameters. */
  public boolean generatesKeysFor(List<Object[]> rows) {
    return !keyIsBound
        || rows.stream().allMatch(row -> parameter < row.length && row[parameter] == null);
  }

  /**
   * Returns the INSERT that stores the row under exactly the key passed as a parameter, or else
   * fails.
   */
  public String exact() {
    return exact;
  }

  /**
   * Returns the INSERT that uses the key passed as a parameter or the key that SQLite would
   * generate, whichever is greater.
   */
  public String atLeast() {
    return atLeast;
  }

  /** Returns the parameter rows with consecutive keys inserted, starting at {@code first}. */
  public List<Object[]> withKeys(List<Object[]> rows, long first) {
    List<Object[]> keyed = new ArrayList<>(rows.size());
    for (Object[] row : rows) {
      List<Object> values = new ArrayList<>(Arrays.asList(row));
      if (keyIsBound) {
        values.set(parameter, first + keyed.size());
      } else {
        values.add(parameter, first + keyed.size());
      }
      keyed.add(values.toArray());
    }
    return keyed;
  }
}
