package dev.lockstep.server.legacy.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.util.Environment;
import org.slf4j.LoggerFactory;

/**
 * Loads RocksDB's native library by unpacking it into the member's directory, where the next start
 * deletes it. RocksDB's default loader leaves 15 MB in the system's temporary directory whenever a
 * process is killed.
 */
public final class RocksDbLibrary {
  private RocksDbLibrary() {}

  /**
   * Loads the library once per JVM. Call before using any RocksDB class.
   *
   * @throws IOException if the jar lacks this platform's library, as the archive's does except on
   *     Linux with glibc
   */
  public static void load(Path directory) throws IOException {
    try {
      NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
    } catch (IOException | RuntimeException | UnsatisfiedLinkError e) {
      String library = Environment.getJniLibraryFileName("rocksdb");
      if (NativeLibraryLoader.class.getClassLoader().getResource(library) == null) {
        throw new IOException(
            "RocksDB's jar lacks "
                + library
                + "; replace the jar in the installation's directory 'upgrade' by the same version"
                + " of org.rocksdb:rocksdbjni from Maven Central",
            e);
      }
      // Loading can also fail on a noexec mount. RocksDB then falls back to its default location.
      LoggerFactory.getLogger(RocksDbLibrary.class)
          .debug("RocksDB is not loaded from {}", directory, e);
    }
  }
}
