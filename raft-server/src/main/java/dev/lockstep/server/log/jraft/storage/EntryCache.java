package dev.lockstep.server.log.jraft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import java.util.List;

/**
 * Keeps the newest log entries in memory, up to a size limit. The last entry is kept however large
 * it is, because SOFAJRaft loads it for every heartbeat and read, just to learn its term. Without
 * the cache, reloading a 12 MB entry cost an idle cluster a third of a core. Thread-safe.
 */
final class EntryCache {
  private static final int COUNT_MAX = 256;
  private static final long BYTES_MAX = 4 << 20;

  /** A ring buffer, addressed by log index modulo its length. */
  private final LogEntry[] entries = new LogEntry[COUNT_MAX];

  /** The log index of the oldest cached entry. The cache is empty when {@code first > last}. */
  private long first = 1;

  private long last;
  private long bytes;

  /** Copies an entry, because SOFAJRaft modifies the id of an entry after appending it. */
  private static LogEntry copyOf(LogEntry entry) {
    LogEntry copy = new LogEntry(entry.getType());
    copy.setId(new LogId(entry.getId().getIndex(), entry.getId().getTerm()));
    copy.setPeers(entry.getPeers());
    copy.setOldPeers(entry.getOldPeers());
    copy.setLearners(entry.getLearners());
    copy.setOldLearners(entry.getOldLearners());
    copy.setData(entry.getData());
    return copy;
  }

  synchronized void add(List<LogEntry> written) {
    for (LogEntry entry : written) {
      add(copyOf(entry));
    }
  }

  private void add(LogEntry entry) {
    long index = entry.getId().getIndex();
    if (index != last + 1) {
      clear();
      first = index;
    }
    last = index;
    bytes += entry.estimatedSize();
    while (first < last && (bytes > BYTES_MAX || last - first >= COUNT_MAX)) {
      dropFirst();
    }
    entries[place(index)] = entry;
  }

  private void dropFirst() {
    bytes -= entries[place(first)].estimatedSize();
    entries[place(first)] = null;
    first++;
  }

  private static int place(long index) {
    return (int) (index % COUNT_MAX);
  }

  /** Returns the cached entry at the index, or null if it is not cached. */
  synchronized LogEntry get(long index) {
    return index >= first && index <= last ? entries[place(index)] : null;
  }

  /** Evicts the cached entries with an index below {@code firstKept}. */
  synchronized void removeBefore(long firstKept) {
    while (first <= last && first < firstKept) {
      dropFirst();
    }
  }

  /** Empties the cache, for example when the log's suffix is truncated. */
  synchronized void clear() {
    removeBefore(Long.MAX_VALUE);
    first = 1;
    last = 0;
  }
}
