package dev.lockstep.server.log.entries;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The first block of a segment file.
 *
 * @param number the sequence number from 1, as in the file's name
 * @param generation a random id chosen each time the file is used or reused. It is part of the
 *     file's checksums, so that neither stale data nor a client's BLOB is mistaken for a record
 * @param bytes the length of the file
 */
record SegmentHeader(long number, long generation, int bytes) {
  /** The magic number of a segment file: "LOCKSTEP" in little-endian ASCII. */
  private static final long MAGIC = 0x504554534b434f4cL;

  /** The version of the log's file format. Version 1 stored the log in RocksDB. */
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

  /**
   * Reads a segment's header. Returns null unless the header is intact and matches both the given
   * number and the file's length.
   */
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

  /**
   * Returns the offset of the file's last block, which is reserved for the footer ({@link Seal}).
   */
  int sealPosition() {
    return bytes - Blocks.BYTES;
  }
}
