package dev.lockstep.testkit.soak;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Searches the nodes' logs for a state that went wrong by itself. Nodes repair such a state, so no
 * other check might notice it.
 */
final class NodeLogs {
  private static final Pattern WITHDRAWN =
      Pattern.compile(" ERROR .*database (\\S+) is not served from this state");

  private final Path directory;
  private final SoakReport report;
  private final Map<String, Long> bytesChecked = new HashMap<>();

  /** The database whose copy has been damaged on a node since the last check. */
  private final Map<String, String> damaged = new HashMap<>();

  private final Set<String> formerMembers = new HashSet<>();
  private final Set<List<String>> everDamaged = new HashSet<>();

  NodeLogs(Path directory, SoakReport report) {
    this.directory = directory;
    this.report = report;
  }

  /** Lets a node take this copy out of service until the next check. */
  void expectDamage(String node, String database) {
    damaged.put(node, database);
    everDamaged.add(List.of(node, database));
  }

  /** Lets a node give up the copies of a former member until the next check. */
  void expectFormerMember(String node) {
    formerMembers.add(node);
    SoakCluster.DATABASES.forEach(database -> everDamaged.add(List.of(node, database)));
  }

  boolean wasEverDamaged(String node, String database) {
    return everDamaged.contains(List.of(node, database));
  }

  /** Checks the lines that are new since the last call. */
  void check(List<String> nodes) throws IOException {
    for (String node : nodes) {
      newLines(node).forEach(line -> check(node, line));
    }
    damaged.clear();
    formerMembers.clear();
  }

  private void check(String node, String line) {
    if (line.contains(" ERROR ")) {
      report.count("Errors other than conflicts", "in " + node + ".log");
    }
    if (formerMembers.contains(node) && line.contains("holds the data of a former member")) {
      return;
    }
    Matcher withdrawn = WITHDRAWN.matcher(line);
    boolean wrong =
        withdrawn.find()
            ? !withdrawn.group(1).equals(damaged.get(node))
            : line.contains("has diverged") && !damaged.containsKey(node);
    if (wrong || line.contains("OutOfMemoryError")) {
      report.violation(node + ".log", line);
    }
  }

  private List<String> newLines(String node) throws IOException {
    try (InputStream log = Files.newInputStream(directory.resolve(node + ".log"))) {
      log.skipNBytes(bytesChecked.getOrDefault(node, 0L));
      String text = new String(log.readAllBytes(), StandardCharsets.ISO_8859_1);
      String complete = text.substring(0, text.lastIndexOf('\n') + 1);
      bytesChecked.merge(node, (long) complete.length(), Long::sum);
      return complete.lines().toList();
    }
  }
}
