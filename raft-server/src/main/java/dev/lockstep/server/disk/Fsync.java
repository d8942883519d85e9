package dev.lockstep.server.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Forces files and directories to the disk. */
public final class Fsync {
  private static final String OS_NAME = System.getProperty("os.name", "");

  private Fsync() {}

  /**
   * Fsyncs a file or directory. Does nothing for a directory on Windows, where Java cannot open
   * directories.
   */
  public static void force(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      force(path, StandardOpenOption.WRITE);
    } else if (!OS_NAME.startsWith("Windows")) {
      force(path, StandardOpenOption.READ);
    }
  }

  private static void force(Path path, StandardOpenOption access) throws IOException {
    try (FileChannel channel = FileChannel.open(path, access)) {
      channel.force(true);
    }
  }
}
