package dev.lockstep.server.legacy.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Checks RocksDB's write-ahead log, distinguishing a last record torn by a power failure from
 * earlier corruption. RocksDB itself mistakes a record with a corrupt length for a torn record, and
 * silently drops it and all later records.
 *
 * <p>Source: RocksDB's wiki, Write Ahead Log File Format. A file consists of 32 KiB blocks. A
 * record has a checksum (masked CRC-32C of type and payload), a length, a type and the payload. A
 * write that does not fit in a block is split into fragments, which are records too. The blocks of
 * one write reach the disk in any order, so only a record that starts another write proves that the
 * earlier write was complete.
 */
final class WriteAheadLog {
  private static final int BLOCK_BYTES = 32 << 10;
  private static final int HEADER_BYTES = 7;
  private static final int CRC_MASK_DELTA = 0xa282ead8;

  /** The RocksDB record types that start a write: unfragmented records and first fragments. */
  private static final Set<Byte> BEGINNINGS = Set.of((byte) 1, (byte) 2, (byte) 5, (byte) 6);

  private final byte[] block = new byte[BLOCK_BYTES];
  private final CRC32C crc = new CRC32C();

  private WriteAheadLog() {}

  /**
   * Checks all write-ahead log files in the directory.
   *
   * @throws IOException if a file cannot be read, or has any damage other than a torn last record
   */
  static void check(Path directory) throws IOException {
    List<Path> files;
    try (Stream<Path> list = Files.list(directory)) {
      files = list.filter(file -> file.toString().endsWith(".log")).sorted().toList();
    }
    for (int i = 0; i < files.size(); i++) {
      // Only the last non-empty file may end in a partly written record. Empty files can follow it,
      // because RocksDB creates the next file before it deletes the incomplete one.
      boolean complete = false;
      for (Path later : files.subList(i + 1, files.size())) {
        complete |= Files.size(later) > 0;
      }
      long damage = new WriteAheadLog().damageIn(files.get(i), complete);
      if (damage >= 0) {
        throw new IOException(files.get(i) + " is damaged at byte " + damage);
      }
    }
  }

  /**
   * Searches a file for corruption.
   *
   * @param complete whether a torn last record also counts as corruption, because a later file has
   *     data
   * @return the offset of the corruption, or -1 if there is none
   */
  private long damageIn(Path file, boolean complete) throws IOException {
    long damage = -1;
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      for (long start = 0; start < channel.size(); start += BLOCK_BYTES) {
        int length = read(channel, start);
        int position = 0;
        while (damage < 0 && position + HEADER_BYTES <= length) {
          int next = recordEnd(position, length);
          if (next < 0) {
            if (isZero(position, length)) {
              // The rest of this block is zeros. In the last block, that is just preallocated
              // space. In an earlier block, it may be data that never reached the disk.
              damage = start + BLOCK_BYTES < channel.size() ? start + position : -1;
              break;
            }
            damage = start + position;
          } else {
            position = next;
          }
        }
        if (damage >= 0) {
          // Look for the start of another write after the broken record. If there is one, the
          // record was once complete, so it was corrupted later rather than cut off by a crash.
          int from = start <= damage ? (int) (damage - start) + 1 : 0;
          if (complete || hasBeginning(from, length)) {
            return damage;
          }
        }
      }
    }
    return -1;
  }

  private int read(FileChannel channel, long start) throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(block);
    while (buffer.hasRemaining()) {
      int read = channel.read(buffer, start + buffer.position());
      if (read < 0) {
        break;
      }
    }
    return buffer.position();
  }

  private boolean hasBeginning(int from, int length) {
    for (int position = from; position + HEADER_BYTES <= length; position++) {
      if (BEGINNINGS.contains(block[position + 6]) && recordEnd(position, length) >= 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the end offset of the record at the position, or -1 if no intact record starts there.
   */
  private int recordEnd(int position, int length) {
    ByteBuffer header = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
    int masked = header.getInt(position);
    int payload = Short.toUnsignedInt(header.getShort(position + 4));
    int end = position + HEADER_BYTES + payload;
    if (block[position + 6] == 0 || end > length) {
      return -1;
    }
    crc.reset();
    crc.update(block, position + 6, 1 + payload);
    int value = (int) crc.getValue();
    return Integer.rotateRight(value, 15) + CRC_MASK_DELTA == masked ? end : -1;
  }

  private boolean isZero(int from, int to) {
    for (int position = from; position < to; position++) {
      if (block[position] != 0) {
        return false;
      }
    }
    return true;
  }
}
