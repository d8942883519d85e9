package dev.lockstep.server.log.entries;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * Utilities for the 64-byte blocks that hold segment headers, batch headers and segment footers
 * ({@link Seal}). A block ends with its CRC-32C, and starts at a multiple of 64 so that it never
 * crosses a disk sector. All numbers are little-endian.
 */
final class Blocks {
  static final int BYTES = 64;
  private static final int CHECKSUM_AT = BYTES - Integer.BYTES;

  private Blocks() {}

  static ByteBuffer allocate(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  static ByteBuffer empty() {
    return allocate(BYTES);
  }

  static ByteBuffer withChecksum(ByteBuffer block) {
    return block.putInt(CHECKSUM_AT, checksum(block, CHECKSUM_AT)).clear();
  }

  static boolean isIntact(ByteBuffer block) {
    return block.getInt(CHECKSUM_AT) == checksum(block, CHECKSUM_AT);
  }

  /** Returns the CRC-32C of the first {@code length} bytes of the buffer. */
  static int checksum(ByteBuffer bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.array(), bytes.arrayOffset(), length);
    return (int) crc.getValue();
  }

  static int roundUp(long bytes) {
    return Math.toIntExact((bytes + BYTES - 1) / BYTES * BYTES);
  }
}
