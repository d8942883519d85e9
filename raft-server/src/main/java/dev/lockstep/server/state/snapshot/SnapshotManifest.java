package dev.lockstep.server.state.snapshot;

import dev.lockstep.server.command.Digest;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.StateException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * A snapshot's metadata, stored as {@code name=value} lines.
 *
 * @param content the expected length and checksum of the database file
 */
public record SnapshotManifest(
    String clusterId, String database, AppliedState state, FileChecksum content) {
  public static final String FILE = "manifest";
  private static final String FORMAT_VERSION = "2";

  /** The key of the checksum of all other lines. Version 0.3.0 and older write none. */
  private static final String CHECKSUM = "manifest.crc32c";

  private static final long FILE_BYTES_MAX = 1 << 16;

  void write(Path file) throws IOException {
    // The checksum stands first, so that a file that is cut off cannot pass for one without it.
    Files.writeString(file, CHECKSUM + "=" + checksum() + "\n" + text());
  }

  private String checksum() {
    CRC32C crc = new CRC32C();
    crc.update(text().getBytes(StandardCharsets.UTF_8));
    return "%08x".formatted(crc.getValue());
  }

  private String text() {
    return String.join(
        "\n",
        "format=" + FORMAT_VERSION,
        "cluster=" + clusterId,
        "database=" + database,
        "index=" + state.index(),
        "term=" + state.term(),
        "clock=" + state.clockMillis(),
        "digest=" + state.digest(),
        "bytes=" + content.bytes(),
        "crc32c=" + content.crc() + "\n");
  }

  /**
   * Parses a manifest file.
   *
   * @throws StateException if the file is malformed or has an unsupported format
   */
  public static SnapshotManifest read(Path file) throws IOException {
    if (Files.size(file) > FILE_BYTES_MAX) {
      throw new StateException(file + " is too large for the manifest of a snapshot");
    }
    Map<String, String> values = new HashMap<>();
    for (String line : Files.readAllLines(file)) {
      int equals = line.indexOf('=');
      if (equals > 0) {
        values.put(line.substring(0, equals), line.substring(equals + 1));
      }
    }
    SnapshotManifest manifest = parse(file, values);
    if (!values.getOrDefault(CHECKSUM, manifest.checksum()).equals(manifest.checksum())) {
      throw new StateException(file + " is damaged: it does not match its checksum");
    }
    return manifest;
  }

  private static SnapshotManifest parse(Path file, Map<String, String> values) {
    String format = value(file, values, "format");
    if (!format.equals(FORMAT_VERSION)) {
      throw new StateException(
          file + " is of format version " + format + "; this Lockstep reads " + FORMAT_VERSION);
    }
    try {
      String digest = value(file, values, "digest");
      if (digest.length() != 2 * Digest.BYTES) {
        throw new StateException(file + " has the digest " + digest);
      }
      return new SnapshotManifest(
          value(file, values, "cluster"),
          value(file, values, "database"),
          new AppliedState(
              Long.parseLong(value(file, values, "index")),
              Long.parseLong(value(file, values, "term")),
              Long.parseLong(value(file, values, "clock")),
              new Digest(
                  Long.parseUnsignedLong(digest.substring(0, 16), 16),
                  Long.parseUnsignedLong(digest.substring(16), 16))),
          new FileChecksum(
              Long.parseLong(value(file, values, "bytes")), value(file, values, "crc32c")));
    } catch (NumberFormatException e) {
      throw new StateException(file + " has a number that is none: " + e.getMessage(), e);
    }
  }

  private static String value(Path file, Map<String, String> values, String name) {
    String value = values.get(name);
    if (value == null) {
      throw new StateException(file + " does not say the snapshot's " + name);
    }
    return value;
  }
}
