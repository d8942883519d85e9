package dev.lockstep.protocol;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads {@link WireWriter}'s encodings from a slice of a byte array. Malformed input causes a
 * {@link ProtocolException}. Every length is checked against its limit and the remaining bytes
 * before use. Not thread-safe.
 */
public final class WireReader {
  /** Stands for the first shared text in place of a length. The next number is the second text. */
  static final int FIRST_SQL_REFERENCE = Limits.SQL_BYTES_MAX + 1;

  private final byte[] buffer;
  private final int end;
  private int position;

  /** The texts of the statements since {@link #shareSql}; null before that call. */
  private List<String> sharedSql;

  public WireReader(byte[] buffer) {
    this(buffer, 0, buffer.length);
  }

  public WireReader(byte[] buffer, int offset, int length) {
    if (offset < 0 || length < 0 || length > buffer.length - offset) {
      throw new IllegalArgumentException(
          "offset " + offset + ", length " + length + " of " + buffer.length);
    }
    this.buffer = buffer;
    this.position = offset;
    this.end = offset + length;
  }

  public int position() {
    return position;
  }

  public int remaining() {
    return end - position;
  }

  public int readByte() {
    need(1);
    return buffer[position++] & 0xFF;
  }

  public boolean readBoolean() {
    int value = readByte();
    if (value > 1) {
      throw new ProtocolException("boolean expected, found " + value);
    }
    return value == 1;
  }

  public int readInt() {
    need(4);
    int value = getInt(position);
    position += 4;
    return value;
  }

  public long readLong() {
    need(8);
    long value = ((long) getInt(position) << 32) | (getInt(position + 4) & 0xFFFF_FFFFL);
    position += 8;
    return value;
  }

  public long readVarLong() {
    // Most numbers and lengths take one byte.
    if (position < end && buffer[position] >= 0) {
      return buffer[position++];
    }
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int next = readByte();
      if (shift == 63 && next > 1) {
        throw new ProtocolException("integer of more than 64 bits");
      }
      value |= (long) (next & 0x7F) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    throw new ProtocolException("integer of more than 64 bits");
  }

  /**
   * Reads an unsigned varint that must fit a Java {@code long}.
   *
   * @param what names the number in the error
   */
  public long readNonNegativeLong(String what) {
    long value = readVarLong();
    if (value < 0) {
      throw new ProtocolException(what + " of " + Long.toUnsignedString(value));
    }
    return value;
  }

  /**
   * Reads an unsigned varint. If the number is the length of a list that follows, use {@link
   * #readCount} instead.
   *
   * @param max the greatest value allowed
   * @param what names the number in error messages
   */
  public int readNonNegativeInt(int max, String what) {
    long value = readVarLong();
    if (value < 0 || value > max) {
      throw new ProtocolException(
          what + " of " + Long.toUnsignedString(value) + ", the limit is " + max);
    }
    return (int) value;
  }

  public long readSignedVarLong() {
    long value = readVarLong();
    return (value >>> 1) ^ -(value & 1);
  }

  public double readDouble() {
    return Double.longBitsToDouble(readLong());
  }

  /**
   * Reads the number of elements that follow, each of which must take at least one byte.
   *
   * @param max the greatest count allowed
   * @param what names the elements in error messages
   */
  public int readCount(int max, String what) {
    long count = readVarLong();
    if (count < 0 || count > max) {
      throw new ProtocolException(
          Long.toUnsignedString(count) + " " + what + ", the limit is " + max);
    }
    if (count > remaining()) {
      throw new ProtocolException(count + " " + what + " in " + remaining() + " bytes");
    }
    return (int) count;
  }

  public byte[] readBytes(int max, String what) {
    int length = readCount(max, what);
    byte[] value = new byte[length];
    System.arraycopy(buffer, position, value, 0, length);
    position += length;
    return value;
  }

  public String readString(int bytesMax, String what) {
    int length = readCount(bytesMax, what);
    String value = new String(buffer, position, length, StandardCharsets.UTF_8);
    position += length;
    return value;
  }

  public void skip(int length) {
    need(length);
    position += length;
  }

  /** Seeks to a position that has been read before. */
  void moveTo(int newPosition) {
    position = newPosition;
  }

  /** The counterpart of {@link WireWriter#shareSql}. Idempotent. */
  public void shareSql() {
    sharedSql = sharedSql == null ? new ArrayList<>() : sharedSql;
  }

  /** Reads what {@link WireWriter#writeSql} has written. */
  String readSql() {
    if (sharedSql != null) {
      int start = position;
      long earlier = readVarLong() - FIRST_SQL_REFERENCE;
      if (earlier >= 0 && earlier < sharedSql.size()) {
        return sharedSql.get((int) earlier);
      }
      position = start;
    }
    String sql = readString(Limits.SQL_BYTES_MAX, "bytes of a statement");
    if (sharedSql != null) {
      sharedSql.add(sql);
    }
    return sql;
  }

  /** Returns the underlying array, for callers that keep a slice of it. */
  byte[] buffer() {
    return buffer;
  }

  /** Fails if unread bytes remain, since a message must end where its frame ends. */
  public void expectEnd() {
    if (position != end) {
      throw new ProtocolException(remaining() + " bytes after the end of the message");
    }
  }

  private int getInt(int at) {
    return (buffer[at] & 0xFF) << 24
        | (buffer[at + 1] & 0xFF) << 16
        | (buffer[at + 2] & 0xFF) << 8
        | (buffer[at + 3] & 0xFF);
  }

  private void need(int bytes) {
    if (bytes < 0 || bytes > end - position) {
      throw truncated(bytes);
    }
  }

  /** Builds the error outside {@link #need}, which thus stays small enough to be inlined. */
  private ProtocolException truncated(int bytes) {
    return new ProtocolException(bytes + " bytes expected, " + remaining() + " left");
  }
}
