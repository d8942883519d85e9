package dev.lockstep.server.backup;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.log.CommittedEntry;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;

/**
 * The format of a segment, a file of archived log entries. All numbers are big-endian.
 *
 * <pre>
 * head   8 bytes "LOCKSTEP", int version, two strings: cluster, database (int length, UTF-8)
 * entry  int length of the rest, int CRC-32C of the rest, long previous, long index, long term,
 *        16 bytes digest of results (since version 2; zeros if unknown), the command
 * end    int -1, int number of entries: the file is complete
 * </pre>
 *
 * <p>Indexes are not consecutive, because SOFAJRaft's internal entries are not archived. Each entry
 * therefore stores its predecessor's index, so that a missing entry can be detected.
 */
final class ArchiveSegment {
  static final int VERSION = 2;
  static final int VERSION_WITHOUT_DIGESTS = 1;
  static final String SUFFIX = ".entries";
  static final int END = -1;
  static final int RECORD_HEAD_BYTES = 8;

  /**
   * The total size of an archived entry's fixed fields: its predecessor's log index, its own index,
   * its term and the digest of results.
   */
  static final int NUMBERS_BYTES = 3 * Long.BYTES + Digest.BYTES;

  static final int RECORD_BYTES_MAX = NUMBERS_BYTES + Command.BYTES_MAX;
  static final int TEXT_BYTES_MAX = 1 << 10;
  private static final byte[] MAGIC = "LOCKSTEP".getBytes(StandardCharsets.US_ASCII);

  private ArchiveSegment() {}

  /**
   * A log entry with a link to its predecessor.
   *
   * @param previous the log index of the preceding command, or 0 if there is none
   * @param digest the node's running digest of results after this entry; {@link Digest#ZERO} if
   *     that is not known
   */
  record Entry(long previous, CommittedEntry entry, Digest digest) {
    Entry(long previous, CommittedEntry entry) {
      this(previous, entry, Digest.ZERO);
    }

    boolean hasDigest() {
      return !digest.equals(Digest.ZERO);
    }

    long index() {
      return entry.index();
    }

    int bytes() {
      return RECORD_HEAD_BYTES + NUMBERS_BYTES + entry.command().length;
    }
  }

  /** Returns the path of the segment file that starts after the given log index. */
  static Path fileAfter(Path directory, long previous) {
    return directory.resolve(String.format(Locale.ROOT, "%019d%s", previous, SUFFIX));
  }

  /**
   * Returns the log index after which a segment file starts, or -1 if the file is not a segment.
   */
  static long previousOf(Path file) {
    return previousOf(file.getFileName().toString());
  }

  /**
   * Parses from a file name the log index after which the segment starts. Returns -1 if the name is
   * not a segment's name.
   */
  static long previousOf(String name) {
    return name.matches("[0-9]{19}(-[0-9]{19})?\\.entries")
        ? Long.parseLong(name.substring(0, 19))
        : -1;
  }

  /**
   * Returns a segment's name in an object store. Stored segments never grow, so the name includes
   * the last log index too.
   */
  static String storedName(long previous, long last) {
    return String.format(Locale.ROOT, "%019d-%019d%s", previous, last, SUFFIX);
  }

  /**
   * Parses a segment's last log index from its file name. Returns -1 if the name has no last index.
   */
  static long lastOf(String name) {
    return name.matches("[0-9]{19}-[0-9]{19}\\.entries")
        ? Long.parseLong(name.substring(20, 39))
        : -1;
  }

  /**
   * Returns whether the stored segment {@code name} contains all entries of segment {@code other}.
   */
  static boolean covers(String name, String other) {
    return lastOf(name) >= 0
        && lastOf(other) >= 0
        && previousOf(name) <= previousOf(other)
        && lastOf(name) >= lastOf(other);
  }

  /**
   * Returns the segment names in log order, omitting segments contained in another segment. Such
   * duplicates exist because a merged segment is uploaded before its parts are deleted.
   */
  static List<String> uncovered(Collection<String> names) {
    List<String> sorted = new ArrayList<>(names);
    sorted.removeIf(name -> previousOf(name) < 0);
    sorted.sort(
        Comparator.comparing((String name) -> previousOf(name))
            .thenComparing(name -> -lastOf(name)));
    List<String> left = new ArrayList<>();
    long covered = -1;
    for (String name : sorted) {
      long last = lastOf(name);
      if (last < 0 || last > covered) {
        left.add(name);
        covered = Math.max(covered, last);
      }
    }
    return left;
  }

  static byte[] head(String cluster, String database) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.write(MAGIC);
      out.writeInt(VERSION);
      for (String text : new String[] {cluster, database}) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(encoded.length);
        out.write(encoded);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  static boolean isMagic(byte[] bytes) {
    return Arrays.equals(bytes, MAGIC);
  }

  static int magicBytes() {
    return MAGIC.length;
  }

  static void encode(Entry entry, ByteBuffer out) {
    int start = out.position();
    byte[] command = entry.entry().command();
    out.putInt(NUMBERS_BYTES + command.length)
        .putInt(0)
        .putLong(entry.previous())
        .putLong(entry.index())
        .putLong(entry.entry().term())
        .putLong(entry.digest().high())
        .putLong(entry.digest().low())
        .put(command);
    out.putInt(
        start + Integer.BYTES,
        crc(out.array(), start + RECORD_HEAD_BYTES, NUMBERS_BYTES + command.length));
  }

  static int crc(byte[] bytes, int offset, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, offset, length);
    return (int) crc.getValue();
  }
}
