package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The terms of large entries. The engine learns a term by asking for the whole entry, with each
 * heartbeat and under the locks that heartbeats need. For an entry of 32 MiB that was a read and a
 * checksum each time, as long as a member's log ended there. Safe for use by several threads.
 */
public final class LargeTerms {
  private static final int LARGE_BYTES = 256 << 10;

  /** By index. */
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
