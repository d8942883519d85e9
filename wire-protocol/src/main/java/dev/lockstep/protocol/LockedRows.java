package dev.lockstep.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * The rows of one table that a query with SKIP LOCKED has locked. After a failover, the new leader
 * replays the query. This list makes it lock the same rows again, instead of whichever rows are
 * free at that time.
 *
 * @param table the table name in lower case
 * @param keys each row's key, a {@link Long} or a {@link String}; empty if no row was found
 */
public record LockedRows(String table, List<Object> keys) {

  /**
   * The maximum number of tables in which one request can lock rows. Equals SQLite's limit on the
   * tables in a join.
   */
  public static final int TABLES_MAX = 64;

  /** The maximum number of rows that one request in a transaction can lock. */
  public static final int KEYS_MAX = 100_000;

  public LockedRows {
    keys = List.copyOf(keys);
    if (!keys.stream().allMatch(LockedRows::isKey)) {
      throw new IllegalArgumentException("a key is an integer or a text");
    }
  }

  /** Returns whether the value has a type that is allowed in {@code keys}. */
  public static boolean isKey(Object value) {
    return value instanceof Long || value instanceof String;
  }

  /**
   * Writes the locked rows of each table, preceded by the table count. The list must not be empty.
   */
  static void encodeAll(WireWriter out, List<LockedRows> tables) {
    out.writeVarInt(tables.size());
    for (LockedRows rows : tables) {
      out.writeString(rows.table);
      out.writeVarInt(rows.keys.size());
      rows.keys.forEach(key -> Values.write(out, key));
    }
  }

  static List<LockedRows> decodeAll(WireReader in) {
    int count = in.readCount(TABLES_MAX, "tables with locked rows");
    if (count == 0) {
      throw new ProtocolException("no table with locked rows");
    }
    List<LockedRows> tables = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      String table = in.readString(Limits.SQL_BYTES_MAX, "bytes of the name of a table");
      tables.add(new LockedRows(table, decodeKeys(in)));
    }
    return tables;
  }

  private static List<Object> decodeKeys(WireReader in) {
    int count = in.readCount(KEYS_MAX, "keys of locked rows");
    List<Object> keys = new ArrayList<>(Math.min(count, 16));
    for (int i = 0; i < count; i++) {
      Object key = Values.read(in);
      if (!isKey(key)) {
        throw new ProtocolException("the key of a locked row is neither an integer nor a text");
      }
      keys.add(key);
    }
    return keys;
  }
}
