package dev.lockstep.server.log.entries;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The end of a full segment: its offset table behind the last batch, and a last block that points
 * to the table. It is written when the next segment exists, and synced before that gets a batch.
 *
 * @param end of the last batch
 * @param nextGeneration of the next segment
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

  /** Returns null unless the segment has an intact seal. */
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
