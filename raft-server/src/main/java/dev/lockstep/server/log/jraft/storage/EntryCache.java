package dev.lockstep.server.log.jraft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import java.util.List;

/**
 * The newest entries of a log, in memory: the last one always, and those before it while they are
 * small. The engine asks for the last entry with each heartbeat and each read, to learn its term;
 * to read it from the disk for that, and to compute its checksum, took a cluster that did nothing a
 * third of a processor after a write of 12 MB. Safe for use by several threads.
 */
final class EntryCache {
  private static final int COUNT_MAX = 256;
  private static final long BYTES_MAX = 4 << 20;

  /** Each at the place of its index, modulo the length. */
  private final LogEntry[] entries = new LogEntry[COUNT_MAX];

  /** Of the oldest and the newest one that is kept; none if the first is greater. */
  private long first = 1;

  private long last;
  private long bytes;

  /** The engine changes the id of an entry that it has appended. */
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

  /**
   * @return null if it is not kept here
   */
  synchronized LogEntry get(long index) {
    return index >= first && index <= last ? entries[place(index)] : null;
  }

  /** Forgets the entries before this one. */
  synchronized void removeBefore(long firstKept) {
    while (first <= last && first < firstKept) {
      dropFirst();
    }
  }

  /** Forgets all: for the rare case that the end is cut off. */
  synchronized void clear() {
    removeBefore(Long.MAX_VALUE);
    first = 1;
    last = 0;
  }
}
