package dev.lockstep.jdbc.cache;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A thread-safe cache keyed by SQL text and bounded in bytes. A full cache is emptied, so lookups
 * need neither a lock nor a record of recent use.
 *
 * @param <V> the type of the values, which must not refer to a connection
 */
public final class SqlCache<V> {
  static final int BYTES_MAX = 4 << 20;

  /** Larger entries are not cached, because a few of them would evict all others. */
  static final int ENTRY_BYTES_MAX = BYTES_MAX / 32;

  /** The estimated size of a map entry, its key's headers and a value of a few fields. */
  private static final int OVERHEAD_BYTES = 128;

  private final Map<String, V> entries = new ConcurrentHashMap<>();

  /** The bytes added since the cache was last emptied, including those of replaced entries. */
  private long bytes;

  /** Returns the cached value, or null if there is none. */
  public V get(String sql) {
    return sizeOf(sql) > ENTRY_BYTES_MAX ? null : entries.get(sql);
  }

  /** Adds or replaces a value of negligible size. */
  public void put(String sql, V value) {
    put(sql, value, 0);
  }

  /** Adds or replaces a value, unless the entry is too large. */
  synchronized void put(String sql, V value, long valueBytes) {
    long entryBytes = sizeOf(sql) + valueBytes;
    if (entryBytes > ENTRY_BYTES_MAX) {
      return;
    }
    if (bytes + entryBytes > BYTES_MAX) {
      entries.clear();
      bytes = 0;
    }
    entries.put(sql, value);
    bytes += entryBytes;
  }

  private static long sizeOf(String sql) {
    return OVERHEAD_BYTES + (long) Character.BYTES * sql.length();
  }
}
