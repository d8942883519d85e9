package dev.lockstep.server.apply;

import dev.lockstep.server.disk.CopyDisks;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.DiskWatch;
import dev.lockstep.server.disk.TransferThrottle;
import dev.lockstep.server.disk.VacuumRoom;
import dev.lockstep.server.state.ReaderGaps;
import dev.lockstep.server.state.WalLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures a replica's files and the free space beside them, and keeps SQLite's WAL within its
 * limit. Thread-safe.
 */
public final class ReplicaStorage {
  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  private final StateWriter writer;
  private final DiskSpace room;
  private final TransferThrottle snapshotPace;
  private volatile CopyDisks disks = CopyDisks.of(DiskWatch.none());

  ReplicaStorage(StateWriter writer, DiskSpace room, TransferThrottle snapshotPace) {
    this.writer = writer;
    this.room = room;
    this.snapshotPace = snapshotPace;
  }

  /** Returns the monitor of the database's free disk space. */
  public DiskSpace room() {
    return room;
  }

  /** Returns the watches that say whether the copy's disks work. */
  public CopyDisks disks() {
    return disks;
  }

  /** Sets the watches of the disks. Call before the log opens. */
  public void watch(CopyDisks watched) {
    disks = watched;
  }

  /** Returns the size of the database file, excluding the WAL. */
  public long stateBytes() {
    try {
      return Files.size(writer.currentFile());
    } catch (IOException e) {
      LOG.debug("the size of {} is not known", writer.currentFile(), e);
      return 0;
    }
  }

  /**
   * Returns the combined size of the database file and its WAL, which may somewhat overstate the
   * database's size.
   */
  public long storedBytes() {
    return stateBytes() + walBytes();
  }

  private long walBytes() {
    Path file = writer.currentFile();
    try {
      return Files.size(file.resolveSibling(file.getFileName() + "-wal"));
    } catch (IOException e) {
      // The WAL does not exist before the first write.
      return 0;
    }
  }

  /** Returns the size of the largest content that this node has room to compact. */
  public long vacuumBytesMax() {
    return VacuumRoom.measure(writer.currentFile().getParent());
  }

  /** Returns whether SQLite's WAL file is large enough to need a reset. */
  public boolean isWalLong() {
    return writer.checkpoints().isWalLong();
  }

  /** Returns whether the WAL needs a reset that reader gaps have not achieved. */
  public boolean isResetOverdue() {
    return writer.checkpoints().isResetOverdue();
  }

  /**
   * Limits the size of the WAL.
   *
   * @param bytesMax 0 for half of the room that the disk would have without the WAL
   */
  public void limitWal(long bytesMax) {
    walLimit().set(() -> bytesMax > 0 ? bytesMax : (room.freeBytes() + walBytes()) / 2);
  }

  public WalLimit walLimit() {
    return writer.checkpoints().limit();
  }

  /**
   * Ends full comparisons and speeds up copies while they keep the WAL above its limit. SQLite's
   * driver cannot abort a copy. Also gives back the room that the WAL no longer needs. Call
   * periodically.
   */
  public void enforceWalLimit() {
    boolean overdue = walLimit().isOverdue();
    snapshotPace.lift(overdue);
    writer.contents().releaseKept(taken -> overdue && walLimit().isTooOld(taken));
    writer.checkpoints().shrinkIfWasteful(walBytes(), room::freeBytes);
  }

  public ReaderGaps readerGaps() {
    return writer.checkpoints().gaps();
  }

  void describe(Map<String, String> values) {
    values.put("file.bytes", String.valueOf(stateBytes()));
    values.put("file.walBytes", String.valueOf(walBytes()));
    values.put("disk.freeBytes", String.valueOf(room.freeBytes()));
    values.put(VacuumRoom.KEY, String.valueOf(vacuumBytesMax()));
    disks.describe(values);
  }
}
