package dev.lockstep.server.backup;

import dev.lockstep.server.disk.PrivateFiles;
import dev.lockstep.server.store.ObjectStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A log index and a time, stored as a small file in a node's directory of the archive. The file's
 * name gives them their meaning. Versions up to 0.4.0 ignore these files.
 */
record ArchiveMark(long index, Instant time) {
  /**
   * Says that no command after the index was committed before the time, and that the directory goes
   * up to that index. This stays true for ever, so an upload that arrives late does no harm.
   */
  static final String HEARTBEAT = "heartbeat";

  /**
   * Says that the directory, which ends at the index, was found at that time not to belong to the
   * node's log. The node has continued in its next directory.
   */
  static final String ABANDONED = "abandoned";

  private static final Pattern TEXT =
      Pattern.compile("format=1\nindex=([0-9]{1,18})\ntime=(\\S+Z)\n");
  private static final int BYTES_MAX = 1 << 10;

  /** Whether the last component of a path names a mark. */
  static boolean isMark(String path) {
    String name = path.substring(path.lastIndexOf('/') + 1);
    return name.equals(HEARTBEAT) || name.equals(ABANDONED);
  }

  /**
   * Stores the mark atomically.
   *
   * @param work the local directory in which files for that store are prepared
   */
  void put(String name, ObjectStore store, Path work) throws IOException {
    Path written = PrivateFiles.createDirectories(work).resolve(name + ".unfinished");
    try {
      Files.writeString(written, "format=1\nindex=" + index + "\ntime=" + time + "\n");
      store.put(name, written);
    } finally {
      Files.deleteIfExists(written);
    }
  }

  /**
   * Reads a directory's mark, if it has one.
   *
   * @throws BackupException if the file is damaged
   */
  static Optional<ArchiveMark> read(Path directory, String name) throws IOException {
    Path file = directory.resolve(name);
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    byte[] bytes = Files.size(file) > BYTES_MAX ? new byte[0] : Files.readAllBytes(file);
    Matcher text = TEXT.matcher(new String(bytes, StandardCharsets.US_ASCII));
    if (!text.matches()) {
      throw new BackupException(file + " is damaged, or of a newer format");
    }
    try {
      return Optional.of(
          new ArchiveMark(Long.parseLong(text.group(1)), Instant.parse(text.group(2))));
    } catch (DateTimeException e) {
      throw new BackupException(file + " is damaged: " + e.getMessage(), e);
    }
  }
}
