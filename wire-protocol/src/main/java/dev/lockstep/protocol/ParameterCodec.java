package dev.lockstep.protocol;

import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Encodes and decodes the parameters of statements. A parameter is one of SQLite's {@link Values},
 * or a <em>typed value</em>: a {@link Boolean}, {@link BigDecimal}, {@link Float}, {@link
 * DoublePrecision} or {@link BoundInstant}. Drivers send typed values only in the standard SQL
 * mode. A node converts them to SQLite's values when it plans the request, so the log never holds
 * one.
 */
public final class ParameterCodec {
  private static final int BOOLEAN = 5;
  private static final int DECIMAL = 6;
  private static final int FLOAT = 7;
  private static final int DOUBLE = 8;
  private static final int INSTANT = 9;

  /** The limit of a decimal's scale, positive or negative. */
  public static final int SCALE_MAX = 1000;

  /** The size limit of a decimal's unscaled value, which allows for 1,000 digits. */
  private static final int UNSCALED_BYTES_MAX = 416;

  /** The largest encoded size of a decimal, with its tag, scale and length. */
  public static final int DECIMAL_BYTES_MAX = UNSCALED_BYTES_MAX + 5;

  /** The largest size of a tag followed by a number. */
  private static final int NUMBER_BYTES_MAX = 11;

  /** The largest size of a tag followed by a length. */
  private static final int PREFIX_BYTES_MAX = 6;

  private ParameterCodec() {}

  /** Returns whether a decimal is within the limits of a typed value. */
  public static boolean canEncode(BigDecimal decimal) {
    return Math.abs((long) decimal.scale()) <= SCALE_MAX
        && decimal.unscaledValue().bitLength() < UNSCALED_BYTES_MAX * Byte.SIZE;
  }

  static boolean isTyped(Object value) {
    return value instanceof BigDecimal
        || value instanceof Boolean
        || value instanceof Float
        || value instanceof DoublePrecision
        || value instanceof BoundInstant;
  }

  /** Returns an upper bound for the encoded size of a value. */
  public static long sizeBound(Object value) {
    if (value instanceof String text) {
      // A Java char takes at most three bytes in UTF-8.
      return PREFIX_BYTES_MAX + 3L * text.length();
    } else if (value instanceof byte[] blob) {
      return PREFIX_BYTES_MAX + (long) blob.length;
    } else if (value instanceof BoundInstant instant) {
      return sizeBound(instant.text()) + BoundInstant.LOCAL_BYTES_MAX;
    }
    return value instanceof BigDecimal ? DECIMAL_BYTES_MAX : NUMBER_BYTES_MAX;
  }

  /** Writes a row's values without a count. */
  public static void writeRow(WireWriter out, Object[] row) {
    for (Object value : row) {
      if (value instanceof BigDecimal decimal) {
        out.writeByte(DECIMAL);
        out.writeSignedVarLong(decimal.scale());
        out.writeBytes(decimal.unscaledValue().toByteArray());
      } else if (value instanceof Boolean truth) {
        out.writeByte(BOOLEAN);
        out.writeBoolean(truth);
      } else if (value instanceof Float real) {
        out.writeByte(FLOAT);
        out.writeInt(Float.floatToRawIntBits(real));
      } else if (value instanceof DoublePrecision real) {
        out.writeByte(DOUBLE);
        out.writeDouble(real.doubleValue());
      } else if (value instanceof BoundInstant instant) {
        out.writeByte(INSTANT);
        instant.encode(out);
      } else {
        Values.write(out, value);
      }
    }
  }

  static Object[] readRow(WireReader in, int columns) {
    Object[] row = new Object[columns];
    for (int i = 0; i < columns; i++) {
      row[i] = read(in, in.readByte());
    }
    return row;
  }

  /** Validates and skips a row. Returns whether the row has a typed value. */
  static boolean skipRow(WireReader in, int columns) {
    boolean typed = false;
    for (int i = 0; i < columns; i++) {
      int tag = in.readByte();
      if (tag < BOOLEAN) {
        Values.skip(in, tag);
      } else {
        typed |= isTyped(read(in, tag));
      }
    }
    return typed;
  }

  private static Object read(WireReader in, int tag) {
    return switch (tag) {
      case BOOLEAN -> in.readBoolean();
      case DECIMAL -> readDecimal(in);
      case FLOAT -> Float.intBitsToFloat(in.readInt());
      case DOUBLE -> new DoublePrecision(in.readDouble());
      case INSTANT -> BoundInstant.decode(in);
      default -> Values.read(in, tag);
    };
  }

  private static BigDecimal readDecimal(WireReader in) {
    long scale = in.readSignedVarLong();
    byte[] unscaled = in.readBytes(UNSCALED_BYTES_MAX, "bytes of a decimal");
    if (scale < -SCALE_MAX || scale > SCALE_MAX || unscaled.length == 0) {
      throw new ProtocolException("a decimal of " + unscaled.length + " bytes and scale " + scale);
    }
    return new BigDecimal(new BigInteger(unscaled), (int) scale);
  }
}
