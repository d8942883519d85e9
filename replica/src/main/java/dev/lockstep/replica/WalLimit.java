package dev.lockstep.replica;

import dev.lockstep.sql.file.SqliteCheckpoint;
import java.io.File;
import java.nio.file.Path;
import java.sql.SQLException;

/**
 * Keeps the WAL of the replica's file small. SQLite cannot reset it while commits and reads keep
 * overlapping. So once it is large, commits pause until the reads no longer use it. Reads never
 * wait. Confined to the thread that polls the feed.
 */
final class WalLimit {
  static final long BYTES_MAX = 64L << 20;

  private static final int PAUSE_MILLIS_MAX = 1_000;

  private final Path file;
  private final File wal;

  /** The WAL's size after the last attempt to empty it. */
  private long bytesLeft;

  WalLimit(Path file) {
    this.file = file;
    this.wal = new File(file + "-wal");
  }

  /**
   * Empties the WAL if it is large. If a long read prevents that, the next attempt follows when the
   * WAL has grown by the limit again. Call after a commit.
   */
  void enforce() throws SQLException {
    long bytes = wal.length();
    bytesLeft = Math.min(bytesLeft, bytes);
    if (bytes - bytesLeft > BYTES_MAX) {
      bytesLeft = bytes;
      if (SqliteCheckpoint.truncate(file, PAUSE_MILLIS_MAX)) {
        bytesLeft = 0;
      }
    }
  }
}
