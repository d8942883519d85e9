package dev.lockstep.server.backup;

import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The additional databases that a cluster had at a moment. The catalog in the restored first
 * database says which they were, by id, so that a name which was used twice is no problem.
 *
 * @param further the history of each
 * @param unlisted the names of archived databases that the catalog has never heard of
 */
public record ArchivedCluster(List<ArchivedHistory> further, List<String> unlisted) {
  /**
   * Finds the additional databases in the archive.
   *
   * @param first the first database, restored to the target
   * @param except the names of databases to leave out
   * @throws BackupException if the archive lacks a database at the target
   */
  public static ArchivedCluster of(
      Path first,
      ArchivedDatabases archive,
      FileFetcher fetcher,
      HistoryChoice choice,
      PointInTime.Target target,
      Set<String> except)
      throws IOException, SQLException {
    DatabaseCatalog catalog;
    try (Connection connection = Connections.unchanging(first)) {
      catalog = DatabaseCatalog.read(connection);
    }
    for (String name : except) {
      if (catalog.named(name).isEmpty() && !archive.names().contains(name)) {
        throw new BackupException("--except " + name + ": the cluster had no such database");
      }
    }
    List<ArchivedHistory> further = new ArrayList<>();
    for (DatabaseEntry entry : catalog.live()) {
      // A database that was still being created had no clients, and so no data of its own.
      if (entry.admitsClients() && !except.contains(entry.name())) {
        further.add(historyOf(entry, archive.withId(entry.id()), fetcher, choice, target));
      }
    }
    List<String> unlisted =
        archive.histories().stream()
            .filter(history -> history.existedAt(target.time()))
            .filter(history -> isUnknown(history, catalog))
            .map(ArchivedHistory::database)
            .distinct()
            .toList();
    return new ArchivedCluster(further, unlisted);
  }

  private static boolean isUnknown(ArchivedHistory history, DatabaseCatalog catalog) {
    String id = ArchivedDatabases.databaseIdOf(history.nodes().get(0).directory());
    return !id.isEmpty()
        && catalog.withId(id).isEmpty()
        && catalog.named(history.database()).isEmpty();
  }

  private static ArchivedHistory historyOf(
      DatabaseEntry entry,
      List<ArchivedHistory> histories,
      FileFetcher fetcher,
      HistoryChoice choice,
      PointInTime.Target target)
      throws IOException {
    String advice = "; --except " + entry.name() + " restores the others";
    if (histories.isEmpty()) {
      throw new BackupException(
          "the cluster had the database " + entry.name() + ", but the archive lacks it" + advice);
    }
    ArchivedHistory history = choice.among(histories, target, fetcher);
    if (!history.canReach(target)) {
      throw new BackupException(
          "the archive of " + entry.name() + " begins later, at " + history.begin() + advice);
    }
    return history;
  }
}
