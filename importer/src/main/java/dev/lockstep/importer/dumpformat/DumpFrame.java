package dev.lockstep.importer.dumpformat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.lockstep.importer.api.ImportException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The first line of a dump, which names its format and its database's kind, and its last line.
 *
 * @param format 1 up to 0.5.0. Format 2 has the database's settings, and implies no keys. It may
 *     have owners and rights. A dump of SQLite's kind without those keeps format 1
 */
public record DumpFrame(int format, boolean isStandardMode) {
  static final String LAST_LINE = "-- The dump is complete.";

  private static final String TITLE = "-- Lockstep database dump, ";
  private static final int FORMAT = 2;
  private static final int LINE_BYTES_MAX = 100;

  public static DumpFrame newest(boolean isStandardMode, boolean hasRights) {
    return new DumpFrame(isStandardMode || hasRights ? FORMAT : 1, isStandardMode);
  }

  String firstLine() {
    return TITLE + "format " + format + ", SQL mode " + (isStandardMode ? "standard" : "sqlite");
  }

  /** Whether {@code lockstep dump} has written this file. */
  public static boolean isDump(Path file) throws IOException {
    return head(file).startsWith(TITLE);
  }

  /** Reads the first line. Throws if the dump has a later format. */
  public static DumpFrame of(Path file) throws IOException, ImportException {
    String line = head(file).lines().findFirst().orElse("");
    return Stream.of(1, FORMAT)
        .flatMap(format -> Stream.of(new DumpFrame(format, true), new DumpFrame(format, false)))
        .filter(frame -> frame.firstLine().equals(line))
        .findFirst()
        .orElseThrow(() ->
            new ImportException(
                file + " has a format that only a later version can read; nothing was imported"));
  }

  /** Throws if the dump lacks its last line. */
  public static void requireComplete(Path file) throws IOException, ImportException {
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      in.seek(Math.max(0, in.length() - LINE_BYTES_MAX));
      if (!read(in).stripTrailing().endsWith("\n" + LAST_LINE)) {
        throw new ImportException(
            file + " is cut off: its last line is not '" + LAST_LINE + "'; nothing was imported");
      }
    }
  }

  private static String head(Path file) throws IOException {
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      // An editor may have added a byte order mark.
      return read(in).replaceFirst("^[^ -~]+", "");
    }
  }

  private static String read(RandomAccessFile in) throws IOException {
    byte[] bytes = new byte[(int) Math.min(LINE_BYTES_MAX, in.length())];
    in.readFully(bytes);
    return new String(bytes, ISO_8859_1);
  }
}
