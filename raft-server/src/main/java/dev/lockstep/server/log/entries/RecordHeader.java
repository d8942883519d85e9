package dev.lockstep.server.log.entries;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The header that precedes an entry's data.
 *
 * @param length the length of the data in bytes
 * @param checksum the CRC-32C of the segment file's random id (its generation), the other fields
 *     and the data
 */
record RecordHeader(int length, long index, long term, Entry.Type type, int checksum) {
  static final int BYTES = 25;

  static RecordHeader of(Entry entry, long generation) {
    int length = entry.data().remaining();
    CRC32C crc =
        new RecordHeader(length, entry.index(), entry.term(), entry.type(), 0)
            .beginChecksum(generation);
    crc.update(entry.data().duplicate());
    return new RecordHeader(
        length, entry.index(), entry.term(), entry.type(), (int) crc.getValue());
  }

  void encode(ByteBuffer out) {
    out.putInt(length).putLong(index).putLong(term).put((byte) type.code).putInt(checksum);
  }

  /**
   * Decodes a record header. Returns null unless it has the expected index and the record fits in
   * {@code bytesMax}.
   */
  static RecordHeader decode(ByteBuffer in, long index, int bytesMax) {
    RecordHeader header =
        new RecordHeader(
            in.getInt(), in.getLong(), in.getLong(), Entry.Type.of(in.get()), in.getInt());
    boolean fits = header.length >= 0 && header.length <= bytesMax - BYTES;
    return fits && header.index == index && header.type != null ? header : null;
  }

  /**
   * Returns a CRC that covers this header's fields and the segment file's random id ({@code
   * generation}). The caller completes the checksum by adding the entry's data.
   */
  CRC32C beginChecksum(long generation) {
    ByteBuffer fields = Blocks.allocate(Long.BYTES + BYTES).putLong(generation);
    encode(fields);
    CRC32C crc = new CRC32C();
    crc.update(fields.array(), 0, fields.capacity() - Integer.BYTES);
    return crc;
  }

  boolean matches(CRC32C crc) {
    return checksum == (int) crc.getValue();
  }
}
