package dev.lockstep.protocol;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A growing byte array with the protocol's primitive encodings. Unsigned variable-length integers
 * are little-endian groups of seven bits (LEB128); signed ones are mapped to unsigned by zig-zag.
 * Everything else is big-endian. Not safe for use by several threads.
 */
public final class WireWriter {
  private byte[] buffer;
  private int size;
  private final int bytesMax;
  private final Growth growth;

  // Whether this writer only measures its output, for {@link #sizeOf}. If so, writing a byte array
  // adds to the size without copying the bytes.
  private boolean counts;
  private int countedBytes;

  /** The number of each text of a statement since {@link #shareSql}; null before that call. */
  private Map<String, Integer> sqlNumbers;

  /** A callback that is notified before a writer allocates memory. */
  public interface Growth {
    /**
     * Called before the writer allocates {@code bytes} more bytes. May throw to prevent the
     * allocation.
     */
    void take(int bytes);
  }

  /** Creates a writer whose output is limited to the maximum frame size. */
  public WireWriter() {
    this(256, Limits.FRAME_BYTES_MAX);
  }

  public WireWriter(int initialBytes, int bytesMax) {
    this(initialBytes, bytesMax, bytes -> {});
  }

  public WireWriter(int initialBytes, int bytesMax, Growth growth) {
    int bytes = Math.max(16, initialBytes);
    growth.take(bytes);
    this.buffer = new byte[bytes];
    this.bytesMax = bytesMax;
    this.growth = growth;
  }

  /** Ends {@link #shareSql}, because a frame cannot refer to the texts of an earlier one. */
  void forgetSharedSql() {
    sqlNumbers = null;
  }

  /**
   * Returns the size of the encoder's output. Byte arrays are counted, not copied.
   *
   * @param encoder must only append to the writer
   * @throws ProtocolException if the size exceeds {@code bytesMax}
   */
  public static int sizeOf(Consumer<WireWriter> encoder, int bytesMax) {
    WireWriter out = new WireWriter(256, bytesMax);
    out.counts = true;
    encoder.accept(out);
    return out.size();
  }

  public int size() {
    return size + countedBytes;
  }

  /** Discards the content but keeps the buffer for reuse. */
  public void reset() {
    size = 0;
    sqlNumbers = null;
  }

  /** Discards all bytes from {@code newSize} on, to undo a partly written element. */
  public void truncate(int newSize) {
    if (newSize < 0 || newSize > size) {
      throw new IllegalArgumentException("cannot truncate " + size + " bytes to " + newSize);
    }
    size = newSize;
    sqlNumbers = null;
  }

  /**
   * Makes the rest of the message refer to the text of an earlier statement instead of repeating
   * it. The reader must call {@link WireReader#shareSql} at the same place. Idempotent.
   */
  public void shareSql() {
    sqlNumbers = sqlNumbers == null ? new HashMap<>() : sqlNumbers;
  }

  /** Writes a statement's text, or a reference in the form of a length that no text can have. */
  void writeSql(String sql) {
    Integer earlier = sqlNumbers == null ? null : sqlNumbers.putIfAbsent(sql, sqlNumbers.size());
    if (earlier == null) {
      writeString(sql);
    } else {
      writeVarInt(WireReader.FIRST_SQL_REFERENCE + earlier);
    }
  }

  public byte[] toByteArray() {
    return Arrays.copyOf(buffer, size);
  }

  /**
   * Returns the internal buffer without copying it. The first {@link #size()} bytes are valid until
   * the next write.
   */
  public byte[] buffer() {
    return buffer;
  }

  public void writeByte(int value) {
    ensure(1);
    buffer[size++] = (byte) value;
  }

  public void writeBoolean(boolean value) {
    writeByte(value ? 1 : 0);
  }

  public void writeInt(int value) {
    ensure(4);
    putInt(size, value);
    size += 4;
  }

  /**
   * Overwrites four bytes written earlier, for example to fill in a length prefix once the length
   * is known.
   */
  public void setInt(int position, int value) {
    if (position < 0 || position + 4 > size) {
      throw new IllegalArgumentException("position " + position + " of " + size);
    }
    putInt(position, value);
  }

  public void writeLong(long value) {
    ensure(8);
    putInt(size, (int) (value >>> 32));
    putInt(size + 4, (int) value);
    size += 8;
  }

  /** Writes an unsigned varint. A negative argument takes ten bytes. */
  public void writeVarLong(long value) {
    ensure(10);
    while ((value & ~0x7FL) != 0) {
      buffer[size++] = (byte) ((value & 0x7F) | 0x80);
      value >>>= 7;
    }
    buffer[size++] = (byte) value;
  }

  /** Writes a count or length, which must not be negative. */
  public void writeVarInt(int value) {
    if (value < 0) {
      throw new IllegalArgumentException("negative count " + value);
    }
    writeVarLong(value);
  }

  public void writeSignedVarLong(long value) {
    writeVarLong((value << 1) ^ (value >> 63));
  }

  public void writeDouble(double value) {
    writeLong(Double.doubleToRawLongBits(value));
  }

  /** Writes the bytes with a length prefix. */
  public void writeBytes(byte[] value) {
    writeBytes(value, 0, value.length);
  }

  /** Writes a slice of the array with a length prefix. */
  public void writeBytes(byte[] value, int offset, int length) {
    writeVarInt(length);
    writeRaw(value, offset, length);
  }

  /** Writes bytes without a length prefix. */
  public void writeRaw(byte[] value, int offset, int length) {
    if (counts) {
      checkRoom(length);
      countedBytes += length;
      return;
    }
    ensure(length);
    System.arraycopy(value, offset, buffer, size, length);
    size += length;
  }

  /** Writes length-prefixed UTF-8. An unpaired surrogate becomes {@code ?}. */
  public void writeString(String value) {
    int length = value.length();
    // Fast path for short ASCII strings: one pass, without a temporary array.
    if (length < 128) {
      ensure(length + 1);
      int start = size + 1;
      int i = 0;
      for (char c; i < length && (c = value.charAt(i)) < 0x80; i++) {
        buffer[start + i] = (byte) c;
      }
      if (i == length) {
        buffer[size] = (byte) length;
        size = start + length;
        return;
      }
    }
    writeBytes(value.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Writes ASCII bytes in the format of {@link #writeString}. This method must exceed the writer's
   * size limit for exactly the same inputs as {@code writeString}. Otherwise nodes of different
   * versions could disagree on whether a result is too large.
   */
  public void writeAscii(byte[] text) {
    if (text.length < 128) {
      writeByte(text.length);
      writeRaw(text, 0, text.length);
    } else {
      writeBytes(text);
    }
  }

  private void putInt(int position, int value) {
    buffer[position] = (byte) (value >>> 24);
    buffer[position + 1] = (byte) (value >>> 16);
    buffer[position + 2] = (byte) (value >>> 8);
    buffer[position + 3] = (byte) value;
  }

  private void checkRoom(int more) {
    if (more > bytesMax - size()) {
      throw new ProtocolException(
          "message of more than "
              + bytesMax
              + " bytes: "
              + size()
              + " written, "
              + more
              + " to add");
    }
  }

  private void ensure(int more) {
    checkRoom(more);
    if (more > buffer.length - size) {
      int bytes = Math.min(bytesMax, Math.max(buffer.length * 2, size + more));
      growth.take(bytes - buffer.length);
      buffer = Arrays.copyOf(buffer, bytes);
    }
  }
}
