package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Caches the terms of large entries. To learn a term, the engine fetches the whole entry, on every
 * heartbeat and under locks that heartbeats need. Without this cache it would reread up to 32 MiB
 * each time a follower's log ends with such an entry. Thread-safe.
 */
public final class LargeTerms {
  private static final int LARGE_BYTES = 256 << 10;

  /** The terms by log index. */
  private final NavigableMap<Long, Long> terms = new TreeMap<>();

  /** How often entries were replaced. */
  private long version;

  /** To be taken before an entry is read, and given to {@link #add}. */
  public synchronized long version() {
    return version;
  }

  /** Notes the term of an entry, unless it is small or may have been replaced since. */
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

  /** To be called after entries were dropped whose indexes may be used again. */
  public synchronized void clear() {
    terms.clear();
    version++;
  }
}
