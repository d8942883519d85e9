package dev.lockstep.server.backup;

import dev.lockstep.server.command.Digest;
import dev.lockstep.server.log.CommittedEntry;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Reads and validates the log entries of one archive segment file. Not thread-safe. */
final class ArchiveSegmentReader implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 18;

  private final Path file;
  private final DataInputStream in;
  private final String cluster;
  private final String database;
  private final boolean hasDigests;
  private long position;
  private int count;
  private long lastIndex;
  private boolean complete;

  private ArchiveSegmentReader(Path file, DataInputStream in) throws IOException {
    this.file = file;
    this.in = in;
    try {
      byte[] magic = in.readNBytes(ArchiveSegment.magicBytes());
      if (magic.length < ArchiveSegment.magicBytes()) {
        throw new EOFException();
      }
      if (!ArchiveSegment.isMagic(magic)) {
        throw new BackupException(file + " holds no archived entries, or its beginning is damaged");
      }
      int version = in.readInt();
      if (version < ArchiveSegment.VERSION_WITHOUT_DIGESTS || version > ArchiveSegment.VERSION) {
        throw new BackupException(
            file
                + " is of format "
                + version
                + "; this Lockstep reads up to "
                + ArchiveSegment.VERSION);
      }
      this.hasDigests = version > ArchiveSegment.VERSION_WITHOUT_DIGESTS;
      this.cluster = text();
      this.database = text();
    } catch (EOFException e) {
      throw new BackupException(file + " is damaged: its header is incomplete", e);
    }
    this.position = ArchiveSegment.head(cluster, database).length;
    this.lastIndex = ArchiveSegment.previousOf(file);
  }

  private String text() throws IOException {
    int length = in.readInt();
    if (length < 0 || length > ArchiveSegment.TEXT_BYTES_MAX) {
      throw new BackupException(file + " is damaged: a name of " + length + " bytes");
    }
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException();
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }

  static ArchiveSegmentReader open(Path file) throws IOException {
    DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES));
    try {
      return new ArchiveSegmentReader(file, in);
    } catch (IOException | RuntimeException e) {
      in.close();
      throw e;
    }
  }

  /**
   * Returns a map from each entry's log index to the file offset at which the entry ends. The map
   * has one extra key: the last log index before this segment, which maps to the end of the file
   * header.
   */
  static NavigableMap<Long, Long> ends(Path file) throws IOException {
    NavigableMap<Long, Long> ends = new TreeMap<>();
    try (ArchiveSegmentReader reader = open(file)) {
      do {
        ends.put(reader.lastIndex(), reader.position());
      } while (reader.next() != null);
    }
    return ends;
  }

  String cluster() {
    return cluster;
  }

  String database() {
    return database;
  }

  /**
   * Returns the next entry, or null at the end of the file. A file that a crash has truncated in
   * mid-entry also yields null; {@link #isComplete} distinguishes the two cases.
   *
   * @throws BackupException if the file is damaged
   */
  ArchiveSegment.Entry next() throws IOException {
    if (complete) {
      return null;
    }
    byte[] head = in.readNBytes(ArchiveSegment.RECORD_HEAD_BYTES);
    if (head.length < ArchiveSegment.RECORD_HEAD_BYTES) {
      return null;
    }
    ByteBuffer numbers = ByteBuffer.wrap(head);
    int length = numbers.getInt();
    int check = numbers.getInt();
    if (length == ArchiveSegment.END) {
      if (check != count || in.read() >= 0) {
        throw damaged("its end speaks of " + check + " entries after " + count);
      }
      complete = true;
      return null;
    }
    int numbersBytes = ArchiveSegment.NUMBERS_BYTES - (hasDigests ? 0 : Digest.BYTES);
    if (length < numbersBytes || length > ArchiveSegment.RECORD_BYTES_MAX) {
      throw damaged("an entry of " + length + " bytes");
    }
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      return null;
    }
    if (ArchiveSegment.crc(bytes, 0, length) != check) {
      throw damaged("the checksum of an entry is wrong");
    }
    ByteBuffer record = ByteBuffer.wrap(bytes);
    long previous = record.getLong();
    long index = record.getLong();
    if (previous < lastIndex || index <= previous) {
      throw damaged("entry " + index + " after " + previous + " stands behind " + lastIndex);
    }
    long term = record.getLong();
    Digest digest = hasDigests ? new Digest(record.getLong(), record.getLong()) : Digest.ZERO;
    byte[] command = Arrays.copyOfRange(bytes, numbersBytes, length);
    ArchiveSegment.Entry entry =
        new ArchiveSegment.Entry(previous, new CommittedEntry(index, term, command, null), digest);
    position += ArchiveSegment.RECORD_HEAD_BYTES + length;
    lastIndex = index;
    count++;
    return entry;
  }

  private BackupException damaged(String why) {
    return new BackupException(
        file + " is damaged at byte " + position + ", after index " + lastIndex + ": " + why);
  }

  /** Whether the file's end marker has been read. */
  boolean isComplete() {
    return complete;
  }

  /** Returns the offset after the last complete entry that was read. */
  long position() {
    return position;
  }

  /** Returns the number of entries read so far. */
  int count() {
    return count;
  }

  /** Returns the log index of the last entry read, or initially the index preceding the segment. */
  long lastIndex() {
    return lastIndex;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
