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
 * Empty files {@code <index>.gap}: the archive lacks entries up to that index, and no base backup
 * makes up for them yet. Each is there before the first entry behind its gap, so that a node that
 * was killed goes on with it.
 */
final class GapMarkers {
  private static final String SUFFIX = ".gap";

  private GapMarkers() {}

  /** Marks a gap; it is on the disk then. */
  static void put(Path directory, long index) throws IOException {
    Path marker = directory.resolve(String.format(Locale.ROOT, "%019d%s", index, SUFFIX));
    if (!Files.exists(marker)) {
      Files.createFile(marker);
      Fsync.force(directory);
    }
  }

  /** Index that a base backup must hold at least; 0 if there is no gap. */
  static long newest(Path directory) throws IOException {
    return markers(directory).stream().mapToLong(GapMarkers::indexOf).max().orElse(0);
  }

  /** A base backup of this index makes up for the gaps before it. */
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
