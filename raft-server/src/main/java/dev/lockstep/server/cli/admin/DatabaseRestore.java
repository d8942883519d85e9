package dev.lockstep.server.cli.admin;

import dev.lockstep.server.backup.ArchivedDatabases;
import dev.lockstep.server.backup.ArchivedHistory;
import dev.lockstep.server.backup.BackupException;
import dev.lockstep.server.backup.HistoryChoice;
import dev.lockstep.server.cli.admin.RestoreSource.Restored;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.runtime.NewCluster;
import dev.lockstep.server.state.NewerFormatException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Restores one database, as the first node of a new cluster or into a running cluster.
 *
 * @param database the value of {@code --database}; empty if it was not given
 */
record DatabaseRestore(
    String database,
    List<String> namedHistories,
    boolean replacesOriginal,
    ClusterProgress progress) {

  /** Finds what a new cluster is made of: the named database, or else the first. */
  RestoreSource forNewCluster(ArchiveMoment moment) throws IOException {
    ArchivedDatabases archive = new ArchivedDatabases(moment.archive().path(), moment.archive());
    List<String> others = archive.furtherNames();
    boolean chooses = !others.isEmpty() && archive.names().size() > 1;
    if (database.isEmpty() && chooses) {
      progress.tell(
          "using the first database; --database chooses another, and --all takes them all: "
              + String.join(", ", others));
    }
    // If there is nothing to choose from, --database only names the new cluster's database.
    return find(moment, archive, chooses || archive.names().contains(database) ? database : "", "");
  }

  /** Finds what a database of a running cluster is made of: the named one, or else its namesake. */
  RestoreSource forDatabase(ArchiveMoment moment, RestoreDestination destination, String name)
      throws IOException {
    ArchivedDatabases archive = new ArchivedDatabases(moment.archive().path(), moment.archive());
    String chosen = database.isEmpty() && archive.names().contains(name) ? name : database;
    if (chosen.isEmpty() && archive.names().size() > 1) {
      throw archive.whichDatabase("several databases could be meant");
    }
    if (destination.isTaken(name)) {
      throw RestoreDestination.taken(name);
    }
    return find(moment, archive, chosen, destination.historyToFill(name));
  }

  private RestoreSource find(
      ArchiveMoment moment, ArchivedDatabases archive, String name, String historyToFill)
      throws IOException {
    HistoryChoice choice = new HistoryChoice(namedHistories, historyToFill);
    ArchivedHistory history = archive.named(name, choice, moment.target());
    choice.requireUsed(List.of(history));
    return moment.of(history);
  }

  /** Creates the data directory of a new cluster's first node. */
  void asNewCluster(RestoreSource source, NodeConfig config)
      throws IOException, SQLException, NodeStartException {
    String former = source.manifest().database();
    if (!config.database().equals(former)) {
      progress.tell("restoring " + former + " under the name " + config.database());
    }
    source.check();
    AtomicReference<Restored> restored = new AtomicReference<>();
    try {
      NewCluster.create(
          config,
          file -> {
            restored.set(source.restore(file, replacesOriginal));
            restored.get().recordProvenance();
            progress.at("writing the node's data directory", "");
          });
    } catch (NewerFormatException e) {
      throw new BackupException(
          source.file()
              + " was made by Lockstep "
              + source.manifest().lockstepVersion()
              + ": "
              + e.getMessage(),
          e);
    }
    progress.done(
        "%s is node %s of cluster %s now%s"
            .formatted(
                config.dataDirectory(),
                config.node(),
                config.cluster(),
                RestoreSource.upTo(restored.get().state())));
  }

  /** Creates, fills or sets back a database of a running cluster. */
  void into(RestoreSource source, RestoreDestination destination, String name, boolean setBack)
      throws IOException, SQLException {
    String former = source.manifest().database();
    if (!database.isEmpty() && !database.equals(former)) {
      throw new BackupException("this is a backup of " + former + ", not of " + database);
    } else if (setBack && database.isEmpty() && !name.equals(former)) {
      throw new BackupException(
          "this is a backup of %s, not of %s; if it is meant, add --database %s"
              .formatted(former, name, former));
    }
    destination.requireFree(name);
    source.check();
    try (RestoreDirectory directory = new RestoreDirectory()) {
      progress.done(destination.put(source.restore(directory.file(), replacesOriginal), name));
    }
  }
}
