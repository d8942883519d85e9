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
 * A copy of a replica's state outside of its own directory, in the form of a snapshot: a file and a
 * manifest.
 *
 * @param directory holds nothing else
 * @param state what the copy holds
 */
public record StateCopy(Path directory, AppliedState state) {

  /** The database file. */
  public Path file() {
    return fileIn(directory);
  }

  /** Where the database file of a copy in this directory is. */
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
   * @param expected what the sender said that it holds
   * @throws StateException if it is not the state it should be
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

  /** Removes the copy, whatever there is of it. */
  public static void remove(Path directory) throws IOException {
    if (Files.exists(directory)) {
      new FileOperations().deleteTree(directory);
    }
  }
}
