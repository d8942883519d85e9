package dev.lockstep.server.compare;

import com.google.common.hash.Hasher;
import java.sql.SQLException;
import java.sql.Statement;
import org.sqlite.core.Codes;
import org.sqlite.core.CoreStatement;
import org.sqlite.core.DB;

/** Feeds rows to a hash function. Storage classes matter: 1, 1.0 and '1' differ. */
final class RowHasher {
  private final Hasher hasher;
  private long bytes;

  RowHasher(Hasher hasher) {
    this.hasher = hasher;
  }

  /** Returns the size of the values so far. */
  long bytes() {
    return bytes;
  }

  /** Hashes the current row through the native API, which takes fewer calls than JDBC. */
  void addRow(Statement query, int columns) throws SQLException {
    ((CoreStatement) query)
        .pointer.safeRunConsume((database, pointer) -> add(database, pointer, columns));
  }

  private void add(DB database, long pointer, int columns) throws SQLException {
    for (int i = 0; i < columns; i++) {
      switch (database.column_type(pointer, i)) {
        case Codes.SQLITE_INTEGER -> add(1, database.column_long(pointer, i));
        case Codes.SQLITE_FLOAT ->
            add(2, Double.doubleToRawLongBits(database.column_double(pointer, i)));
        // Hash text as the raw stored bytes, which need not be valid UTF-8.
        case Codes.SQLITE_TEXT -> add(3, database.column_blob(pointer, i));
        case Codes.SQLITE_BLOB -> add(4, database.column_blob(pointer, i));
        default -> {
          hasher.putByte((byte) 0);
          bytes++;
        }
      }
    }
  }

  private void add(int tag, long bits) {
    hasher.putByte((byte) tag).putLong(bits);
    bytes += Long.BYTES;
  }

  private void add(int tag, byte[] nullIfEmpty) {
    byte[] content = nullIfEmpty == null ? new byte[0] : nullIfEmpty;
    hasher.putByte((byte) tag).putInt(content.length).putBytes(content);
    bytes += content.length;
  }
}
