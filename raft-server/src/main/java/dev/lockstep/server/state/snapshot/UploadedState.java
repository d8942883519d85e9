package dev.lockstep.server.state.snapshot;

import dev.lockstep.server.log.SnapshotRules;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Prepares an uploaded backup for {@link RestoredState}. Only a leader does this. */
public final class UploadedState {
  private UploadedState() {}

  /**
   * Converts a backup into a state that fits the running database. The leader does this before the
   * file enters the log, because the conversion is not deterministic.
   *
   * @param directory contains only the file named by {@link StateCopy#fileIn}
   */
  public static void prepare(Path directory, Path running, boolean first)
      throws IOException, SQLException {
    try (Connection reader = Connections.reader(running);
        SqliteWriter backup = SqliteWriter.open(StateCopy.fileIn(directory))) {
      // SQLite cannot change the page size of a file in WAL mode.
      long pageBytes = RestoredState.number(reader, "PRAGMA page_size");
      if (pageBytes != RestoredState.number(backup.connection(), "PRAGMA page_size")) {
        RestoredState.execute(backup, "PRAGMA journal_mode = DELETE");
        RestoredState.execute(backup, "PRAGMA page_size = " + pageBytes);
        RestoredState.execute(backup, "VACUUM");
      }
    }
    // Read the provenance as the replicas will, and put it back for them.
    Optional<Provenance> provenance = Provenance.takeFrom(StateCopy.fileIn(directory));
    try (Connection reader = Connections.reader(running)) {
      int format = StateConnection.readFormat(reader);
      InitialState.found(
          directory,
          new StateOptions(directory, "", "", SnapshotRules.DEFAULT_BYTES_PER_SECOND, format),
          !first);
    }
    if (provenance.isPresent()) {
      provenance.get().writeTo(StateCopy.fileIn(directory));
    }
  }
}
