package dev.lockstep.server.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sorts the nodes' directories in an archive by database. The first database archives to {@code
 * CLUSTER/NODE}, and each further one to {@code CLUSTER/_databases/ID/NODE}. Names come from the
 * manifests, so a restore needs no catalog, and finds dropped databases too.
 */
public final class ArchivedDatabases {
  private static final Logger LOG = LoggerFactory.getLogger(ArchivedDatabases.class);
  private static final String FURTHER = "_databases";

  private final Path archive;
  private final FileFetcher fetcher;
  private final List<NodeArchive> nodes = new ArrayList<>();

  /** The damaged manifests, with the directory of each. */
  private final Map<BackupException, Path> damages = new LinkedHashMap<>();

  /** Reads the manifests below an archive's root, or below any directory of the archive. */
  public ArchivedDatabases(Path archive, FileFetcher fetcher) throws IOException {
    this.archive = archive;
    this.fetcher = fetcher;
    for (Path directory : ArchiveDirectory.nodes(archive)) {
      nodes.addAll(
          NodeArchive.in(
              directory,
              ArchiveDirectory.bases(directory, damage -> damages.put(damage, directory))));
    }
    damages.keySet().forEach(damage -> LOG.warn("passed over: {}", damage.getMessage()));
  }

  /**
   * Returns the path within an archive to which a node archives a database.
   *
   * @param databaseId empty for the first database
   */
  public static String pathOf(String cluster, String databaseId, String node) {
    return databaseId.isEmpty()
        ? cluster + "/" + node
        : String.join("/", cluster, FURTHER, databaseId, node);
  }

  /** Returns the id of the database in a node's directory; empty for a first database. */
  static String databaseIdOf(Path directory) {
    Path path = directory.toAbsolutePath().normalize();
    int depth = path.getNameCount();
    return depth >= 3 && path.getName(depth - 3).toString().equals(FURTHER)
        ? path.getName(depth - 2).toString()
        : "";
  }

  /** Returns the names of all databases. */
  public List<String> names() {
    return namesOf(nodes);
  }

  /** Returns the names of the databases other than the first. */
  public List<String> furtherNames() {
    return namesOf(nodes(node -> !databaseIdOf(node.directory()).isEmpty()));
  }

  /**
   * Returns the history of a database that a restore means.
   *
   * @param name empty for the first database, or for the only one below the given directory
   * @throws BackupException if there is none, or several could be meant
   */
  public ArchivedHistory named(String name, HistoryChoice choice, PointInTime.Target target)
      throws IOException {
    return choice.among(ArchivedHistory.of(nodesOf(name), fetcher), target, fetcher);
  }

  /** Like {@link #named} for the first database, which must be there. */
  public ArchivedHistory first(HistoryChoice choice, PointInTime.Target target) throws IOException {
    if (!nodes.isEmpty() && nodes(node -> databaseIdOf(node.directory()).isEmpty()).isEmpty()) {
      throw new BackupException(archive + " has no first database: name the root of the archive");
    }
    return named("", choice, target);
  }

  /** Like {@link #named} for each database. Two that had the same name count as two. */
  public List<ArchivedHistory> each(HistoryChoice choice, PointInTime.Target target)
      throws IOException {
    List<ArchivedHistory> chosen = new ArrayList<>();
    for (String id : ids()) {
      chosen.add(choice.among(withId(id), target, fetcher));
    }
    return chosen;
  }

  private List<String> ids() {
    return nodes.stream().map(node -> databaseIdOf(node.directory())).distinct().sorted().toList();
  }

  /** Returns the histories of the database with this id, which is empty for the first database. */
  List<ArchivedHistory> withId(String databaseId) {
    return ArchivedHistory.of(
        nodes(node -> databaseIdOf(node.directory()).equals(databaseId)), fetcher);
  }

  /** Returns all histories of all databases. */
  List<ArchivedHistory> histories() {
    return ids().stream().flatMap(id -> withId(id).stream()).toList();
  }

  /** Returns the archives of a database, including those of earlier databases with its name. */
  List<NodeArchive> nodesOf(String name) throws IOException {
    List<NodeArchive> chosen =
        nodes(node ->
            name.isEmpty()
                ? databaseIdOf(node.directory()).isEmpty()
                : node.newest().database().equals(name));
    if (!chosen.isEmpty()) {
      return chosen;
    }
    for (Map.Entry<BackupException, Path> damage : damages.entrySet()) {
      // A damaged manifest may be the only one of the wanted database.
      if (nodes(node -> node.directory().equals(damage.getValue())).isEmpty()) {
        throw damage.getKey();
      }
    }
    if (nodes.isEmpty()) {
      throw new BackupException("there is no base backup in " + archive);
    } else if (name.isEmpty() && names().size() == 1) {
      return nodes;
    }
    throw whichDatabase(
        name.isEmpty() ? "several databases could be meant" : "there is no database " + name);
  }

  /** Returns the failure that lists all databases, and asks for one. */
  public BackupException whichDatabase(String why) throws IOException {
    return new BackupException(
        why
            + "; "
            + archive
            + " has:"
            + HistoryChoice.list(histories(), fetcher)
            + "choose one with --database NAME");
  }

  private List<NodeArchive> nodes(Predicate<NodeArchive> condition) {
    return nodes.stream().filter(condition).toList();
  }

  private static List<String> namesOf(List<NodeArchive> nodes) {
    return nodes.stream().map(node -> node.newest().database()).distinct().sorted().toList();
  }
}
