package dev.lockstep.server.log.jraft.snapshot;

import dev.lockstep.server.disk.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The files of a snapshot. */
public final class SnapshotFiles {
  /**
   * The subdirectory of a snapshot that holds the state machine's files. All other files belong to
   * SOFAJRaft.
   */
  public static final String STATE_DIRECTORY = "state";

  /** The prefix of SOFAJRaft's snapshot directories, which is followed by the log index. */
  private static final String NAME = "snapshot_";

  private static final String NAME_PATTERN = NAME + "[0-9]{1,18}";

  private SnapshotFiles() {}

  /** Returns all regular files below the directory. */
  public static List<Path> in(Path directory) throws IOException {
    try (Stream<Path> walk = Files.walk(directory)) {
      return walk.filter(Files::isRegularFile).sorted().toList();
    }
  }

  /** Forces the directory and all that is below it to the disk. */
  public static void force(Path directory) throws IOException {
    try (Stream<Path> walk = Files.walk(directory)) {
      for (Path path : walk.toList()) {
        Fsync.force(path);
      }
    }
  }

  /** Returns the log index of the latest snapshot in the directory, or 0 if there is none. */
  public static long lastIndexIn(Path snapshots) throws IOException {
    return namesIn(snapshots).stream()
        .filter(name -> name.matches(NAME_PATTERN))
        .mapToLong(name -> Long.parseLong(name.substring(NAME.length())))
        .max()
        .orElse(0);
  }

  /** Refuses a name such as {@code snapshot_7.bak}, which SOFAJRaft would take for a snapshot. */
  public static void checkNames(Path snapshots) throws IOException {
    for (String name : namesIn(snapshots)) {
      if (name.startsWith(NAME) && !name.matches(NAME_PATTERN)) {
        throw new IOException(
            snapshots.resolve(name) + " was not made by Lockstep; move it to another directory");
      }
    }
  }

  private static List<String> namesIn(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return List.of();
    }
    try (Stream<Path> list = Files.list(directory)) {
      return list.map(path -> path.getFileName().toString()).sorted().toList();
    }
  }
}
