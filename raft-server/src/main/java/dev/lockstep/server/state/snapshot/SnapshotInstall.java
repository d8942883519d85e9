package dev.lockstep.server.state.snapshot;

import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.disk.TransferThrottle;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StateDirectory;
import dev.lockstep.server.state.StateException;
import dev.lockstep.server.state.StateOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

/** Installs a snapshot as the replica's new database file. */
public final class SnapshotInstall {
  private final StateOptions options;
  private final FileOperations disk;
  private final SnapshotManifest manifest;
  private final TransferThrottle throttle;

  public SnapshotInstall(
      StateOptions options,
      FileOperations disk,
      SnapshotManifest manifest,
      TransferThrottle throttle) {
    this.options = options;
    this.disk = disk;
    this.manifest = manifest;
    this.throttle = throttle;
  }

  /**
   * Checks the manifest against this database and the log's snapshot metadata.
   *
   * @param index the snapshot's last entry according to the log. The manifest's index may be lower,
   *     because the state machine does not see SOFAJRaft's internal entries
   */
  public void check(long index, long term) {
    check();
    AppliedState state = manifest.state();
    if (state.index() > index || state.term() > term) {
      throw new StateException(
          "the snapshot holds index "
              + state.index()
              + " of term "
              + state.term()
              + ", the log says index "
              + index
              + " of term "
              + term);
    }
  }

  /** Checks that the snapshot belongs to this cluster and database. */
  public void check() {
    expect("cluster", manifest.clusterId(), options.clusterId());
    expect("database", manifest.database(), options.database());
  }

  private static void expect(String what, String found, String expected) {
    if (!found.equals(expected)) {
      throw new StateException(
          "the snapshot belongs to " + what + " " + found + ", not to " + what + " " + expected);
    }
  }

  /** Checks that a copy of the snapshot leaves the reserve of the state's disk free. */
  public void requireRoom(Path snapshot) throws IOException {
    DiskSpace.require(
        disk, options.directory(), DiskSpace.bytesIn(snapshot), "the state from a snapshot");
  }

  /**
   * Copies the snapshot, and switches to the copy only if the copy matches the manifest.
   *
   * @throws DiskFullException if the disk has filled meanwhile; the unfinished copy is deleted
   */
  public void run(Path snapshot, StateDirectory directory) throws IOException {
    try {
      copy(snapshot, directory);
    } catch (IOException | StateException e) {
      requireReserve(directory);
      throw e;
    }
  }

  /** Java does not say why a write has failed, so a disk without its reserve takes the blame. */
  private void requireReserve(StateDirectory directory) throws IOException {
    try {
      DiskSpace.require(disk, options.directory(), 0, "the state from a snapshot");
    } catch (DiskFullException e) {
      directory.removeFormer();
      throw e;
    }
  }

  private void copy(Path snapshot, StateDirectory directory) throws IOException {
    directory.install(target -> {
      disk.copy(snapshot.resolve(StateDirectory.FILE), target, throttle);
      manifest.content().check(target);
      try (StateConnection connection = StateConnection.open(target, options)) {
        AppliedState found = connection.readApplied();
        if (!found.equals(manifest.state())) {
          throw new StateException(
              "the snapshot's file holds " + found + ", its manifest says " + manifest.state());
        }
      } catch (SQLException e) {
        throw new StateException("the snapshot's file cannot be read: " + e.getMessage(), e);
      }
    });
  }
}
