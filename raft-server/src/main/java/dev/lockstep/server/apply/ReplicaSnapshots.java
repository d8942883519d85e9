package dev.lockstep.server.apply;

import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.disk.ThrottledCopy;
import dev.lockstep.server.disk.TransferThrottle;
import dev.lockstep.server.log.SnapshotDeclinedException;
import dev.lockstep.server.log.StateMachine;
import dev.lockstep.server.log.TermStarts;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.StateDirectory;
import dev.lockstep.server.state.StateException;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.state.snapshot.SnapshotInstall;
import dev.lockstep.server.state.snapshot.SnapshotManifest;
import dev.lockstep.server.state.snapshot.SnapshotStatus;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.state.snapshot.StateQuarantine;
import dev.lockstep.server.state.snapshot.StateSnapshot;
import dev.lockstep.sql.file.SqliteBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Copies a replica's database for snapshots, backups and other nodes, and installs the snapshots
 * that the replica receives. All copies share one rate limit. Any thread may call the public
 * methods.
 */
public final class ReplicaSnapshots {
  private final StateOptions options;
  private final FileOperations disk;
  private final StateDirectory directory;
  private final StateWriter writer;
  private final ReplicaHealth health;
  private final ResourceShortage shortage;
  private final AppliedWaiters waiters;
  private final TransferThrottle snapshotPace;
  private final SnapshotStatus snapshotStatus = new SnapshotStatus();

  ReplicaSnapshots(
      StateOptions options,
      FileOperations disk,
      StateDirectory directory,
      StateWriter writer,
      ReplicaHealth health,
      ResourceShortage shortage,
      AppliedWaiters waiters,
      TransferThrottle snapshotPace) {
    this.options = options;
    this.disk = disk;
    this.directory = directory;
    this.writer = writer;
    this.health = health;
    this.shortage = shortage;
    this.waiters = waiters;
    this.snapshotPace = snapshotPace;
  }

  /**
   * Copies the current database into an empty directory, in snapshot format and at the rate limit
   * for snapshots. Thread-safe; entries continue to be applied meanwhile.
   *
   * @param wanted polled periodically; false makes the copy fail
   * @throws DiskFullException if the disk has too little space for the copy
   */
  public StateCopy copyState(Path target, BooleanSupplier wanted) throws IOException, SQLException {
    Files.createDirectories(target);
    try (SqliteBackup backup = SqliteBackup.begin(writer.currentFile())) {
      DiskSpace.require(disk, target, backup.sizeBytes(), "a copy of the state");
      ThrottledCopy paced = new ThrottledCopy(StateCopy.fileIn(target), disk, snapshotPace);
      return StateCopy.write(
          backup,
          target,
          options,
          disk,
          bytes -> {
            if (!wanted.getAsBoolean()) {
              throw new IOException("the copy is not wanted any more");
            }
            paced.copied(bytes);
          });
    }
  }

  /**
   * Sleeps as needed to keep the transfer of a database copy to another node within the rate limit
   * for snapshots.
   */
  public void paceCopy(long bytes) throws IOException {
    snapshotPace.pass(bytes);
  }

  /** Returns why the last attempt to take a snapshot failed, or empty if it did not fail. */
  public Optional<String> failure() {
    return snapshotStatus.failure();
  }

  /**
   * Returns the index of the last command included in a snapshot, not counting Raft's internal
   * entries.
   */
  public static long lastCommandOf(Path snapshot) throws IOException {
    return SnapshotManifest.read(snapshot.resolve(SnapshotManifest.FILE)).state().index();
  }

  /**
   * See {@link StateMachine#beginSnapshot}.
   *
   * @param givenIndex the index of the last entry that the log has delivered
   */
  StateMachine.SnapshotWriter begin(long givenIndex) {
    AppliedState state = writer.applied();
    if (health.distrust() != null) {
      throw new SnapshotDeclinedException(health.distrust());
    }
    if (state.index() > givenIndex) {
      // After a restart, the database can contain entries that the Raft log has not delivered again
      // yet. Take no snapshot then: the log would label it with the last delivered index, which is
      // lower than that of the snapshot's data.
      throw new SnapshotDeclinedException(
          "the state is at index " + state.index() + ", but the log only at " + givenIndex);
    }
    try {
      return new StateSnapshot(
          SqliteBackup.begin(writer.currentFile()),
          options,
          state,
          disk,
          snapshotPace,
          snapshotStatus);
    } catch (SQLException e) {
      snapshotStatus.failed(e);
      throw new StateException("the state cannot be fixed for a snapshot: " + e.getMessage(), e);
    }
  }

  /** See {@link StateMachine#checkSnapshot}. */
  void check(Path snapshot) throws IOException {
    SnapshotManifest manifest = SnapshotManifest.read(snapshot.resolve(SnapshotManifest.FILE));
    new SnapshotInstall(options, disk, manifest, snapshotPace).check();
    manifest.content().check(snapshot.resolve(StateDirectory.FILE));
  }

  /**
   * See {@link StateMachine#loadSnapshot}.
   *
   * @param mayWait whether to wait for disk space instead of failing
   */
  void load(Path snapshot, long index, long term, boolean mayWait)
      throws IOException, SQLException {
    AppliedState own = writer.applied();
    StateQuarantine.lossOf(own.index(), own.term(), TermStarts.readIn(snapshot))
        .ifPresent(health::condemn);
    if (own.index() >= index || health.distrust() != null) {
      return;
    }
    SnapshotManifest manifest = SnapshotManifest.read(snapshot.resolve(SnapshotManifest.FILE));
    SnapshotInstall install = new SnapshotInstall(options, disk, manifest, snapshotPace);
    install.check(index, term);
    if (manifest.state().index() <= writer.applied().index()) {
      // Nothing to install: the snapshot's additional entries are all internal to Raft and change
      // no data.
      return;
    }
    if (mayWait) {
      installWhenThereIsRoom(install, snapshot, index);
    } else {
      writer.install(install, snapshot, index, directory);
    }
    waiters.release();
  }

  /** Waits like an entry that finds the disk full, because a failure would stop this member. */
  private void installWhenThereIsRoom(SnapshotInstall install, Path snapshot, long index)
      throws IOException, SQLException {
    while (true) {
      try {
        install.requireRoom(snapshot);
        writer.install(install, snapshot, index, directory);
        shortage.end(writer.applied().index());
        return;
      } catch (DiskFullException e) {
        shortage.await(new ReplicaFault(e.getMessage(), e, true), writer.applied().index(), index);
      }
    }
  }

  void describe(Map<String, String> values) {
    snapshotStatus.describe(values);
  }
}
