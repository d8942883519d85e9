package dev.lockstep.cli.released;

import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.state.StateDirectory;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The data directory of a node that a release has filled in the standard mode, by {@code
 * .ci/released-file}. Each script that it ran has a file of {@link Check}s with the same name.
 */
enum ReleasedFile {
  OF_0_2_0("0.2.0", "sqlMode=standard", "0.2.0", "addresses"),
  OF_0_3_0("0.3.0", "sqlMode=standard", "0.2.0", "addresses", "0.3.0"),
  OF_0_4_0("0.4.0", "sqlMode=standard", "0.2.0", "addresses", "0.3.0", "0.4.0"),
  OF_0_4_0_WITH_DIALECT(
      "0.4.0-dialect", "dialect=postgresql", "schema", "0.2.0", "addresses", "0.3.0", "0.4.0");

  private final String zip;
  private final String properties;

  @SuppressWarnings("ImmutableEnumChecker")
  private final List<String> scripts;

  ReleasedFile(String name, String properties, String... scripts) {
    this.zip = name + ".zip";
    this.properties = properties;
    this.scripts = List.of(scripts);
  }

  /** Returns the URL's properties with which the file was written. */
  String properties() {
    return properties;
  }

  /** Returns the checks of all scripts. They change rows, so they hold once for each copy. */
  List<Check> checks() throws IOException {
    List<Check> checks = new ArrayList<>();
    for (String script : scripts) {
      try (InputStream text = ReleasedFile.class.getResourceAsStream(script + ".checks")) {
        checks.addAll(Check.allIn(new String(text.readAllBytes(), StandardCharsets.UTF_8)));
      }
    }
    return checks;
  }

  /** Starts a node of today on a copy of the data directory, and waits for today's format. */
  LocalCluster start(Path directory) throws IOException, NodeStartException {
    LocalCluster cluster = LocalCluster.start(directory, 1);
    cluster.stop("n1");
    Files.move(directory.resolve("n1"), directory.resolve("unused"));
    unpack(directory.resolve("n1"));
    cluster.startElsewhere("n1");
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofMillis(20))
        .until(
            () -> cluster.status("n1").values(),
            status -> status.get("format").equals(status.get("format.agreed")));
    return cluster;
  }

  /** Copies the data directory to a place, and returns that place. */
  Path unpack(Path data) throws IOException {
    try (ZipInputStream in = new ZipInputStream(ReleasedFile.class.getResourceAsStream(zip))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        Path file = data.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(file);
        } else {
          Files.copy(in, file);
        }
      }
    }
    return data;
  }

  /** Returns SQLite's definitions of the user's objects in the directory of a stopped node. */
  static List<String> storedForms(Path data) throws IOException, SQLException {
    List<Path> states = StateDirectory.numberedIn(data.resolve("shop/state"));
    Path file = states.get(states.size() - 1).resolve(StateDirectory.FILE);
    try (Connection sqlite = DriverManager.getConnection("jdbc:sqlite:" + file)) {
      return Check.run(
          sqlite, "SELECT name, sql FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*'");
    }
  }
}
