package dev.lockstep.server.query;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.Values;
import dev.lockstep.protocol.WireWriter;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.sqlite.core.Codes;
import org.sqlite.core.CoreStatement;

/**
 * Between SQLite's values and the protocol's. Rows are read below JDBC: a {@code ResultSet} asks
 * several times for what one call of SQLite tells.
 */
final class RowEncoder {
  private RowEncoder() {}

  /** Appends the values of the row that the statement stands on. */
  static void encodeRow(PreparedStatement statement, int columns, WireWriter out)
      throws SQLException {
    ((CoreStatement) statement)
        .pointer.safeRunConsume(
            (database, pointer) -> {
              for (int i = 0; i < columns; i++) {
                switch (database.column_type(pointer, i)) {
                  case Codes.SQLITE_INTEGER ->
                      Values.writeInteger(out, database.column_long(pointer, i));
                  case Codes.SQLITE_FLOAT ->
                      Values.writeReal(out, database.column_double(pointer, i));
                  case Codes.SQLITE_TEXT -> writeText(out, database.column_blob(pointer, i));
                  case Codes.SQLITE_BLOB -> writeBlob(out, database.column_blob(pointer, i));
                  default -> Values.writeNull(out);
                }
              }
            });
  }

  /** The bytes of the texts and blobs in the row that the statement stands on. Copies them. */
  static long bytesOfRow(PreparedStatement statement, int columns) throws SQLException {
    return ((CoreStatement) statement)
        .pointer.safeRunLong(
            (database, pointer) -> {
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

  /** ASCII needs no detour through a String, which replaces bytes that are not UTF-8. */
  private static void writeText(WireWriter out, byte[] nullIfEmpty) {
    byte[] text = nullIfEmpty == null ? new byte[0] : nullIfEmpty;
    int bits = 0;
    for (byte each : text) {
      bits |= each;
    }
    if (bits >= 0) {
      out.writeByte(Values.TEXT);
      out.writeBytes(text);
    } else {
      Values.writeText(out, new String(text, StandardCharsets.UTF_8));
    }
  }

  private static void writeBlob(WireWriter out, byte[] nullIfEmpty) {
    Values.writeBlob(out, nullIfEmpty == null ? new byte[0] : nullIfEmpty);
  }

  /**
   * Binds one row of parameters.
   *
   * @return about how many bytes they have: an open statement keeps them until they are cleared
   */
  static long bind(PreparedStatement statement, StatementCall call, int row) throws SQLException {
    long bytes = 0;
    Object[] values = call.parameterRows().get(row);
    for (int i = 0; i < values.length; i++) {
      Object value = values[i];
      if (value == null) {
        statement.setNull(i + 1, java.sql.Types.NULL);
      } else if (value instanceof Long integer) {
        statement.setLong(i + 1, integer);
      } else if (value instanceof Double real) {
        statement.setDouble(i + 1, real);
      } else if (value instanceof String text) {
        statement.setString(i + 1, text);
        bytes += text.length();
      } else {
        byte[] blob = (byte[]) value;
        statement.setBytes(i + 1, blob);
        bytes += blob.length;
      }
    }
    return bytes;
  }
}
