package dev.lockstep.server.execute;

import dev.lockstep.protocol.Values;
import dev.lockstep.protocol.WireWriter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.sqlite.core.Codes;
import org.sqlite.core.CoreStatement;
import org.sqlite.core.DB;

/**
 * Converts SQLite values to the protocol's encoding. Uses the native API, which needs fewer calls
 * than a {@code ResultSet}.
 */
public final class RowEncoder {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());
  private static final long HIGH_BITS = 0x8080_8080_8080_8080L;

  private RowEncoder() {}

  /** Appends the encoded values of the current row. */
  public static void encodeRow(PreparedStatement statement, int columns, WireWriter out)
      throws SQLException {
    ((CoreStatement) statement)
        .pointer.safeRunConsume((database, pointer) -> encodeRow(database, pointer, columns, out));
  }

  static void encodeRow(DB database, long pointer, int columns, WireWriter out)
      throws SQLException {
    for (int i = 0; i < columns; i++) {
      switch (database.column_type(pointer, i)) {
        case Codes.SQLITE_INTEGER -> Values.writeInteger(out, database.column_long(pointer, i));
        case Codes.SQLITE_FLOAT -> Values.writeReal(out, database.column_double(pointer, i));
        case Codes.SQLITE_TEXT -> writeText(out, database.column_blob(pointer, i));
        case Codes.SQLITE_BLOB -> writeBlob(out, database.column_blob(pointer, i));
        default -> Values.writeNull(out);
      }
    }
  }

  /**
   * Returns the total size of the text and blob values in the statement's current result row.
   * Measuring a value copies it out of SQLite.
   */
  public static long bytesOfRow(PreparedStatement statement, int columns) throws SQLException {
    return ((CoreStatement) statement)
        .pointer.safeRunLong((database, pointer) -> {
          long bytes = 0;
          for (int i = 0; i < columns; i++) {
            int type = database.column_type(pointer, i);
            if (type == Codes.SQLITE_TEXT || type == Codes.SQLITE_BLOB) {
              byte[] nullIfEmpty = database.column_blob(pointer, i);
              bytes += nullIfEmpty == null ? 0 : nullIfEmpty.length;
            }
          }
          return bytes;
        });
  }

  /**
   * Writes a text value. ASCII is copied directly; other text is decoded to a String first, which
   * replaces invalid UTF-8.
   */
  private static void writeText(WireWriter out, byte[] nullIfEmpty) {
    byte[] text = nullIfEmpty == null ? new byte[0] : nullIfEmpty;
    if (isAscii(text)) {
      out.writeByte(Values.TEXT);
      out.writeAscii(text);
    } else {
      Values.writeText(out, new String(text, StandardCharsets.UTF_8));
    }
  }

  private static boolean isAscii(byte[] text) {
    long bits = 0;
    int i = 0;
    for (; i <= text.length - Long.BYTES; i += Long.BYTES) {
      bits |= (long) LONGS.get(text, i);
    }
    for (; i < text.length; i++) {
      bits |= text[i];
    }
    return (bits & HIGH_BITS) == 0;
  }

  private static void writeBlob(WireWriter out, byte[] nullIfEmpty) {
    Values.writeBlob(out, nullIfEmpty == null ? new byte[0] : nullIfEmpty);
  }

  /**
   * Returns the approximate size of the text and blob parameters. An open statement retains this
   * memory until its parameters are cleared.
   */
  public static long bytesOf(Object[] parameters) {
    long bytes = 0;
    for (Object value : parameters) {
      if (value instanceof String text) {
        bytes += text.length();
      } else if (value instanceof byte[] blob) {
        bytes += blob.length;
      }
    }
    return bytes;
  }
}
