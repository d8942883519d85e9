package dev.lockstep.sql.rows;

import dev.lockstep.sql.text.SqlTokens;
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
 * @param greatestKey a query for the table's greatest key so far
 * @param keyDigest see {@link KeyDigests}
 * @param supremum overlaps all inserts into the table that let SQLite choose their keys
 */
public record KeyedInsert(
    String table, String sql, int parameter, String greatestKey, int keyDigest, KeyRange supremum) {
  /** The largest batch to add a parameter to. Copying a larger one would take too much memory. */
  public static final int ROWS_MAX = 1_000;

  /** A batch that returns its keys may have more rows, with this many values and keys in all. */
  public static final int VALUES_MAX = 200_000;

  /**
   * Rewrites a simple INSERT. Returns null if it has several rows or supplies a key. Also returns
   * null for an upsert or REPLACE: if another writer had taken the key, such a statement would
   * overwrite that writer's row instead of failing.
   */
  static KeyedInsert of(ParsedInsert insert, Schema schema) throws SQLException {
    InsertText text = insert.text();
    if (!insert.hasRowidKey()
        || text.resolvesConflicts
        || text.rows.size() > 1
        || !insert.omitsKey()) {
      return null;
    }
    InsertText.Gap key = insert.keyGap();
    return new KeyedInsert(
        insert.table().name,
        key.before() + "?" + key.behind(),
        SqlTokens.parameterCount(key.before()),
        "SELECT " + insert.greatestKey(),
        KeyDigests.of(insert.table(), schema),
        KeyRange.supremumOf(insert.table()));
  }

  /** Returns the parameter rows with consecutive keys inserted, starting at {@code first}. */
  public List<Object[]> withKeys(List<Object[]> rows, long first) {
    List<Object[]> keyed = new ArrayList<>(rows.size());
    for (Object[] row : rows) {
      keyed.add(withKey(row, parameter, first + keyed.size()));
    }
    return keyed;
  }

  static Object[] withKey(Object[] row, int index, long key) {
    List<Object> values = new ArrayList<>(Arrays.asList(row));
    values.add(index, key);
    return values.toArray();
  }
}
