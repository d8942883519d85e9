package dev.lockstep.server.log.jraft.storage;

import dev.lockstep.server.legacy.rocksdb.RocksDbLibrary;
import dev.lockstep.server.legacy.rocksdb.RocksDbLog;
import dev.lockstep.server.log.entries.Entry;
import dev.lockstep.server.log.entries.EntryLog;
import dev.lockstep.server.log.entries.FileDisk;
import dev.lockstep.server.log.jraft.internals.EngineSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts a Raft log from format 1 (RocksDB) to format 2 (segment files), and verifies the result
 * against the original. Lockstep needs RocksDB only for this conversion. {@link ConverterProcess}
 * decides in which process the conversion runs.
 */
final class LogConverter {
  private static final int BATCH_BYTES = 1 << 20;
  private static final int BATCH_ENTRIES_MAX = 4_096;

  private LogConverter() {}

  /**
   * Converts the log in {@code source} and verifies the result.
   *
   * @param target the directory to create; its parent is used for temporary files
   */
  static void run(Path source, Path target) throws IOException {
    EngineSettings.apply();
    RocksDbLibrary.load(target.getParent());
    try (RocksDbLog old = openOld(source)) {
      try (EntryLog log = EntryLog.open(FileDisk.in(target), 0)) {
        copy(old, log);
      }
      try (EntryLog log = EntryLog.open(FileDisk.in(target), 0)) {
        compare(old, log);
      }
    }
  }

  private static void copy(RocksDbLog old, EntryLog log) throws IOException {
    log.truncatePrefix(old.firstIndex());
    long last = lastIndexOf(old);
    List<Entry> batch = new ArrayList<>();
    long bytes = 0;
    for (long index = log.firstIndex(); index <= last; index++) {
      Entry entry = entryOf(old, index);
      batch.add(entry);
      bytes += entry.data().remaining();
      if (index == last || bytes >= BATCH_BYTES || batch.size() == BATCH_ENTRIES_MAX) {
        log.append(batch);
        batch.clear();
        bytes = 0;
      }
    }
  }

  private static void compare(RocksDbLog old, EntryLog log) throws IOException {
    if (old.firstIndex() != log.firstIndex() || lastIndexOf(old) != log.lastIndex()) {
      throw new IOException("the copy begins or ends at another index");
    }
    for (long index = log.firstIndex(); index <= log.lastIndex(); index++) {
      if (!entryOf(old, index).equals(log.read(index))) {
        throw new IOException("the copy differs at index " + index);
      }
    }
  }

  /**
   * Returns the last index of a RocksDB log. Ignores the placeholder entry of term 0 that SOFAJRaft
   * stores when a snapshot replaces the log.
   */
  private static long lastIndexOf(RocksDbLog old) throws IOException {
    long last = old.lastIndex();
    if (last < old.firstIndex()) {
      return old.firstIndex() - 1;
    }
    return entryOf(old, last).term() == 0 ? last - 1 : last;
  }

  private static RocksDbLog openOld(Path directory) throws IOException {
    try {
      return RocksDbLog.read(directory);
    } catch (IOException e) {
      throw damaged(e);
    }
  }

  private static Entry entryOf(RocksDbLog old, long index) throws IOException {
    try {
      return StoredEntries.of(StoredEntries.decode(index, old.get(index)));
    } catch (IOException e) {
      throw damaged(e);
    }
  }

  private static IOException damaged(IOException cause) {
    return new IOException(
        "it is damaged: " + cause.getMessage() + "; " + EngineStorage.WHAT_TO_DO, cause);
  }
}
