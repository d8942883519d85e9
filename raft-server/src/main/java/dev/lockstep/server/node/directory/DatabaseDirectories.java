package dev.lockstep.server.node.directory;

import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The data directories of a node's additional databases. Each has the layout of a node's own, and
 * appears and disappears by one rename. Calls for different ids may run concurrently.
 */
public final class DatabaseDirectories {
  /** Marks a directory that is being filled or deleted. No id contains a dot. */
  private static final String PARTIAL = ".partial";

  /** Marks a copy that may hold clients' rows, so that its creation is never given up. */
  private static final String ADMITTED = "node.admitted";

  private final Path root;
  private final FileOperations disk = new FileOperations();

  public DatabaseDirectories(Path data) {
    this.root = data.resolve(NodeConfig.DATABASES_DIRECTORY);
  }

  /** Writes the files of a new data directory. */
  public interface Filling {
    void fill(Path directory) throws IOException, SQLException, NodeStartException;
  }

  /** Returns the data directory of the additional database with this name, if the node has one. */
  public static Optional<Path> find(Path data, String name) throws IOException {
    return new DatabaseDirectories(data)
        .all().stream()
            .filter(each -> Files.exists(DataDirectory.membersOf(each, name)))
            .findFirst();
  }

  public static boolean isAdmitted(Path directory) {
    return Files.exists(directory.resolve(ADMITTED));
  }

  /** Records durably that clients may use the copy in this directory. */
  public static void admit(Path directory) throws IOException {
    Files.write(directory.resolve(ADMITTED), new byte[0]);
    new FileOperations().force(directory);
  }

  /** Lists the complete directories. */
  public List<Path> all() throws IOException {
    return list(false);
  }

  private List<Path> list(boolean partial) throws IOException {
    if (!Files.exists(root)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(root)) {
      return entries
          .filter(Files::isDirectory)
          .filter(each -> each.toString().endsWith(PARTIAL) == partial)
          .sorted()
          .toList();
    }
  }

  /** Deletes what a crash has left of creations and deletions. Call before any of those begins. */
  public void removePartial() throws IOException {
    for (Path each : list(true)) {
      disk.deleteTree(each);
    }
  }

  /** Creates the directory, unless it exists, and returns it. */
  public Path create(String id, Filling filling)
      throws IOException, SQLException, NodeStartException {
    Path directory = of(id);
    if (Files.exists(directory)) {
      return directory;
    }
    Path partial = clearPartial(id);
    try {
      filling.fill(partial);
      disk.force(partial);
      disk.rename(partial, directory);
      disk.force(root);
      return directory;
    } finally {
      clearPartial(id);
    }
  }

  /** Deletes the directory, if it exists. */
  public void delete(String id) throws IOException {
    if (Files.exists(of(id))) {
      disk.rename(of(id), clearPartial(id));
      disk.force(root);
    }
    clearPartial(id);
  }

  /** Returns the directory of a database, which need not exist. */
  public Path of(String id) {
    NodeConfig.checkName("directory", id);
    return root.resolve(id);
  }

  private Path clearPartial(String id) throws IOException {
    Path partial = root.resolve(id + PARTIAL);
    if (Files.exists(partial)) {
      disk.deleteTree(partial);
    }
    return partial;
  }
}
