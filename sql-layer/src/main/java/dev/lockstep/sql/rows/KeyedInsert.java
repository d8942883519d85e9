package dev.lockstep.sql.rows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * An INSERT of one row that leaves its INTEGER PRIMARY KEY to SQLite, said again with the key as
 * one more parameter. So open transactions can have different keys. Immutable.
 */
public final class KeyedInsert {
  /** Of a batch; a larger one would take much memory, and leaves its keys to SQLite. */
  public static final int ROWS_MAX = 1_000;

  private final Key rowid;
  private final int parameter;
  private final String greatestKey;
  private final String exact;
  private final String atLeast;

  private KeyedInsert(TableKeys keys, String before, String behind, int parameter) {
    this.rowid = keys.keys().get(0);
    String greatest = "(" + rowid.greatest() + ")";
    if (keys.autoincrement()) {
      greatest =
          "max("
              + greatest
              + ", (SELECT ifnull(max(CAST(seq AS INTEGER)), 0) FROM sqlite_sequence"
              + " WHERE lower(name) = '"
              + keys.name().replace("'", "''")
              + "'))";
    }
    this.parameter = parameter;
    this.greatestKey = "SELECT " + greatest;
    this.exact = before + "?" + behind;
    this.atLeast = before + "(SELECT k FROM (SELECT ? AS k) WHERE k > " + greatest + ")" + behind;
  }

  /**
   * Null if the key must be left to SQLite. A statement that resolves conflicts could replace the
   * row of somebody else who has got the same key.
   *
   * @param row the values of its first row
   */
  static KeyedInsert of(SimpleChange insert, TableKeys keys, Map<String, Operand> row) {
    if (keys.rowid() == null || insert.rows.size() > 1 || insert.resolvesConflicts) {
      return null;
    }
    StatementText text = insert.text;
    if (!row.containsKey(keys.rowid())) {
      return new KeyedInsert(
          keys,
          insert.upToValueOf(keys.rowid()),
          insert.afterValues(),
          text.parametersBefore(insert.endOfRows));
    }
    Operand key = row.get(keys.rowid());
    return key == null || !key.isNull()
        ? null
        : new KeyedInsert(
            keys,
            text.sql().substring(0, text.start(key.token())),
            text.sql().substring(text.start(key.token() + 1)),
            text.parametersBefore(key.token()));
  }

  static String quoted(String name) {
    return "`" + name.replace("`", "``") + "`";
  }

  /** In lower case. */
  public String table() {
    return rowid.table();
  }

  /** A query for the key behind which SQLite would go on. */
  public String greatestKey() {
    return greatestKey;
  }

  /** The statement that stores the row under the given key, or fails. */
  public String exact() {
    return exact;
  }

  /** The statement that takes the given key or SQLite's own, whichever is greater. */
  public String atLeast() {
    return atLeast;
  }

  /** Rows of parameters for either, with keys from the first one on. */
  public List<Object[]> withKeys(List<Object[]> rows, long first) {
    List<Object[]> keyed = new ArrayList<>(rows.size());
    for (Object[] row : rows) {
      Object[] longer = Arrays.copyOf(row, row.length + 1);
      System.arraycopy(row, parameter, longer, parameter + 1, row.length - parameter);
      longer[parameter] = first + keyed.size();
      keyed.add(longer);
    }
    return keyed;
  }

  /** The rows with so many keys from the first one on. */
  public Footprint rows(long first, int count) {
    Footprint rows = new Footprint();
    for (int i = 0; i < count; i++) {
      rows.addDrawn(rowid, first + i);
    }
    return rows;
  }
}
