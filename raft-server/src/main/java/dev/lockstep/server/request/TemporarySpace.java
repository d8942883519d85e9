package dev.lockstep.server.request;

import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.TemporaryFiles;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** Measures SQLite's temporary files and their disk through the operating system. Thread-safe. */
class TemporarySpace {
  private static final String WRITTEN = "wchar:";

  private final ThreadLocal<LongSupplier> writers = ThreadLocal.withInitial(this::ofThisThread);

  /** Returns the size of the process's temporary files, or -1 if it is unknown. */
  long fileBytes() {
    return TemporaryFiles.bytes();
  }

  /**
   * Returns the free bytes that queries may still take. They leave one and a half times the disk's
   * reserve, so that they are stopped before writes are refused.
   */
  long spareBytes() {
    File directory = TemporaryFiles.place().map(place -> place.directory().toFile()).orElse(null);
    long totalBytes = directory == null ? 0 : directory.getTotalSpace();
    return directory == null || totalBytes <= 0
        ? Long.MAX_VALUE / 2
        : directory.getUsableSpace() - DiskSpace.reserveOf(totalBytes) * 3 / 2;
  }

  boolean isInMemory() {
    return TemporaryFiles.place().map(TemporaryFiles.Place::isInMemory).orElse(false);
  }

  /** Whether {@link #writesOfThisThread} tells this thread's writes from those of others. */
  boolean countsByThread() {
    return writers.get() instanceof ThreadWrites;
  }

  /**
   * Returns a counter that rises by the bytes that the calling thread writes. Any thread may read
   * it. Where Linux does not count them, the counter rises as the disk fills.
   */
  LongSupplier writesOfThisThread() {
    return writers.get();
  }

  private LongSupplier ofThisThread() {
    try {
      ThreadWrites writes = new ThreadWrites(Path.of("/proc/thread-self/io").toRealPath().toFile());
      return writes.getAsLong() < 0 ? () -> -spareBytes() : writes;
    } catch (IOException | InvalidPathException e) {
      return () -> -spareBytes();
    }
  }

  /** Reads a file in the format of proc_pid_io(5). Yields -1 if that fails. */
  private record ThreadWrites(File counts) implements LongSupplier {
    @Override
    public long getAsLong() {
      try (InputStream in = new FileInputStream(counts)) {
        String text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        int line = text.indexOf(WRITTEN);
        int end = line < 0 ? -1 : text.indexOf('\n', line);
        return end < 0 ? -1 : Long.parseLong(text.substring(line + WRITTEN.length(), end).strip());
      } catch (IOException e) {
        return -1;
      }
    }
  }
}
