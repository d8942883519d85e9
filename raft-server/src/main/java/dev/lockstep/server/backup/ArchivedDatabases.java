package dev.lockstep.server.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sorts the nodes' directories in an archive by database. The first database archives to {@code
 * CLUSTER/NODE}, and each further one to {@code CLUSTER/_databases/ID/NODE}. Names come from the
 * manifests, so a restore needs no catalog, and finds dropped databases too.
 */
public final class ArchivedDatabases {
  private static final String FURTHER = "_databases";

  /** One node's directory. Its names are empty if all of its manifests are damaged. */
  private record Part(Path directory, boolean further, String cluster, String database) {}

  private final Path archive;
  private final List<Part> parts = new ArrayList<>();

  /** Reads the manifests below an archive's root, or below any directory of the archive. */
  public ArchivedDatabases(Path archive) throws IOException {
    this.archive = archive;
    for (Path directory : ArchiveDirectory.nodes(archive)) {
      Path relative = archive.relativize(directory);
      int depth = relative.getNameCount();
      Optional<BackupManifest> manifest =
          ArchiveDirectory.bases(directory, damage -> {}).stream()
              .map(BackupFile::manifest)
              .findFirst();
      parts.add(
          new Part(
              directory,
              depth >= 3 && relative.getName(depth - 3).toString().equals(FURTHER),
              manifest.map(BackupManifest::cluster).orElse(""),
              manifest.map(BackupManifest::database).orElse("")));
    }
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

  /** Whether two nodes' directories are below the same database id. */
  static boolean haveSameId(Path one, Path other) {
    Path database = one.toAbsolutePath().normalize().getParent();
    return database != null
        && database.equals(other.toAbsolutePath().normalize().getParent())
        && database.getParent() != null
        && database.getParent().endsWith(FURTHER);
  }

  /** Returns the names of the databases other than the first. */
  public List<String> furtherNames() {
    // If the given directory is "_databases" itself, the paths do not show that.
    boolean allFurther = parts.stream().noneMatch(Part::further) && areOfSeveralDatabases(parts);
    return namesOf(parts.stream().filter(part -> allFurther || part.further()));
  }

  /**
   * Returns the directories of a database, including those of earlier databases with its name.
   *
   * @param name empty for the first database, or for the only one below the given directory
   */
  List<Path> directoriesOf(String name) throws BackupException {
    List<Part> chosen =
        parts.stream()
            .filter(part -> name.isEmpty() ? !part.further() : part.database().equals(name))
            .toList();
    if ((chosen.isEmpty() && !parts.isEmpty()) || areOfSeveralDatabases(chosen)) {
      throw new BackupException(
          (name.isEmpty() ? "give --database" : "there is no database " + name)
              + ": "
              + archive
              + " has "
              + String.join(", ", namesOf(parts.stream())));
    }
    return chosen.stream().map(Part::directory).toList();
  }

  /** Different names alone prove nothing: a restore may have renamed the first database. */
  private static boolean areOfSeveralDatabases(List<Part> parts) {
    return namesOf(parts.stream()).size() > 1
        && parts.stream().map(part -> part.directory().getParent()).distinct().count() > 1
        && parts.stream().map(Part::cluster).filter(name -> !name.isEmpty()).distinct().count()
            == 1;
  }

  private static List<String> namesOf(Stream<Part> parts) {
    return parts.map(Part::database).filter(name -> !name.isEmpty()).distinct().sorted().toList();
  }
}
