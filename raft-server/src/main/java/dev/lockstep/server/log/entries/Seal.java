package dev.lockstep.server.log.entries;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The footer that marks a log segment file as complete. It has two parts: a table of the entries'
 * file offsets, stored after the last batch of entries, and a block at the end of the file that
 * points to that table. The seal is written after the next segment is created, and fsynced before
 * that segment receives entries.
 *
 * @param end the file offset at which the last batch ends
 * @param nextGeneration the generation (random id) in the next segment's header
 */
record Seal(int end, long nextGeneration, ByteBuffer table) {
  void write(Disk.Handle file, SegmentHeader segment) throws IOException {
    int length = table.capacity();
    ByteBuffer block =
        Blocks.empty()
            .putLong(segment.generation())
            .putInt(end)
            .putInt(length)
            .putLong(nextGeneration)
            .putInt(Blocks.checksum(table, length));
    file.write(end, table);
    file.write(segment.sealPosition(), Blocks.withChecksum(block));
  }

  /** Reads the seal (footer) of a segment. Returns null if the seal is missing or corrupt. */
  static Seal read(Disk.Handle file, SegmentHeader segment) throws IOException {
    ByteBuffer block = file.read(segment.sealPosition(), Blocks.BYTES);
    if (!Blocks.isIntact(block) || block.getLong() != segment.generation()) {
      return null;
    }
    int end = block.getInt();
    int length = block.getInt();
    if (end < 0 || length < Long.BYTES || length > segment.sealPosition() - end) {
      return null;
    }
    Seal seal = new Seal(end, block.getLong(), file.read(end, length));
    return block.getInt() == Blocks.checksum(seal.table, length) ? seal : null;
  }
}
