package dev.lockstep.server.log.jraft.storage;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import dev.lockstep.server.log.entries.LastEntry;
import dev.lockstep.server.log.jraft.snapshot.SnapshotFiles;
import java.io.IOException;
import java.nio.file.Path;

/** Finds where the log of a stopped member ends, whether in an entry or in a snapshot. */
public final class StoppedLogEnd {
  private StoppedLogEnd() {}

  /**
   * Reads the end without changing a file.
   *
   * @param directory the directory of the member's log, vote and snapshots
   * @throws IOException if the log is missing or damaged, or still in format 1
   */
  public static LastEntry in(Path directory) throws IOException {
    if (new LogFormats(directory).isFormat1()) {
      throw new IOException("the log has the format of 0.1.0; a start converts it");
    }
    LastEntry entry = LastEntry.in(EngineStorage.logIn(directory)).orElse(new LastEntry(0, 0));
    Path snapshots = EngineStorage.snapshotsIn(directory);
    long index = SnapshotFiles.lastIndexIn(snapshots);
    if (index <= entry.index()) {
      return entry;
    }
    Path meta =
        snapshots
            .resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + index)
            .resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
    LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
    if (!table.loadFromFile(meta.toString()) || !table.hasMeta()) {
      throw new IOException(meta + " is missing or damaged");
    }
    return new LastEntry(index, table.getMeta().getLastIncludedTerm());
  }
}
