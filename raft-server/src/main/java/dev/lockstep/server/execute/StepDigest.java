package dev.lockstep.server.execute;

import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Digest;

/**
 * Hashes the result of one request in a transaction, so that a replay can be compared with what the
 * client saw. Reuses one buffer; not thread-safe.
 */
public final class StepDigest {
  private static final int BUFFER_BYTES_KEPT = 1 << 20;

  private WireWriter encoded = newBuffer();

  public Digest of(CommandResult result) {
    if (encoded.buffer().length > BUFFER_BYTES_KEPT) {
      encoded = newBuffer();
    }
    encoded.reset();
    result.encode(encoded);
    return Digest.of(encoded.buffer(), 0, encoded.size());
  }

  private static WireWriter newBuffer() {
    return new WireWriter(1024, Integer.MAX_VALUE - 64);
  }
}
