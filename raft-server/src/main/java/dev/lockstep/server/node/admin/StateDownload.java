package dev.lockstep.server.node.admin;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage.StatePart;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.disk.PrivateFiles;
import dev.lockstep.server.disk.TransferThrottle;
import dev.lockstep.server.state.AppliedState;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;

/** Reads a node's whole state into a file, part by part. For one thread. */
public final class StateDownload {
  private static final int PART_BYTES = 1 << 20;

  private static final int ANSWER_MILLIS = 30_000;

  /** The sender copies its whole state, at its pace, before it answers for the first time. */
  private static final int FIRST_ANSWER_MILLIS = 1_800_000;

  private final AdminClient client;
  private final String sender;
  private final TransferThrottle pace;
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
   * @param sender the node's name, for messages
   */
  public StateDownload(
      AdminClient client, String sender, TransferThrottle pace, Progress progress) {
    this.client = client;
    this.sender = sender;
    this.pace = pace;
    this.progress = progress;
  }

  /**
   * Reads the state.
   *
   * @param target a file that does not exist; what is there after a failure is not to be used
   * @param indexMin the state is to hold this entry of the log
   * @return what the sender says that the file holds
   */
  public AppliedState run(Path target, long indexMin) throws IOException {
    client.timeout(FIRST_ANSWER_MILLIS);
    Hasher hasher = Hashing.murmur3_128().newHasher();
    long received = 0;
    try (OutputStream file = PrivateFiles.newOutputStream(target)) {
      while (true) {
        StatePart part =
            client.ask(
                StatePart.class, new ClientMessage.ReadState(indexMin, received, PART_BYTES));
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
        pace.pass(part.bytes().length);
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
