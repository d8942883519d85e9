package dev.lockstep.server.backup;

import dev.lockstep.server.disk.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Empty files {@code <index>.gap} that mark missing archive entries until a base backup covers
 * them. A marker is written before the first entry after its gap, so that a crash cannot hide the
 * gap.
 */
final class GapMarkers {
  private static final String SUFFIX = ".gap";

  private GapMarkers() {}

  /**
   * Durably creates a marker file, which records that the archive lacks a range of log entries
   * ending at {@code index}.
   */
  static void put(Path directory, long index) throws IOException {
    Path marker = directory.resolve(String.format(Locale.ROOT, "%019d%s", index, SUFFIX));
    if (!Files.exists(marker)) {
      Files.createFile(marker);
      Fsync.force(directory);
    }
  }

  /**
   * Returns the log index that a base backup must reach to cover all gaps, or 0 if there are none.
   */
  static long newest(Path directory) throws IOException {
    return markers(directory).stream().mapToLong(GapMarkers::indexOf).max().orElse(0);
  }

  /**
   * Deletes the marker files of the archive's gaps that end at or before the log index. Once there
   * is a base backup at that index, a restore from it does not need the missing entries.
   */
  static void removeUpTo(Path directory, long index) throws IOException {
    for (Path marker : markers(directory)) {
      if (indexOf(marker) <= index) {
        Files.delete(marker);
      }
    }
  }

  private static long indexOf(Path marker) {
    return Long.parseLong(marker.getFileName().toString().substring(0, 19));
  }

  private static List<Path> markers(Path directory) throws IOException {
    List<Path> markers = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      files
          .filter(file -> file.getFileName().toString().matches("[0-9]{19}\\.gap"))
          .forEach(markers::add);
    }
    return markers;
  }
}
