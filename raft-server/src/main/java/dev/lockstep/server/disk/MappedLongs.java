package dev.lockstep.server.disk;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Numbers in a small file that is mapped into memory, so that writing one takes no system call.
 * Safe for use by several threads.
 */
public final class MappedLongs implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MappedLongs.class);

  /** After {@link #close} a copy in the heap: to touch what was unmapped would end the process. */
  private ByteBuffer bytes;

  /** The channel may be closed afterwards. */
  public MappedLongs(FileChannel file) throws IOException {
    bytes = file.map(FileChannel.MapMode.READ_WRITE, 0, file.size());
  }

  public synchronized long getLong(int place) {
    return bytes.getLong(place);
  }

  public synchronized void putLong(int place, long value) {
    bytes.putLong(place, value);
  }

  /** Unmaps the file, which would keep its disk busy until some garbage collection. Idempotent. */
  @Override
  public synchronized void close() {
    ByteBuffer mapped = bytes;
    if (!mapped.isDirect()) {
      return;
    }
    bytes = ByteBuffer.allocate(mapped.capacity()).put(mapped);
    try {
      // Java 17 has no other way.
      Class<?> unsafe = Class.forName("sun.misc.Unsafe");
      Field instance = unsafe.getDeclaredField("theUnsafe");
      instance.setAccessible(true);
      unsafe.getMethod("invokeCleaner", ByteBuffer.class).invoke(instance.get(null), mapped);
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.debug("a file stays mapped until the garbage is collected", e);
    }
  }
}
