package dev.lockstep.server.node.admin;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.lockstep.protocol.StateRequest;
import dev.lockstep.protocol.StateResponse.StatePart;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.disk.PrivateFiles;
import dev.lockstep.server.disk.TransferThrottle;
import dev.lockstep.server.state.AppliedState;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;

/** Downloads a node's entire database to a file, in chunks. Not thread-safe. */
public final class StateDownload {
  private static final int PART_BYTES = 1 << 20;

  private static final int ANSWER_MILLIS = 30_000;

  /**
   * The timeout for the first chunk. It is long because the sender first makes a rate-limited copy
   * of its entire database.
   */
  private static final int FIRST_ANSWER_MILLIS = 1_800_000;

  private final AdminClient client;
  private final String sender;
  private final TransferThrottle throttle;
  private final Progress progress;

  /** Receives progress reports. */
  public interface Progress {
    /**
     * Called before the first chunk is written.
     *
     * @throws IOException if there is not enough disk space
     */
    void begins(long totalBytes) throws IOException;

    void received(long bytes, long totalBytes);
  }

  /**
   * Prepares a download over the given connection.
   *
   * @param sender the sending node's name, for error messages
   */
  public StateDownload(
      AdminClient client, String sender, TransferThrottle throttle, Progress progress) {
    this.client = client;
    this.sender = sender;
    this.throttle = throttle;
    this.progress = progress;
  }

  /**
   * Downloads the database.
   *
   * @param target the file to create; its content must not be used after a failure
   * @param indexMin the log index that the copy must include
   * @return the log position and digest of the copy, as reported by the sender
   */
  public AppliedState run(Path target, long indexMin) throws IOException {
    client.timeout(FIRST_ANSWER_MILLIS);
    Hasher hasher = Hashing.murmur3_128().newHasher();
    long received = 0;
    try (OutputStream file = PrivateFiles.newOutputStream(target)) {
      while (true) {
        StatePart part =
            client.ask(StatePart.class, new StateRequest.ReadState(indexMin, received, PART_BYTES));
        client.timeout(ANSWER_MILLIS);
        if (part.offset() != received
            || part.appliedIndex() < indexMin
            || part.bytes().length == 0
            || part.bytes().length > part.totalBytes() - received) {
          throw new IOException(sender + " sent a part of a state that was not asked for");
        }
        if (received == 0) {
          progress.begins(part.totalBytes());
        }
        file.write(part.bytes());
        hasher.putBytes(part.bytes());
        received += part.bytes().length;
        progress.received(received, part.totalBytes());
        if (received == part.totalBytes()) {
          if (!Arrays.equals(hasher.hash().asBytes(), part.checksum())) {
            throw new IOException("the state of " + sender + " changed on its way");
          }
          return stateOf(part);
        }
        throttle.pass(part.bytes().length);
      }
    }
  }

  private static AppliedState stateOf(StatePart part) {
    ByteBuffer digest = ByteBuffer.wrap(part.digest());
    return new AppliedState(
        part.appliedIndex(),
        part.appliedTerm(),
        part.clockMillis(),
        new Digest(digest.getLong(), digest.getLong()));
  }
}
