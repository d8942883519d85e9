package dev.lockstep.server.log.entries;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The first block of a segment.
 *
 * @param number 1, 2, 3 and so on, as in the file's name
 * @param generation random for each use of a file, and part of all checksums in it. So neither what
 *     is left of an earlier use nor a client's BLOB is mistaken for a record
 * @param bytes length of the file
 */
record SegmentHeader(long number, long generation, int bytes) {
  /** "LOCKSTEP". */
  private static final long MAGIC = 0x504554534b434f4cL;

  /** Format 1 is a RocksDB. */
  private static final int FORMAT = 2;

  ByteBuffer encode() {
    return Blocks.withChecksum(
        Blocks.empty()
            .putLong(MAGIC)
            .putInt(FORMAT)
            .putLong(number)
            .putLong(generation)
            .putInt(bytes));
  }

  /** Returns null unless the file has an intact header with this number and with its length. */
  static SegmentHeader read(Disk.Handle file, long number) throws IOException {
    long length = file.length();
    if (length < Blocks.BYTES) {
      return null;
    }
    ByteBuffer block = file.read(0, Blocks.BYTES);
    if (!Blocks.isIntact(block) || block.getLong() != MAGIC) {
      return null;
    }
    int format = block.getInt();
    if (format != FORMAT) {
      throw new IOException(
          Segment.nameOf(number)
              + " is of format "
              + format
              + ", and this Lockstep reads up to format "
              + FORMAT);
    }
    SegmentHeader header = new SegmentHeader(block.getLong(), block.getLong(), block.getInt());
    return header.number == number && header.bytes == length ? header : null;
  }

  /** The last block is kept for the seal. */
  int sealPosition() {
    return bytes - Blocks.BYTES;
  }
}
