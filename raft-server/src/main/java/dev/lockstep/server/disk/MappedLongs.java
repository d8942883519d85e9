package dev.lockstep.server.disk;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores long values in a small memory-mapped file, so that a write needs no system call.
 * Thread-safe.
 */
public final class MappedLongs implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MappedLongs.class);

  /**
   * The mapped file. {@link #close} replaces this buffer with a heap copy, because accessing
   * unmapped memory would crash the JVM.
   */
  private ByteBuffer bytes;

  /** Maps the whole file into memory. The caller may close the channel afterwards. */
  public MappedLongs(FileChannel file) throws IOException {
    bytes = file.map(FileChannel.MapMode.READ_WRITE, 0, file.size());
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
    try {
      // In Java 17, only Unsafe can unmap a buffer explicitly.
      Class<?> unsafe = Class.forName("sun.misc.Unsafe");
      Field instance = unsafe.getDeclaredField("theUnsafe");
      instance.setAccessible(true);
      unsafe.getMethod("invokeCleaner", ByteBuffer.class).invoke(instance.get(null), mapped);
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.debug("a file stays mapped until the garbage is collected", e);
    }
  }
}
