package dev.lockstep.server.state.snapshot;

import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.disk.ThrottledCopy;
import dev.lockstep.server.disk.TransferThrottle;
import dev.lockstep.server.log.StateMachine;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.StateDirectory;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.sql.file.SqliteBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a consistent copy of the database into a snapshot directory. */
public final class StateSnapshot implements StateMachine.SnapshotWriter {
  private static final Logger LOG = LoggerFactory.getLogger(StateSnapshot.class);

  /** The disk space that must remain free after a snapshot, mainly for the Raft log. */
  public static final long DISK_RESERVE_BYTES = 64L << 20;

  private final SqliteBackup backup;
  private final StateOptions options;
  private final AppliedState state;
  private final FileOperations disk;
  private final TransferThrottle throttle;
  private final SnapshotStatus status;

  public StateSnapshot(
      SqliteBackup backup,
      StateOptions options,
      AppliedState state,
      FileOperations disk,
      TransferThrottle throttle,
      SnapshotStatus status) {
    this.backup = backup;
    this.options = options;
    this.state = state;
    this.disk = disk;
    this.throttle = throttle;
    this.status = status;
  }

  @Override
  public void write(Path directory) throws SQLException, IOException {
    long begun = System.nanoTime();
    try {
      checkDiskSpace(directory);
      Path data = directory.resolve(StateDirectory.FILE);
      backup.copyTo(data, new ThrottledCopy(data, disk, throttle));
      Path file = directory.resolve(SnapshotManifest.FILE);
      new SnapshotManifest(options.clusterId(), options.database(), state, FileChecksum.of(data))
          .write(file);
      disk.force(file);
      disk.force(directory);
      status.taken(backup.sizeBytes(), System.nanoTime() - begun);
    } catch (SQLException | IOException | RuntimeException e) {
      status.failed(e);
      throw e;
    }
  }

  /**
   * Throws if the snapshot would leave too little disk space. On a full disk the log could not
   * grow, and the node could not serve clients.
   */
  private void checkDiskSpace(Path directory) throws IOException {
    long usable = disk.usableBytes(directory);
    if (usable < backup.sizeBytes() + DISK_RESERVE_BYTES) {
      throw new IOException(
          "there is no room for a snapshot of "
              + backup.sizeBytes()
              + " bytes in "
              + directory
              + ": "
              + usable
              + " bytes are free, and "
              + DISK_RESERVE_BYTES
              + " are to be left");
    }
  }

  @Override
  public void close() {
    try {
      backup.close();
    } catch (SQLException e) {
      LOG.warn("a snapshot's connection could not be closed", e);
    }
  }
}
