package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Caches the Raft terms of large log entries. To learn an entry's term, SOFAJRaft fetches the whole
 * entry; it does so for every heartbeat, while holding locks that other heartbeats need. Without
 * this cache, each heartbeat would reread up to 32 MiB if a follower's log ends with a large entry.
 * Thread-safe.
 */
public final class TermCache {
  private static final int LARGE_BYTES = 256 << 10;

  /** The terms by log index. */
  private final NavigableMap<Long, Long> terms = new TreeMap<>();

  /** Incremented whenever the cache is cleared because log entries may have been replaced. */
  private long version;

  /**
   * Returns the cache's version. Call this before reading an entry, and pass the result to {@link
   * #add}.
   */
  public synchronized long version() {
    return version;
  }

  /**
   * Caches the entry's Raft term if the entry is large.
   *
   * @param versionBefore the cache's {@code version()} from before the entry was read. If the
   *     version has changed, the entry may have been replaced in the log, and is not cached
   */
  public void add(LogEntry entry, long versionBefore) {
    if (entry.getType() == EntryType.ENTRY_TYPE_DATA && entry.estimatedSize() >= LARGE_BYTES) {
      add(entry.getId(), versionBefore);
    }
  }

  private synchronized void add(LogId id, long versionBefore) {
    if (versionBefore == version) {
      terms.put(id.getIndex(), id.getTerm());
    }
  }

  /** Returns the id of the large entry at an index, or null if none is known. */
  public synchronized LogId idOf(long index) {
    Long term = terms.get(index);
    return term == null ? null : new LogId(index, term);
  }

  public synchronized void removeBefore(long firstKept) {
    terms.headMap(firstKept).clear();
  }

  /** Empties the cache. Call this after a truncation that allows log indexes to be reused. */
  public synchronized void clear() {
    terms.clear();
    version++;
  }
}
