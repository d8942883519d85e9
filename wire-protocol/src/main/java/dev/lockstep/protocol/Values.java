package dev.lockstep.protocol;

/**
 * Encodes and decodes values of SQLite's five storage classes. In Java a value is {@code null},
 * {@link Long}, {@link Double}, {@link String} or {@code byte[]}. On the wire a value is one byte
 * for its storage class, followed by its data.
 */
public final class Values {
  public static final int NULL = 0;
  public static final int INTEGER = 1;
  public static final int REAL = 2;
  public static final int TEXT = 3;
  public static final int BLOB = 4;

  private Values() {}

  public static void write(WireWriter out, Object value) {
    if (value == null) {
      writeNull(out);
    } else if (value instanceof Long integer) {
      writeInteger(out, integer);
    } else if (value instanceof String text) {
      writeText(out, text);
    } else if (value instanceof Double real) {
      writeReal(out, real);
    } else if (value instanceof byte[] blob) {
      writeBlob(out, blob);
    } else {
      throw new IllegalArgumentException("not a value: " + value.getClass().getName());
    }
  }

  public static void writeNull(WireWriter out) {
    out.writeByte(NULL);
  }

  public static void writeInteger(WireWriter out, long value) {
    out.writeByte(INTEGER);
    out.writeSignedVarLong(value);
  }

  public static void writeReal(WireWriter out, double value) {
    out.writeByte(REAL);
    out.writeDouble(value);
  }

  public static void writeText(WireWriter out, String value) {
    out.writeByte(TEXT);
    out.writeString(value);
  }

  public static void writeBlob(WireWriter out, byte[] value) {
    out.writeByte(BLOB);
    out.writeBytes(value);
  }

  /** Returns the number of bytes that {@link #write} produces, assuming that text is ASCII. */
  static long expectedBytes(Object value) {
    if (value instanceof Long integer) {
      return 1 + bytesOfNumber((integer << 1) ^ (integer >> 63));
    } else if (value instanceof String text) {
      return 1 + bytesOfNumber(text.length()) + text.length();
    } else if (value instanceof byte[] blob) {
      return 1 + bytesOfNumber(blob.length) + blob.length;
    }
    return value == null ? 1 : 1 + Double.BYTES;
  }

  private static long bytesOfNumber(long unsigned) {
    return 1 + (Long.SIZE - 1 - Long.numberOfLeadingZeros(unsigned | 1)) / 7;
  }

  public static Object read(WireReader in) {
    return read(in, in.readByte());
  }

  static Object read(WireReader in, int tag) {
    return switch (tag) {
      case NULL -> null;
      case INTEGER -> in.readSignedVarLong();
      case REAL -> in.readDouble();
      case TEXT -> in.readString(Limits.FRAME_BYTES_MAX, "bytes of text");
      case BLOB -> in.readBytes(Limits.FRAME_BYTES_MAX, "bytes of a blob");
      default -> throw new ProtocolException("unknown storage class " + tag);
    };
  }

  /** Skips one value without allocating. */
  public static void skip(WireReader in) {
    skip(in, in.readByte());
  }

  static void skip(WireReader in, int tag) {
    switch (tag) {
      case NULL -> {}
      case INTEGER -> in.readVarLong();
      case REAL -> in.skip(8);
      case TEXT, BLOB -> in.skip(in.readCount(Limits.FRAME_BYTES_MAX, "bytes of a value"));
      default -> throw new ProtocolException("unknown storage class " + tag);
    }
  }

  /** Writes a row's values without a count. The reader must know the number of columns. */
  public static void writeRow(WireWriter out, Object[] row) {
    for (Object value : row) {
      write(out, value);
    }
  }

  public static Object[] readRow(WireReader in, int columns) {
    Object[] row = new Object[columns];
    for (int i = 0; i < columns; i++) {
      row[i] = read(in);
    }
    return row;
  }
}
