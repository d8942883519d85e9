package dev.lockstep.server.cli.admin;

import dev.lockstep.server.backup.ArchiveSurvey;
import dev.lockstep.server.backup.ArchivedDatabases;
import dev.lockstep.server.backup.ArchivedHistory;
import dev.lockstep.server.backup.BackupSource;
import dev.lockstep.server.backup.HistoryChoice;
import dev.lockstep.server.backup.PointInTime;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/** Checks and lists the files of an archive, and then takes a restore's steps without a replay. */
record ArchiveVerification(ArchiveMoment moment, HistoryChoice choice) {
  /**
   * Checks the restore of one database.
   *
   * @param database if empty, every database up to its end, or the first up to a given moment
   */
  void ofDatabase(String database) throws IOException {
    survey(database);
    ArchivedDatabases archive = new ArchivedDatabases(moment.archive().path(), moment.archive());
    List<ArchivedHistory> chosen =
        database.isEmpty() && moment.target().equals(PointInTime.Target.LATEST)
            ? archive.each(choice, moment.target())
            : List.of(archive.named(database, choice, moment.target()));
    choice.requireUsed(chosen);
    for (ArchivedHistory history : chosen) {
      moment.progress().done(moment.of(history).verify());
    }
  }

  /** Checks the restore of a cluster. That replays the first database, which lists the others. */
  void ofCluster(Set<String> except) throws IOException, SQLException {
    survey("");
    try (RestoreDirectory directory = new RestoreDirectory()) {
      ArchiveMoment.Cluster cluster = moment.cluster(choice, except, directory.file(), false);
      RestoreSource.Restored first = cluster.first();
      moment
          .progress()
          .done(first.database() + " can be restored" + RestoreSource.upTo(first.state()));
      for (RestoreSource.OfArchive source : cluster.further()) {
        moment.progress().database(source.manifest().database());
        moment.progress().done(source.verify());
      }
    }
  }

  private void survey(String database) throws IOException {
    BackupSource source = moment.archive();
    ClusterProgress progress = moment.progress();
    progress.done(
        source.inWords(
            ArchiveSurvey.of(
                source.path(), database, source, what -> progress.at(source.inWords(what), ""))));
  }
}
