package dev.lockstep.server.backup;

import dev.lockstep.server.store.StoreLocation;
import java.nio.file.Path;

/**
 * A node's archive settings.
 *
 * @param directory the archive's root directory, with a subdirectory per node; null if not
 *     archiving to a directory
 * @param store the archive's root in an object store; null if not archiving to a store
 * @param everyMillis the interval between base backups
 * @param keep the number of base backups to retain, along with all log entries since the oldest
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
   * @param place the path or URL, or null to disable archiving
   * @throws IllegalArgumentException if the URL does not refer to a supported store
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

  /**
   * Returns whether these settings can put files into {@code spool}, the node's directory for
   * archive files that await upload. That is the case if the archive is in an object store, or in a
   * directory within {@code spool}.
   */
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

  /**
   * Returns the options for a node's first, second or later directory, given those of its first.
   */
  ArchiveOptions numbered(int number) {
    String suffix = number == 1 ? "" : "." + number;
    return store == null
        ? new ArchiveOptions(
            directory.resolveSibling(directory.getFileName() + suffix), null, everyMillis, keep)
        : new ArchiveOptions(
            directory, store.parent().resolve(store.name() + suffix), everyMillis, keep);
  }
}
