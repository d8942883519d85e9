package dev.lockstep.server.log.entries;

import java.nio.ByteBuffer;

/**
 * The block before the records of one write. Every change of the log is a batch: it drops the
 * entries before {@code firstKept} and those from {@code index} on, and appends its own, if any.
 *
 * @param position of this header. All before it was synced when the batch was written
 * @param bytes of the batch, with header and padding
 * @param checksum of the records' headers, so that two torn writes never add up to one batch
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

  /** Returns null unless the block is a header that was written in this generation and place. */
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
