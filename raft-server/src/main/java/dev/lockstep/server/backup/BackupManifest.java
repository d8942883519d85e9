package dev.lockstep.server.backup;

import dev.lockstep.protocol.History;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.state.AppliedState;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A backup's metadata, stored beside the backup as {@code name=value} lines.
 *
 * @param form whether the file is a plain database or includes Lockstep's internal tables
 * @param cluster the source cluster
 * @param node the source node
 * @param state the backup's position in the log
 * @param time the creation time, by the clock of the process that made the backup
 * @param bytes the length of the database file
 * @param sha256 the hash of the database file, in hexadecimal
 * @param sqliteVersion the source node's SQLite version
 * @param lockstepVersion the source node's Lockstep version
 * @param settings the database's settings by name, if the file does not hold them
 * @param history the history of the data; empty in the backups of versions up to 0.3.0
 */
public record BackupManifest(
    Form form,
    String cluster,
    String database,
    String node,
    AppliedState state,
    Instant time,
    long bytes,
    String sha256,
    String sqliteVersion,
    String lockstepVersion,
    Map<String, String> settings,
    Optional<History> history) {
  private static final String SUFFIX = ".manifest";
  private static final String FORMAT_VERSION = "1";
  private static final long FILE_BYTES_MAX = 1 << 16;
  private static final int BUFFER_BYTES = 1 << 20;
  private static final String SETTING_PREFIX = "setting.";

  public BackupManifest {
    settings = Map.copyOf(settings);
  }

  /** Creates a manifest without settings and history. */
  public BackupManifest(
      Form form,
      String cluster,
      String database,
      String node,
      AppliedState state,
      Instant time,
      long bytes,
      String sha256,
      String sqliteVersion,
      String lockstepVersion) {
    this(
        form,
        cluster,
        database,
        node,
        state,
        time,
        bytes,
        sha256,
        sqliteVersion,
        lockstepVersion,
        Map.of(),
        Optional.empty());
  }

  /** Whether a backup contains only the user's tables, or Lockstep's internal tables as well. */
  public enum Form {
    /** Only the user's tables. */
    PLAIN,
    /**
     * The file includes Lockstep's internal tables. It therefore retains users and grants, and log
     * entries can be applied to it.
     */
    STATE
  }

  /** Returns the path of a database file's manifest. */
  public static Path pathFor(Path file) {
    return file.resolveSibling(nameFor(file.getFileName().toString()));
  }

  /** Returns the file name of the manifest that belongs to the named database file. */
  public static String nameFor(String fileName) {
    return fileName + SUFFIX;
  }

  /** Writes the manifest to a file. The caller must fsync the file. */
  public void write(Path manifest) throws IOException {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "format=" + FORMAT_VERSION,
                "form=" + form,
                "cluster=" + cluster,
                "database=" + database,
                "node=" + node,
                "index=" + state.index(),
                "term=" + state.term(),
                "clock=" + state.clockMillis(),
                "digest=" + state.digest(),
                "time=" + time,
                "bytes=" + bytes,
                "sha256=" + sha256,
                "sqlite=" + sqliteVersion,
                "lockstep=" + lockstepVersion));
    // Older versions ignore this line.
    history.ifPresent(known -> lines.add("history=" + known.text()));
    new TreeMap<>(settings)
        .forEach((name, value) -> lines.add(SETTING_PREFIX + name + "=" + value));
    Files.write(manifest, lines);
  }

  /**
   * Reads a manifest.
   *
   * @throws BackupException if the file is malformed or has an unsupported format
   */
  public static BackupManifest read(Path manifest) throws IOException {
    if (Files.size(manifest) > FILE_BYTES_MAX) {
      throw new BackupException(manifest + " is too large for the manifest of a backup");
    }
    Map<String, String> values = new HashMap<>();
    for (String line : lines(manifest)) {
      int equals = line.indexOf('=');
      if (equals > 0) {
        values.put(line.substring(0, equals), line.substring(equals + 1));
      }
    }
    List<String> missing = new ArrayList<>();
    for (String name :
        List.of(
            "format",
            "form",
            "cluster",
            "database",
            "node",
            "index",
            "term",
            "clock",
            "digest",
            "time",
            "bytes",
            "sha256",
            "sqlite",
            "lockstep")) {
      if (!values.containsKey(name)) {
        missing.add(name);
      }
    }
    if (!missing.isEmpty()) {
      throw new BackupException(manifest + " is damaged: it lacks " + missing);
    }
    if (!values.get("format").equals(FORMAT_VERSION)) {
      throw new BackupException(
          manifest
              + " is of format version "
              + values.get("format")
              + "; this Lockstep reads "
              + FORMAT_VERSION);
    }
    try {
      return new BackupManifest(
          Form.valueOf(values.get("form")),
          values.get("cluster"),
          values.get("database"),
          values.get("node"),
          new AppliedState(
              Long.parseLong(values.get("index")),
              Long.parseLong(values.get("term")),
              Long.parseLong(values.get("clock")),
              Digest.parse(values.get("digest"))),
          Instant.parse(values.get("time")),
          Long.parseLong(values.get("bytes")),
          values.get("sha256"),
          values.get("sqlite"),
          values.get("lockstep"),
          settingsIn(values),
          Optional.ofNullable(values.get("history")).map(History::parse));
    } catch (RuntimeException e) {
      throw new BackupException(manifest + " is damaged: " + e.getMessage(), e);
    }
  }

  private static Map<String, String> settingsIn(Map<String, String> values) {
    Map<String, String> settings = new HashMap<>();
    values.forEach((name, value) -> {
      if (name.startsWith(SETTING_PREFIX)) {
        settings.put(name.substring(SETTING_PREFIX.length()), value);
      }
    });
    return settings;
  }

  static List<String> lines(Path manifest) throws IOException {
    try {
      return Files.readAllLines(manifest);
    } catch (CharacterCodingException e) {
      throw new BackupException(manifest + " is damaged: it is not text", e);
    }
  }

  /**
   * Verifies a database file's length and SHA-256 against this manifest.
   *
   * @throws BackupException if the length or hash does not match
   */
  public void check(Path file) throws IOException {
    long found = Files.size(file);
    if (found != bytes) {
      throw new BackupException(
          file + " is damaged: it has " + found + " bytes, and should have " + bytes);
    }
    String checksum = sha256Of(file);
    if (!checksum.equals(sha256)) {
      throw new BackupException(
          file + " is damaged: its SHA-256 is " + checksum + ", and should be " + sha256);
    }
  }

  /** Returns the SHA-256 of a file in hexadecimal. */
  public static String sha256Of(Path file) throws IOException {
    MessageDigest digest = newSha256();
    byte[] buffer = new byte[BUFFER_BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        digest.update(buffer, 0, count);
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  private static MessageDigest newSha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new UncheckedIOException(new IOException("this Java has no SHA-256", e));
    }
  }
}
