package dev.lockstep.server.cli.admin;

import dev.lockstep.server.backup.ArchivedHistory;
import dev.lockstep.server.backup.BackupSource;
import dev.lockstep.server.backup.PointInTime;
import dev.lockstep.server.backup.Verification;
import java.io.IOException;
import java.time.Instant;

/** The moment of an archive to which {@code lockstep restore} goes back. */
record ArchiveMoment(
    BackupSource archive,
    PointInTime.Target target,
    Verification verification,
    ClusterProgress progress) {

  /** Returns a history at this moment. */
  RestoreSource.OfArchive of(ArchivedHistory history) throws IOException {
    PointInTime moment =
        new PointInTime(
            archive.path(),
            archive,
            target,
            verification,
            state ->
                progress.at(
                    "applying log entries",
                    ": at index "
                        + state.index()
                        + ", "
                        + Instant.ofEpochMilli(state.clockMillis())));
    return new RestoreSource.OfArchive(moment, moment.bases(history), progress);
  }
}
