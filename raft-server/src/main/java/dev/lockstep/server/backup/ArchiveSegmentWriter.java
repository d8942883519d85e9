package dev.lockstep.server.backup;

import dev.lockstep.server.disk.Fsync;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends entries to an archive segment. A failed write is truncated, so the file stays valid up to
 * the last successful {@link #append}. Not thread-safe.
 */
final class ArchiveSegmentWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveSegmentWriter.class);

  private final Path file;
  private final FileChannel channel;
  private final Optional<Object> identity;

  /** The length of the valid part of the file. */
  private long bytes;

  private int count;

  private ArchiveSegmentWriter(Path file, FileChannel channel, long bytes, int count)
      throws IOException {
    this.identity = ArchiveDirectory.identityOf(file);
    this.file = file;
    this.channel = channel;
    this.bytes = bytes;
    this.count = count;
  }

  /**
   * Creates a segment file and writes its header.
   *
   * @param previous the log index of the command that precedes the segment's first entry
   */
  static ArchiveSegmentWriter create(Path directory, long previous, String cluster, String database)
      throws IOException {
    return create(ArchiveSegment.fileAfter(directory, previous), cluster, database);
  }

  private static ArchiveSegmentWriter create(Path file, String cluster, String database)
      throws IOException {
    // Overwrite any existing file: an earlier attempt on a full disk may have left an empty one.
    FileChannel channel =
        FileChannel.open(
            file,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE);
    try {
      ArchiveSegmentWriter writer = new ArchiveSegmentWriter(file, channel, 0, 0);
      writer.write(ByteBuffer.wrap(ArchiveSegment.head(cluster, database)));
      Fsync.force(file.toAbsolutePath().getParent());
      return writer;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /**
   * Copies the entries after {@code index} from {@code whole} into a new, finished segment {@code
   * part}.
   */
  static void copyAfter(long index, Path whole, Path part) throws IOException {
    try (ArchiveSegmentReader reader = ArchiveSegmentReader.open(whole);
        ArchiveSegmentWriter writer = create(part, reader.cluster(), reader.database())) {
      List<ArchiveSegment.Entry> entries = new ArrayList<>();
      for (ArchiveSegment.Entry entry = reader.next(); entry != null; entry = reader.next()) {
        if (entry.index() > index) {
          entries.add(entry);
        }
      }
      writer.append(entries);
      writer.finish();
    }
  }

  /**
   * Repairs the last segment after a crash: truncates it after the last valid entry and adds the
   * end marker. Deletes a file without entries, and leaves a file with an invalid header untouched.
   *
   * @return index of the last entry that can be read
   */
  static long complete(Path file) throws IOException {
    long position;
    int count;
    long lastIndex;
    try (ArchiveSegmentReader reader = ArchiveSegmentReader.open(file)) {
      readAll(file, reader);
      if (reader.isComplete()) {
        return reader.lastIndex();
      }
      position = reader.position();
      count = reader.count();
      lastIndex = reader.lastIndex();
    } catch (BackupException e) {
      if (!(e.getCause() instanceof EOFException)) {
        LOG.error("what follows in the archive cannot be used without a newer base backup", e);
        return ArchiveSegment.previousOf(file);
      }
      // The process was killed while writing the file's header.
      position = 0;
      count = 0;
      lastIndex = ArchiveSegment.previousOf(file);
    }
    if (count == 0) {
      Files.delete(file);
      return lastIndex;
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      new ArchiveSegmentWriter(file, channel, position, count).finish();
    }
    return lastIndex;
  }

  private static void readAll(Path file, ArchiveSegmentReader reader) throws IOException {
    try {
      while (reader.next() != null) {
        // Read to the end.
      }
    } catch (BackupException e) {
      LOG.warn("{} ends early, after index {}", file, reader.lastIndex(), e);
    }
  }

  /** Writes entries and forces them to the disk: all of them, or none. */
  void append(List<ArchiveSegment.Entry> entries) throws IOException {
    if (!ArchiveDirectory.identityOf(file).equals(identity)) {
      // Fail explicitly: writes through the open channel would succeed on a deleted or hidden
      // file, and the entries would be lost.
      throw new IOException(file + " was removed while it was written");
    }
    ByteBuffer buffer =
        ByteBuffer.allocate(entries.stream().mapToInt(ArchiveSegment.Entry::bytes).sum());
    entries.forEach(entry -> ArchiveSegment.encode(entry, buffer));
    write(buffer.flip());
    count += entries.size();
  }

  /** Writes the end marker. */
  void finish() throws IOException {
    write(ByteBuffer.allocate(2 * Integer.BYTES).putInt(ArchiveSegment.END).putInt(count).flip());
  }

  private void write(ByteBuffer buffer) throws IOException {
    // Remove any partial write left by a killed process.
    channel.truncate(bytes);
    long position = bytes;
    try {
      while (buffer.hasRemaining()) {
        position += channel.write(buffer, position);
      }
      channel.force(false);
    } catch (IOException e) {
      // Truncate the partly written bytes. They were not fsynced, but a reader of the file would
      // assume that they are durable.
      try {
        channel.truncate(bytes);
      } catch (IOException again) {
        e.addSuppressed(again);
      }
      throw e;
    }
    bytes = position;
  }

  long bytes() {
    return bytes;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
