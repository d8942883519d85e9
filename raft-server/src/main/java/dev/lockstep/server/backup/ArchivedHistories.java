package dev.lockstep.server.backup;

import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Tells a node that founds a cluster whether its archive knows an earlier one. */
public final class ArchivedHistories {
  private ArchivedHistories() {}

  /**
   * Describes the other histories of a cluster's first database that nothing has replaced, one on
   * each line. Blocks, for minutes if the store is down.
   *
   * @param options the archive's root
   * @param ownId the id of the caller's history; empty if it has none yet
   */
  public static List<String> earlier(ArchiveOptions options, String cluster, String ownId)
      throws IOException {
    StoreLocation store = options.store();
    if (store == null) {
      return options.isOn() && Files.isDirectory(options.directory().resolve(cluster))
          ? earlier(options.directory().resolve(cluster), FileFetcher.NONE, ownId)
          : List.of();
    }
    Path room = Path.of(System.getProperty("java.io.tmpdir"));
    try (BackupSource source = BackupSource.ofArchive(store.resolve(cluster), room)) {
      return earlier(source.path(), source, ownId);
    }
  }

  private static List<String> earlier(Path directory, FileFetcher fetcher, String ownId)
      throws IOException {
    List<ArchivedHistory> all = new ArchivedDatabases(directory, fetcher).withId("");
    List<String> lines = new ArrayList<>();
    for (ArchivedHistory history : all) {
      if (!history.sharedId().equals(ownId)
          && all.stream().noneMatch(other -> other.replaces(history, Instant.MAX))) {
        lines.add(history.describe(fetcher));
      }
    }
    return lines;
  }
}
