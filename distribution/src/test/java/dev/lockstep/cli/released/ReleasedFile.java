package dev.lockstep.cli.released;

import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * A database that a release has filled, by {@code .ci/released-file}: its node's data directory, a
 * backup and its archive. Each script that it ran has a file of {@link Check}s with the same name.
 */
enum ReleasedFile {
  OF_0_2_0("0.2.0", "0.2.0", "addresses"),
  OF_0_3_0("0.3.0", "0.2.0", "addresses", "0.3.0"),
  OF_0_4_0("0.4.0", "0.2.0", "addresses", "0.3.0", "0.4.0"),
  OF_0_4_0_WITH_DIALECT("0.4.0-dialect", "schema", "0.2.0", "addresses", "0.3.0", "0.4.0"),
  OF_0_4_0_WITH_OLD_TYPES("0.4.0-types", "decimals", "ranges"),
  OF_0_5_0("0.5.0", "0.2.0", "plain", "0.3.0", "0.4.0", "postgresql", "0.5.0"),
  OF_0_5_0_WITHOUT_TIMESTAMPS("0.5.0-timeless", "timeless"),
  OF_0_5_0_IN_SQLITE_MODE("0.5.0-sqlite", "sqlite");

  static final Duration PATIENCE = Duration.ofMinutes(3);

  private final String name;

  @SuppressWarnings("ImmutableEnumChecker")
  private final List<String> scripts;

  ReleasedFile(String name, String... scripts) {
    this.name = name;
    this.scripts = List.of(scripts);
  }

  boolean hasTimestamps() {
    return has("0.2.0");
  }

  boolean has(String script) {
    return scripts.contains(script);
  }

  /** Returns the checks of all scripts. They change rows, so they hold once for each copy. */
  List<Check> checks() throws IOException {
    List<Check> checks = new ArrayList<>();
    for (String script : scripts) {
      checks.addAll(Check.allOf(script));
    }
    return checks;
  }

  /** Starts a node of today on a copy of the data directory, and waits until it is upgraded. */
  LocalCluster start(Path directory) throws IOException, NodeStartException {
    LocalCluster cluster = LocalCluster.start(directory, 1);
    try {
      replaceDataOfFirstNode(cluster, directory);
      new OldDatabase(this, cluster.jdbcUrl()).awaitMigration();
      return cluster;
    } catch (IOException | NodeStartException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  /** Starts the only node of a cluster again, on a copy of the data directory. */
  void replaceDataOfFirstNode(LocalCluster cluster, Path directory)
      throws IOException, NodeStartException {
    cluster.stop("n1");
    Files.move(directory.resolve("n1"), directory.resolve("unused"));
    unpack(directory.resolve("n1"));
    cluster.startElsewhere("n1");
  }

  /** Copies the data directory to a place, and returns that place. */
  Path unpack(Path place) throws IOException {
    return unzip(name + ".zip", place);
  }

  /** Copies {@code backup.db} and {@code archive} into a directory, and returns it. */
  Path unpackCopies(Path directory) throws IOException {
    return unzip(name + "-copies.zip", directory);
  }

  /** Copies the dump into a directory, and returns the file. Only some files have a dump. */
  Path unpackDump(Path directory) throws IOException {
    Path file = directory.resolve("dump.sql");
    try (InputStream dump = ReleasedFile.class.getResourceAsStream(name + ".dump")) {
      Files.copy(dump, file);
    }
    return file;
  }

  static Path unzip(String zip, Path directory) throws IOException {
    try (ZipInputStream in = new ZipInputStream(ReleasedFile.class.getResourceAsStream(zip))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (!entry.isDirectory()) {
          Path file = directory.resolve(entry.getName());
          Files.createDirectories(file.getParent());
          Files.copy(in, file);
        } else {
          Files.createDirectories(directory.resolve(entry.getName()));
        }
      }
    }
    return directory;
  }
}
