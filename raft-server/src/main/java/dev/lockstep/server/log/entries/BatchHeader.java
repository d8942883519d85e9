package dev.lockstep.server.log.entries;

import java.nio.ByteBuffer;

/**
 * The header of a batch, which is one atomic write to the Raft log. Both appends and truncations
 * are written as batches. A batch drops the entries before {@code firstKept} and the entries from
 * {@code index} on, and then appends its own entries, if any.
 *
 * @param position the file offset of this header; all earlier bytes were fsynced before the batch
 *     was written
 * @param bytes the size of the batch, including header and padding
 * @param checksum a checksum over the headers of all records in the batch. Without it, records left
 *     by two different interrupted writes could be mistaken for one complete batch
 */
record BatchHeader(int position, int bytes, long firstKept, long index, int count, int checksum) {
  ByteBuffer encode(long generation) {
    return Blocks.withChecksum(
        Blocks.empty()
            .putLong(generation)
            .putInt(position)
            .putInt(bytes)
            .putLong(firstKept)
            .putLong(index)
            .putInt(count)
            .putInt(checksum));
  }

  /**
   * Decodes a batch header, or returns null if the block is corrupt or stale. Segment files are
   * reused, and each use has its own id, the generation. The block must contain the given
   * generation and file position.
   */
  static BatchHeader decode(ByteBuffer block, long generation, int position) {
    if (block.getLong() != generation || block.getInt() != position || !Blocks.isIntact(block)) {
      return null;
    }
    return new BatchHeader(
        position, block.getInt(), block.getLong(), block.getLong(), block.getInt(), block.getInt());
  }

  int end() {
    return position + bytes;
  }
}
