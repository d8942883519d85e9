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
  private final TransferThrottle throttle;

  public SnapshotRateLimiter(TransferThrottle throttle) {
    this.throttle = throttle;
  }

  @Override
  public long throttledByThroughput(long bytes) {
    try {
      // A request may ask for any number of bytes, but gets one piece at most.
      throttle.pass(Math.min(bytes, SnapshotPiece.BYTES_MAX));
      return bytes;
    } catch (IOException e) {
      // The member is stopping, so reject the chunk.
      return 0;
    }
  }
}
