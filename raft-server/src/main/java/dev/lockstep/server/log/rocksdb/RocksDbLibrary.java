package dev.lockstep.server.log.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.slf4j.LoggerFactory;

/**
 * Loads RocksDB's native library by unpacking it into the member's directory, where the next start
 * deletes it. RocksDB's default loader leaves 15 MB in the system's temporary directory whenever a
 * process is killed.
 */
public final class RocksDbLibrary {
  private RocksDbLibrary() {}

  /** Loads the library once per JVM. Call before using any RocksDB class. */
  public static void load(Path directory) {
    try {
      NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
    } catch (IOException | RuntimeException | UnsatisfiedLinkError e) {
      // Loading can fail, for example on a noexec mount. RocksDB then falls back to its default
      // location.
      LoggerFactory.getLogger(RocksDbLibrary.class)
          .debug("RocksDB is not loaded from {}", directory, e);
    }
  }
}
