package dev.lockstep.server.log.jraft.snapshot;

import com.alipay.sofa.jraft.storage.SnapshotThrottle;
import dev.lockstep.server.disk.TransferThrottle;
import java.io.IOException;

/**
 * Limits the rate of snapshot transfers by delaying each chunk, on both sender and receiver.
 * SOFAJRaft's own throttle rejects chunks, which are retried a second later; it reached only a
 * tenth of a 64 MiB/s limit.
 */
public final class SnapshotRateLimiter implements SnapshotThrottle {
  /**
   * The size of the chunks in which SOFAJRaft transfers a snapshot. No request is charged more than
   * this against the rate limit. Without the cap, the request for a snapshot's file list would
   * stall the transfer, because it asks for an unlimited number of bytes.
   */
  private static final long PIECE_BYTES_MAX = 128 << 10;

  private final TransferThrottle throttle;

  public SnapshotRateLimiter(TransferThrottle throttle) {
    this.throttle = throttle;
  }

  @Override
  public long throttledByThroughput(long bytes) {
    try {
      throttle.pass(Math.min(bytes, PIECE_BYTES_MAX));
      return bytes;
    } catch (IOException e) {
      // The member is stopping, so reject the chunk.
      return 0;
    }
  }
}
