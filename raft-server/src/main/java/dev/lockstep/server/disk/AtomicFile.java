package dev.lockstep.server.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Replaces a file durably, so that a crash leaves either the old content or the new. */
public final class AtomicFile {
  private AtomicFile() {}

  /**
   * Replaces the content of a file with a text in UTF-8.
   *
   * @param temporary where the text is written first, in the directory of {@code file}
   */
  public static void write(Path file, Path temporary, String text) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            temporary,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      channel.force(true);
    }
    rename(temporary, file);
  }

  /** Fsyncs a finished file, and renames it to {@code target} atomically and durably. */
  public static void move(Path source, Path target) throws IOException {
    Fsync.force(source);
    rename(source, target);
  }

  private static void rename(Path source, Path target) throws IOException {
    Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
    Fsync.force(target.toAbsolutePath().getParent());
  }
}
