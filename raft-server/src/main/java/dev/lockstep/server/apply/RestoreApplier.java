package dev.lockstep.server.apply;

import dev.lockstep.protocol.History;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.RestoreUpload;
import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.SetAside;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.state.StoredHistory;
import dev.lockstep.server.state.StoredUpload;
import dev.lockstep.server.state.snapshot.RestoredState;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.sql.file.SqliteBackup;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;

/**
 * Applies a {@link RestoreUpload}. The new state, which includes the entry's index, is built in a
 * second file and then written over the database in one SQLite transaction. So a crash leaves the
 * old state or the new one, and readers see the restore like a change of the schema. Confined to
 * the apply thread.
 */
final class RestoreApplier {
  /** The new state is written to its own file, and then to the WAL. */
  private static final int COPIES = 2;

  private final StateOptions options;

  /** A directory that the replica deletes when it opens. */
  private final Path work;

  /**
   * The entry before which the state was last set aside. A retry makes no second copy, even if the
   * operator has deleted the first to make room.
   */
  private long keptIndex;

  RestoreApplier(StateOptions options) {
    this.options = options;
    this.work = options.directory().resolve("restore");
  }

  /** Returns why the command changes nothing, or null if it must be carried out. */
  static Failed refusal(RestoreUpload command, StateConnection connection) throws SQLException {
    long stored = StoredUpload.bytesOf(connection.writer(), command.token());
    if (stored == 0 || stored != command.totalBytes()) {
      return refused("another restore of " + command.database() + " has begun meanwhile");
    }
    return command.setBack() || RestoredState.isEmpty(connection.writer().connection())
        ? null
        : refused("the database " + command.database() + " is not empty");
  }

  private static Failed refused(String why) {
    return new Failed(Cause.STATEMENT, SqlState.NOT_IN_PREREQUISITE_STATE.code(), why);
  }

  /**
   * Replaces the content of the file. The caller must then open its connection anew.
   *
   * @return the state after the entry
   */
  AppliedState apply(
      PendingCommand pending, AppliedState before, StateConnection connection, Path file)
      throws SQLException {
    RestoreUpload command = (RestoreUpload) pending.command();
    AppliedState after = after(pending, before);
    try {
      try {
        if (keptIndex != pending.index()
            && !RestoredState.isEmpty(connection.writer().connection())) {
          setAside(file, connection, command, before);
          keptIndex = pending.index();
        }
        Path restored = StateCopy.fileIn(emptyWorkDirectory(COPIES * command.totalBytes()));
        StoredUpload.writeTo(connection.writer(), restored);
        RestoredState.merge(
            restored,
            connection.writer().connection(),
            connection.cluster().readUsers(),
            after,
            options);
        RestoredState.install(restored, file);
        if (connection.readApplied().index() != pending.index()) {
          // SQLite's driver reports no error if the disk fills during that copy.
          DiskSpace.require(work, Files.size(restored), "the restore");
        }
      } finally {
        StateCopy.remove(work);
      }
    } catch (IOException e) {
      throw new ReplicaFault(
          "the restore cannot be stored: " + e.getMessage(), e, e instanceof DiskFullException);
    }
    pending.setResult(CommandResult.Done.INSTANCE);
    return after;
  }

  private static AppliedState after(PendingCommand pending, AppliedState before) {
    WireWriter result = new WireWriter(Long.BYTES, Long.BYTES);
    CommandResult.Done.INSTANCE.encode(result);
    return new AppliedState(
        pending.index(),
        pending.entry().term(),
        pending.command().clockAfter(before.clockMillis()),
        before.digest().next(pending.index(), result.buffer(), result.size()));
  }

  private void setAside(
      Path file, StateConnection connection, RestoreUpload command, AppliedState before)
      throws IOException, SQLException {
    FileOperations disk = new FileOperations();
    SetAside aside = new SetAside(options.directory().resolveSibling("condemned"), disk);
    SetAside.Note note =
        new SetAside.Note(
            options.database(),
            StoredHistory.of(connection.writer().connection()).map(History::name).orElse(""),
            before.index(),
            "set back by a restore at " + Instant.ofEpochMilli(command.clockMillis()),
            SetAside.Retention.KEEP);
    if (aside.list().stream().anyMatch(copy -> copy.note().equals(note))) {
      // The copy was made before a crash.
      return;
    }
    try (SqliteBackup backup = SqliteBackup.begin(file)) {
      backup.copyTo(StateCopy.fileIn(emptyWorkDirectory(backup.sizeBytes())));
    }
    disk.force(work);
    aside.keep(work, note);
  }

  private Path emptyWorkDirectory(long neededBytes) throws IOException {
    StateCopy.remove(work);
    DiskSpace.require(Files.createDirectories(work), neededBytes, "the restore");
    return work;
  }
}
