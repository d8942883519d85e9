package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import java.nio.ByteBuffer;
import java.util.function.LongFunction;

/**
 * A Raft log entry that loads its data only on first use. This saves a read when SOFAJRaft fetches
 * an entry just to learn its term; see {@link TermCache}.
 */
public final class LazyEntry extends LogEntry {
  private final LongFunction<LogEntry> log;
  private boolean loaded;

  /**
   * Creates an entry whose data is loaded on first use.
   *
   * @param log reads the entry at an index, or returns null if it cannot
   */
  public LazyEntry(LogId id, LongFunction<LogEntry> log) {
    super(EntryType.ENTRY_TYPE_DATA);
    setId(id);
    this.log = log;
  }

  @Override
  public ByteBuffer getData() {
    load();
    return super.getData();
  }

  @Override
  public ByteBuffer sliceData() {
    load();
    return super.sliceData();
  }

  @Override
  public ByteBuffer getReadOnlyData() {
    load();
    return super.getReadOnlyData();
  }

  @Override
  public long estimatedSize() {
    load();
    return super.estimatedSize();
  }

  @Override
  public long checksum() {
    load();
    return super.checksum();
  }

  /**
   * Reads the data from the log on first use. Comparing the id is enough to verify the entry: in
   * Raft, entries with the same index and term have the same data.
   */
  private synchronized void load() {
    if (loaded) {
      return;
    }
    LogEntry stored = log.apply(getId().getIndex());
    if (stored == null || !stored.getId().equals(getId())) {
      throw new IllegalStateException("the entry " + getId() + " can no longer be read");
    }
    setData(stored.getData());
    loaded = true;
  }
}
