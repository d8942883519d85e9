package dev.lockstep.server.disk;

import dev.lockstep.sql.file.SqliteBackup;
import java.io.IOException;
import java.nio.file.Path;

/** Limits the rate of a SQLite backup, and fsyncs the copy as it grows. */
public final class ThrottledCopy implements SqliteBackup.Progress {
  private final Path file;
  private final FileOperations disk;
  private final TransferThrottle throttle;
  private long unforced;

  public ThrottledCopy(Path file, FileOperations disk, TransferThrottle throttle) {
    this.file = file;
    this.disk = disk;
    this.throttle = throttle;
  }

  @Override
  public void copied(long bytes) throws IOException {
    unforced += bytes;
    if (unforced >= FileOperations.FORCED_BYTES) {
      unforced = 0;
      disk.force(file);
    }
    throttle.pass(bytes);
  }
}
