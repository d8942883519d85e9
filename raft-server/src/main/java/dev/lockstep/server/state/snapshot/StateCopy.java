package dev.lockstep.server.state.snapshot;

import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StateDirectory;
import dev.lockstep.server.state.StateException;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.sql.file.SqliteBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/**
 * A copy of a replica's database outside the replica's directory. Like a snapshot, it consists of a
 * database file and a manifest.
 *
 * @param directory the directory that contains only this copy
 * @param state the copy's position in the log
 */
public record StateCopy(Path directory, AppliedState state) {

  /** The database file. */
  public Path file() {
    return fileIn(directory);
  }

  /** Returns the path of the database file within a copy's directory. */
  public static Path fileIn(Path directory) {
    return directory.resolve(StateDirectory.FILE);
  }

  public static StateCopy write(
      SqliteBackup backup,
      Path directory,
      StateOptions options,
      FileOperations disk,
      SqliteBackup.Progress progress)
      throws IOException, SQLException {
    backup.copyTo(fileIn(directory), progress);
    return complete(directory, options, disk);
  }

  /**
   * Verifies a downloaded database file and adds its manifest. Discard the file on any failure.
   *
   * @param expected the log position that the sender announced
   * @throws StateException if the file does not hold the expected state
   */
  public static StateCopy received(Path directory, StateOptions options, AppliedState expected)
      throws IOException, SQLException {
    StateCopy copy = complete(directory, options, new FileOperations());
    if (!copy.state().equals(expected)) {
      throw new StateException(
          "the received state holds " + copy.state() + ", the sender said " + expected);
    }
    return copy;
  }

  static StateCopy complete(Path directory, StateOptions options, FileOperations disk)
      throws IOException, SQLException {
    Path file = fileIn(directory);
    AppliedState state;
    try (StateConnection connection = StateConnection.open(file, options)) {
      state = connection.readApplied();
    }
    Path manifest = directory.resolve(SnapshotManifest.FILE);
    new SnapshotManifest(options.clusterId(), options.database(), state, FileChecksum.of(file))
        .write(manifest);
    disk.force(file);
    disk.force(manifest);
    disk.force(directory);
    return new StateCopy(directory, state);
  }

  /** Deletes a copy's directory, if it exists. The copy may be incomplete. */
  public static void remove(Path directory) throws IOException {
    if (Files.exists(directory)) {
      new FileOperations().deleteTree(directory);
    }
  }
}
