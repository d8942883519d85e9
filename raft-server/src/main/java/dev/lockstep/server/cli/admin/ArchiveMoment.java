package dev.lockstep.server.cli.admin;

import dev.lockstep.server.backup.ArchivedCluster;
import dev.lockstep.server.backup.ArchivedDatabases;
import dev.lockstep.server.backup.ArchivedHistory;
import dev.lockstep.server.backup.BackupSource;
import dev.lockstep.server.backup.HistoryChoice;
import dev.lockstep.server.backup.PointInTime;
import dev.lockstep.server.backup.Verification;
import dev.lockstep.server.state.AppliedState;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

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
            new Reports(history.database(), progress));
    return new RestoreSource.OfArchive(moment, moment.bases(history), progress);
  }

  /** The databases of a cluster: the first is restored, since only it can list the others. */
  record Cluster(RestoreSource.Restored first, List<RestoreSource.OfArchive> further) {}

  /**
   * Finds the databases that the cluster had at this moment.
   *
   * @param except the names of databases to leave out
   * @param file where the first database is restored
   */
  Cluster cluster(HistoryChoice choice, Set<String> except, Path file, boolean replacesOriginal)
      throws IOException, SQLException {
    ArchivedDatabases databases = new ArchivedDatabases(archive.path(), archive);
    ArchivedHistory firstHistory = databases.first(choice, target);
    progress.database(firstHistory.database());
    RestoreSource.Restored first = of(firstHistory).restore(file, replacesOriginal);
    ArchivedCluster cluster = ArchivedCluster.of(file, databases, archive, choice, target, except);
    List<ArchivedHistory> chosen = new ArrayList<>(List.of(firstHistory));
    List<RestoreSource.OfArchive> further = new ArrayList<>();
    for (ArchivedHistory history : cluster.further()) {
      RestoreSource.OfArchive source = of(history);
      source.moment().existedAtTarget();
      chosen.add(history);
      further.add(source);
    }
    choice.requireUsed(chosen);
    for (String name : cluster.unlisted()) {
      progress.tell(
          "the archive also has a database %s, which %s does not list; --into HOST:PORT/%s restores it"
              .formatted(name, first.database(), name));
    }
    return new Cluster(first, further);
  }

  private record Reports(String database, ClusterProgress progress)
      implements PointInTime.Progress {
    @Override
    public void applied(AppliedState state) {
      progress.at(
          "applying log entries",
          ": at index "
              + state.index()
              + (state.clockMillis() == 0 ? "" : ", " + Instant.ofEpochMilli(state.clockMillis())));
    }

    @Override
    public void notice(String text) {
      progress.tell(database + ": " + text);
    }
  }
}
