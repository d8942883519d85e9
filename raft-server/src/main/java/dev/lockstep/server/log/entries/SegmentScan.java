package dev.lockstep.server.log.entries;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * Reads a segment's batches, and distinguishes a torn write from corruption. A batch is written
 * only after all earlier batches are fsynced. If a valid batch header appears anywhere after a
 * broken batch, the broken batch was therefore once complete and is now corrupt. This holds in
 * whatever order the disk writes sectors.
 */
final class SegmentScan {
  private static final int WINDOW_BYTES = 64 << 10;

  private final Disk.Handle file;
  private final SegmentHeader segment;
  private final ByteBuffer window;

  /** The position up to which the scan reads ahead. */
  private final int limit;

  private int windowStart;
  private int windowEnd;

  private SegmentScan(Segment scanned, int limit) {
    this.limit = limit;
    this.file = scanned.file();
    this.segment = scanned.header();
    this.window = ByteBuffer.allocate(Math.min(WINDOW_BYTES, segment.bytes()));
  }

  /**
   * Scans a segment, and adds the entry offsets of all intact batches to the table.
   *
   * @return the last intact batch, or null if there is none
   * @throws DamagedLogException if a batch that is known to have been fsynced is corrupt
   */
  static BatchHeader run(Segment segment, OffsetTable table) throws IOException {
    return new SegmentScan(segment, segment.header().bytes()).fill(table);
  }

  /** Whether the segment has this batch, and it is intact. */
  static boolean finds(Segment segment, BatchHeader batch) throws IOException {
    SegmentScan scan = new SegmentScan(segment, batch.end());
    return batch.equals(scan.headerAt(batch.position())) && scan.slotsOf(batch) != null;
  }

  private BatchHeader fill(OffsetTable table) throws IOException {
    BatchHeader last = null;
    int end = Blocks.BYTES;
    for (BatchHeader batch = headerAt(end); batch != null; batch = headerAt(end)) {
      int[] slots = slotsOf(batch);
      if (slots == null) {
        break;
      }
      table.put(batch.index(), slots);
      last = batch;
      end = batch.end();
    }
    for (int later = end + Blocks.BYTES; later < segment.sealPosition(); later += Blocks.BYTES) {
      if (headerAt(later) != null) {
        throw DamagedLogException.at(segment.number(), end);
      }
    }
    return last;
  }

  private BatchHeader headerAt(int position) throws IOException {
    BatchHeader batch =
        BatchHeader.decode(bytesAt(position, Blocks.BYTES), segment.generation(), position);
    boolean fits =
        batch != null
            && batch.count() >= 0
            && batch.bytes() >= Blocks.BYTES + (long) batch.count() * RecordHeader.BYTES
            && batch.bytes() <= segment.sealPosition() - position;
    return fits ? batch : null;
  }

  /**
   * Verifies the batch's records and returns their offsets in the form that {@link OffsetTable}
   * stores. Returns null if the batch is incomplete or corrupt.
   */
  private int[] slotsOf(BatchHeader batch) throws IOException {
    int[] slots = new int[batch.count()];
    CRC32C headers = new CRC32C();
    int position = batch.position() + Blocks.BYTES;
    for (int i = 0; i < slots.length; i++) {
      ByteBuffer bytes = bytesAt(position, RecordHeader.BYTES);
      RecordHeader record = RecordHeader.decode(bytes, batch.index() + i, batch.end() - position);
      headers.update(bytes.rewind());
      if (record == null || !isIntact(record, position + RecordHeader.BYTES)) {
        return null;
      }
      slots[i] = OffsetTable.slot(position, record.type());
      position += RecordHeader.BYTES + record.length();
    }
    return (int) headers.getValue() == batch.checksum() ? slots : null;
  }

  private boolean isIntact(RecordHeader record, int dataPosition) throws IOException {
    CRC32C crc = record.beginChecksum(segment.generation());
    for (int done = 0; done < record.length(); done += WINDOW_BYTES) {
      crc.update(bytesAt(dataPosition + done, Math.min(WINDOW_BYTES, record.length() - done)));
    }
    return record.matches(crc);
  }

  /**
   * Returns a range of the file as a view of the read buffer. The view is valid until the next
   * call.
   */
  private ByteBuffer bytesAt(int position, int length) throws IOException {
    if (position < windowStart || position + length > windowEnd) {
      windowStart = position;
      windowEnd = position + Math.min(WINDOW_BYTES, Math.max(length, limit - position));
      file.read(position, window.array(), 0, windowEnd - windowStart);
    }
    return window.slice(position - windowStart, length).order(ByteOrder.LITTLE_ENDIAN);
  }
}
