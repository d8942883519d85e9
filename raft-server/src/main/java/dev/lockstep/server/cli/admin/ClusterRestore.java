package dev.lockstep.server.cli.admin;

import dev.lockstep.protocol.History;
import dev.lockstep.server.backup.BackupException;
import dev.lockstep.server.backup.HistoryChoice;
import dev.lockstep.server.cli.admin.RestoreSource.Restored;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Restores all databases of a cluster into a running one, each under its own name. Each database is
 * restored whole or not at all, and records where it came from. So a repetition recognises what is
 * done, and needs no notes of its own.
 *
 * @param except the names of databases to leave out
 */
record ClusterRestore(
    RestoreDestination destination,
    Set<String> except,
    boolean replacesOriginal,
    ClusterProgress progress) {

  /** Makes the file of one database. */
  private interface Maker {
    Restored make(RestoreDirectory directory) throws IOException, SQLException;
  }

  private record Part(String name, Maker maker) {}

  /** Restores a set of backups, of which the first database's comes first. */
  void fromBackups(List<? extends RestoreSource> backups) throws IOException, SQLException {
    requireKnown(backups.stream().map(backup -> backup.manifest().database()).toList());
    run(backups.stream().map(this::partOf).toList());
  }

  /** Restores the databases that the cluster had at a moment. */
  void fromArchive(ArchiveMoment moment, List<String> namedHistories)
      throws IOException, SQLException {
    HistoryChoice choice =
        new HistoryChoice(namedHistories, destination.historyToFill(destination.firstDatabase()));
    try (RestoreDirectory directory = new RestoreDirectory()) {
      ArchiveMoment.Cluster cluster =
          moment.cluster(choice, except, directory.file(), replacesOriginal);
      Restored first = cluster.first();
      List<Part> parts = new ArrayList<>(List.of(new Part(first.database(), unused -> first)));
      cluster.further().forEach(source -> parts.add(partOf(source)));
      run(parts);
    }
  }

  private Part partOf(RestoreSource source) {
    return new Part(
        source.manifest().database(),
        directory -> {
          source.check();
          return source.restore(directory.file(), replacesOriginal);
        });
  }

  private void requireKnown(List<String> names) throws BackupException {
    for (String name : except) {
      if (!names.contains(name)) {
        throw new BackupException("--except " + name + ": the backup has only " + names);
      }
    }
  }

  private void run(List<Part> all) throws IOException, SQLException {
    List<Part> wanted = all.stream().filter(part -> !except.contains(part.name())).toList();
    // A name that is taken must end the command before anything has changed.
    List<Part> missing = new ArrayList<>();
    for (Part part : wanted) {
      if (destination.isTaken(part.name())) {
        requireDone(part);
      } else {
        missing.add(part);
      }
    }
    // The first database comes last, because its users may begin to require a login.
    missing.sort(Comparator.comparing(part -> part.name().equals(destination.firstDatabase())));
    int done = wanted.size() - missing.size();
    for (Part part : missing) {
      progress.database(part.name(), ++done, wanted.size());
      try (RestoreDirectory directory = new RestoreDirectory()) {
        progress.done(destination.put(part.maker().make(directory), part.name()));
      }
    }
    String formerFirst = all.get(0).name();
    if (!except.contains(formerFirst) && !formerFirst.equals(destination.firstDatabase())) {
      progress.tell(
          "%s is an additional database here, so its superusers do not administer the cluster"
              .formatted(formerFirst));
    }
    progress.done(done == 1 ? "1 database is restored" : done + " databases are restored");
  }

  /** Throws unless an earlier run has restored exactly this. */
  private void requireDone(Part part) throws IOException, SQLException {
    History running = destination.historyOf(part.name());
    if (running.ancestors().isEmpty()) {
      throw RestoreDestination.taken(part.name());
    }
    progress.database(part.name());
    try (RestoreDirectory directory = new RestoreDirectory()) {
      Restored restored = part.maker().make(directory);
      if (restored.provenance().filter(source -> source.isRecordedIn(running)).isEmpty()) {
        throw RestoreDestination.taken(part.name());
      }
      progress.done(
          part.name()
              + " was restored before"
              + RestoreSource.upTo(restored.state())
              + ", and is left as it is now");
    }
  }
}
