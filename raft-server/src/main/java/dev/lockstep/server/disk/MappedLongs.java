package dev.lockstep.server.disk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Stores long values in a small memory-mapped file, so that a write needs no system call.
 * Thread-safe.
 */
public final class MappedLongs implements AutoCloseable {
  private final Arena mapping = Arena.ofShared();

  /**
   * The mapped file. {@link #close} replaces this buffer with a heap copy, so that later calls
   * still work.
   */
  private ByteBuffer bytes;

  /** Maps the whole file into memory. The caller may close the channel afterwards. */
  public MappedLongs(FileChannel file) throws IOException {
    bytes = file.map(FileChannel.MapMode.READ_WRITE, 0, file.size(), mapping).asByteBuffer();
  }

  public synchronized long getLong(int place) {
    return bytes.getLong(place);
  }

  public synchronized void putLong(int place, long value) {
    bytes.putLong(place, value);
  }

  /**
   * Unmaps the file at once. Otherwise the mapping would keep the file system busy until it is
   * garbage collected. Idempotent.
   */
  @Override
  public synchronized void close() {
    ByteBuffer mapped = bytes;
    if (!mapped.isDirect()) {
      return;
    }
    bytes = ByteBuffer.allocate(mapped.capacity()).put(mapped);
    mapping.close();
  }
}
