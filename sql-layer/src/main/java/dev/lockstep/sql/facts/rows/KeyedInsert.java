package dev.lockstep.sql.facts.rows;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A single-row INSERT that is rewritten to take its generated INTEGER PRIMARY KEY as a parameter,
 * so that concurrent transactions can be given distinct keys. For example, {@code INSERT INTO t (a)
 * VALUES (?)} becomes {@code INSERT INTO t (a, id) VALUES (?, ?)}.
 *
 * @param table the table name in lower case
 * @param sql the rewritten INSERT, which stores the row under exactly the given key or else fails
 * @param parameter the 0-based index of the key's parameter
 * @param isBound whether the client's INSERT has that parameter too
 * @param greatestKey a query for the table's greatest key so far
 * @param keyDigest see {@link KeyDigests}
 * @param supremum overlaps all inserts into the table that let SQLite choose their keys
 */
public record KeyedInsert(
    String table,
    String sql,
    int parameter,
    boolean isBound,
    String greatestKey,
    int keyDigest,
    KeyRange supremum) {
  /** The largest batch to add a parameter to. Copying a larger one would take too much memory. */
  public static final int ROWS_MAX = 1_000;

  /** A batch that returns its keys may have more rows, with this many values and keys in all. */
  public static final int VALUES_MAX = 200_000;

  /**
   * Rewrites an INSERT with VALUES. Returns null if it has several rows or supplies a key. Also
   * returns null for an upsert or REPLACE: if another writer had taken the key, such a statement
   * would overwrite that writer's row instead of failing.
   */
  static KeyedInsert of(ParsedInsert insert, Schema schema) throws SQLException {
    InsertText text = insert.text();
    if (!insert.hasRowidKey() || text.resolvesConflicts || text.rows.size() > 1) {
      return null;
    }
    InsertText.Parameterized keyed =
        insert.omitsKey()
            ? insert.keyGap().withParameter(text.parameterCount())
            : text.boundAt(insert.keyOfFirstRow());
    if (keyed == null) {
      return null;
    }
    return new KeyedInsert(
        insert.table().name,
        keyed.sql(),
        keyed.parameter(),
        !insert.omitsKey(),
        "SELECT " + insert.greatestKey(),
        KeyDigests.of(insert.table(), schema),
        KeyRange.supremumOf(insert.table()));
  }

  /** Whether the client has given no key in any row of parameters. */
  public boolean lacksKeys(List<Object[]> rows) {
    return !isBound
        || rows.stream().allMatch(row -> parameter < row.length && row[parameter] == null);
  }

  /** Returns the parameter rows with consecutive keys inserted, starting at {@code first}. */
  public List<Object[]> withKeys(List<Object[]> rows, long first) {
    List<Object[]> keyed = new ArrayList<>(rows.size());
    for (Object[] row : rows) {
      Object[] copy =
          isBound ? Arrays.copyOf(row, row.length, Object[].class) : withKey(row, parameter, 0);
      copy[parameter] = first + keyed.size();
      keyed.add(copy);
    }
    return keyed;
  }

  static Object[] withKey(Object[] row, int index, long key) {
    List<Object> values = new ArrayList<>(Arrays.asList(row));
    values.add(index, key);
    return values.toArray();
  }
}
