package dev.lockstep.server.log.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.slf4j.LoggerFactory;

/**
 * RocksDB's native library, from a file in the member's own directory, where the next start deletes
 * it. RocksDB's own way leaves 15 MB in the system's directory for temporary files whenever a
 * process is killed.
 */
public final class RocksDbLibrary {
  private RocksDbLibrary() {}

  /** To be called before any class of RocksDB; only the first call in a JVM does anything. */
  public static void load(Path directory) {
    try {
      NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
    } catch (IOException | RuntimeException | UnsatisfiedLinkError e) {
      // Such as on a disk from which nothing may be executed. RocksDB goes its own way then.
      LoggerFactory.getLogger(RocksDbLibrary.class)
          .debug("RocksDB is not loaded from {}", directory, e);
    }
  }
}
