package dev.lockstep.server.log.entries;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Appends batches to the newest segment. Uses its own file handle, so that writes do not block
 * readers. Not thread-safe.
 */
final class SegmentWriter implements AutoCloseable {
  /**
   * The size of the write buffer. A larger batch takes several writes, but still only one fsync.
   */
  private static final int BUFFER_BYTES = 256 << 10;

  /**
   * The bytes that must remain free in a segment file after entries are written. They leave room
   * for a small write without entries, such as the record of a log truncation.
   */
  private static final int SLACK_BYTES = 2 * Blocks.BYTES;

  /** The room after the last batch that {@link #allocateAhead} takes from the file system. */
  private static final int AHEAD_BYTES = 32 << 10;

  private final SegmentHeader segment;
  private final OffsetTable table;
  private final ByteBuffer buffer;
  private final Disk.Handle file;

  /**
   * The file offset at which the buffer will be written. Between batches of entries, all bytes
   * before this offset have been fsynced.
   */
  private int position;

  /** The file offset up to which {@link #allocateAhead} has written zeros. */
  private int allocated;

  SegmentWriter(Disk disk, String name, SegmentHeader segment, OffsetTable table, int position)
      throws IOException {
    this.segment = segment;
    this.table = table;
    this.position = position;
    this.buffer = Blocks.allocate(Math.min(BUFFER_BYTES, segment.bytes()));
    this.file = disk.open(name);
  }

  static SegmentWriter at(Disk disk, Segment segment, int position) throws IOException {
    return new SegmentWriter(
        disk, Segment.nameOf(segment.number()), segment.header(), segment.table(), position);
  }

  SegmentHeader segment() {
    return segment;
  }

  /** Grows the offset table to hold this many additional entries. */
  void reserve(int entries) {
    table.reserve(entries);
  }

  /**
   * Writes zeros after the last batch, so that the next small batches need no free disk space. A
   * segment that was made in a hurry, or on a nearly full disk, is a sparse file.
   */
  void allocateAhead() throws IOException {
    int from = Math.max(position, allocated);
    int to = Math.min(position + AHEAD_BYTES, segment.sealPosition());
    if (from < to && from - position < AHEAD_BYTES / 2) {
      file.write(from, new byte[to - from], to - from);
      allocated = to;
    }
  }

  boolean isHalfFull() {
    return position > segment.bytes() / 2;
  }

  boolean fits(List<Entry> entries) {
    return bytesNeeded(position, table, entries) <= segment.bytes();
  }

  /** Returns the size of the smallest segment that these entries fit into. */
  static int segmentBytesFor(List<Entry> entries) {
    return bytesNeeded(Blocks.BYTES, new OffsetTable(), entries);
  }

  private static int bytesNeeded(long position, OffsetTable table, List<Entry> entries) {
    int slack = entries.isEmpty() ? 0 : SLACK_BYTES;
    int seal = table.bytesWith(entries.size()) + Blocks.BYTES;
    return Blocks.roundUp(position + batchBytes(entries) + slack + seal);
  }

  private static int batchBytes(List<Entry> entries) {
    long bytes = Blocks.BYTES;
    for (Entry entry : entries) {
      bytes += (long) RecordHeader.BYTES + entry.data().remaining();
    }
    return Blocks.roundUp(bytes);
  }

  /**
   * Writes and fsyncs a batch, and then makes its entries visible to readers. The batch must fit in
   * the segment. See {@link BatchHeader} for the parameters.
   */
  void write(long firstKept, long index, List<Entry> entries) throws IOException {
    int count = entries.size();
    ByteBuffer headers = Blocks.allocate(count * RecordHeader.BYTES);
    for (Entry entry : entries) {
      RecordHeader.of(entry, segment.generation()).encode(headers);
    }
    int checksum = Blocks.checksum(headers, headers.capacity());
    BatchHeader batch =
        new BatchHeader(position, batchBytes(entries), firstKept, index, count, checksum);
    put(batch.encode(segment.generation()));
    int[] slots = new int[count];
    for (int i = 0; i < count; i++) {
      slots[i] = OffsetTable.slot(position + buffer.position(), entries.get(i).type());
      put(headers.slice(i * RecordHeader.BYTES, RecordHeader.BYTES));
      put(entries.get(i).data());
    }
    flush();
    file.sync();
    position = batch.end();
    table.put(index, slots);
  }

  private void put(ByteBuffer bytes) throws IOException {
    int from = bytes.position();
    while (from < bytes.limit()) {
      if (!buffer.hasRemaining()) {
        flush();
      }
      int length = Math.min(buffer.remaining(), bytes.limit() - from);
      buffer.put(bytes.slice(from, length));
      from += length;
    }
  }

  private void flush() throws IOException {
    file.write(position, buffer.array(), buffer.position());
    position += buffer.position();
    buffer.clear();
  }

  /**
   * Makes the end of the log durable at startup. Writes the last intact batch again, because after
   * a failed fsync Linux may return cached data that is not on disk. Also erases the segment's
   * footer and any partly written batch at the end.
   */
  void repairTail(BatchHeader last) throws IOException {
    for (int at = last.position(); at < last.end(); at += buffer.capacity()) {
      int length = Math.min(buffer.capacity(), last.end() - at);
      file.read(at, buffer.array(), 0, length);
      file.write(at, buffer.array(), length);
    }
    file.write(last.end(), Blocks.empty());
    file.write(segment.sealPosition(), Blocks.empty());
    file.sync();
  }

  void seal(SegmentHeader next) throws IOException {
    new Seal(position, next.generation(), table.encode()).write(file, segment);
    file.sync();
  }

  @Override
  public void close() {
    file.close();
  }
}
