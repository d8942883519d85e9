package dev.lockstep.server.log.jraft.snapshot;

import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.disk.DiskSpace;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Keeps the download of a snapshot out of the disk's reserve. The snapshot is stored twice: as it
 * arrives, and then as the new state. The former snapshot is deleted between the two.
 */
final class DownloadRoom {
  private final Path receiving;
  private final long expectedBytes;
  private final long resumedBytes;
  private final long formerBytes;

  /**
   * Measures what is stored already.
   *
   * @param receiving the download's directory, which lies among the snapshots
   */
  DownloadRoom(Path receiving, long expectedBytes) {
    this.receiving = receiving;
    this.expectedBytes = expectedBytes;
    this.resumedBytes = DiskSpace.bytesIn(receiving);
    this.formerBytes = DiskSpace.bytesIn(receiving.getParent()) - resumedBytes;
  }

  /**
   * Checks that the rest fits. Call before each piece, because others write to the disk too.
   *
   * @throws DiskFullException if it does not fit
   */
  void require(long receivedBytes) throws IOException {
    long rest = Math.max(0, expectedBytes - Math.max(resumedBytes, receivedBytes));
    long asState = Math.max(0, expectedBytes - formerBytes);
    DiskSpace.require(receiving.getParent(), rest + asState, "the leader's snapshot");
  }
}
