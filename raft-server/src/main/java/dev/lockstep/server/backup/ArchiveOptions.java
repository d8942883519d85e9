package dev.lockstep.server.backup;

import dev.lockstep.server.store.StoreLocation;
import java.nio.file.Path;

/**
 * Whether and how a node archives.
 *
 * @param directory where all nodes may archive, each in a directory of its own; null for no archive
 *     in a directory
 * @param store the same in a store; null for none
 * @param everyMillis time between two base backups
 * @param keep base backups that are kept, with all entries since the oldest of them
 */
public record ArchiveOptions(Path directory, StoreLocation store, long everyMillis, int keep) {
  public static final long DEFAULT_EVERY_HOURS = 24;
  public static final int DEFAULT_KEEP = 7;
  public static final ArchiveOptions NONE =
      new ArchiveOptions(null, null, 86_400_000, DEFAULT_KEEP);

  public ArchiveOptions {
    if (everyMillis < 1) {
      throw new IllegalArgumentException("a base backup every " + everyMillis + " ms");
    }
    if (keep < 1) {
      throw new IllegalArgumentException(keep + " base backups; at least 1 is kept");
    }
  }

  /**
   * Creates options for a directory path or an object store URL.
   *
   * @param place null for no archive
   * @throws IllegalArgumentException if it is the URL of something else
   */
  public static ArchiveOptions of(String place, long everyMillis, int keep) {
    boolean stored = place != null && StoreLocation.isUrl(place);
    return new ArchiveOptions(
        place == null || stored ? null : Path.of(place),
        stored ? StoreLocation.parse(place) : null,
        everyMillis,
        keep);
  }

  public boolean isOn() {
    return directory != null || store != null;
  }

  /** Whether files of the archive may be in this directory of the node's. */
  public boolean uses(Path spool) {
    return store != null
        || (directory != null
            && directory
                .toAbsolutePath()
                .normalize()
                .startsWith(spool.toAbsolutePath().normalize()));
  }

  /**
   * Returns the options for one node's part of the archive.
   *
   * @param name the node's path within the archive
   * @param spool the local directory for files that await upload
   */
  public ArchiveOptions ofNode(String name, Path spool) {
    return store == null
        ? new ArchiveOptions(directory.resolve(name), null, everyMillis, keep)
        : new ArchiveOptions(spool, store.resolve(name), everyMillis, keep);
  }
}
