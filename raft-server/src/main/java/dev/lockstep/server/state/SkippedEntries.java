package dev.lockstep.server.state;

import dev.lockstep.server.disk.FileOperations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Log entries that crash every node, and that an operator has marked to fail without running. A
 * file beside the state directory lists one index per line. The file must be identical on all
 * nodes, or their data would diverge.
 */
public final class SkippedEntries {
  private static final String SUFFIX = ".skipped";

  private SkippedEntries() {}

  /**
   * Adds an index to the file.
   *
   * @param state the state directory of a closed replica
   */
  public static void add(Path state, long index) throws IOException {
    Set<Long> all = new TreeSet<>(read(state));
    all.add(index);
    List<String> lines = all.stream().map(String::valueOf).toList();
    Path file = fileOf(state);
    Path unfinished = file.resolveSibling(file.getFileName() + ".new");
    FileOperations disk = new FileOperations();
    Files.write(unfinished, lines);
    disk.force(unfinished);
    disk.rename(unfinished, file);
    disk.force(file.getParent());
  }

  public static Set<Long> read(Path state) throws IOException {
    Set<Long> all = new HashSet<>();
    if (Files.exists(fileOf(state))) {
      for (String line : Files.readAllLines(fileOf(state))) {
        try {
          all.add(Long.parseLong(line));
        } catch (NumberFormatException e) {
          throw new IOException(fileOf(state) + " has a line that is no index: " + line, e);
        }
      }
    }
    return all;
  }

  private static Path fileOf(Path state) {
    return state.resolveSibling(state.getFileName() + SUFFIX);
  }
}
