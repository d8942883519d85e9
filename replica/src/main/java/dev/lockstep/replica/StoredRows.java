package dev.lockstep.replica;

import dev.lockstep.sql.runtime.connection.Stepping;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;

/** Operations on rows of SQLite's values: null, Long, Double, String and byte[]. */
final class StoredRows {
  /** An odd constant with well-mixed bits: 2^64 divided by the golden ratio. */
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private StoredRows() {}

  /** Returns the column values of a running statement's current result row. */
  static Object[] current(PreparedStatement statement, int columns) throws SQLException {
    Object[] row = new Object[columns];
    for (int i = 0; i < columns; i++) {
      row[i] = Stepping.value(statement, i);
    }
    return row;
  }

  static long estimateBytes(Object[] row) {
    long bytes = (long) Long.BYTES * row.length;
    for (Object value : row) {
      if (value instanceof String text) {
        bytes += text.length();
      } else if (value instanceof byte[] blob) {
        bytes += blob.length;
      }
    }
    return bytes;
  }

  /**
   * Returns a hash of a row that is the same in every JVM. The sum of all rows' hashes serves as a
   * checksum against accidental changes.
   */
  static long hash(Object[] row) {
    long hash = 1;
    for (Object value : row) {
      int ofValue =
          value == null
              ? Integer.MIN_VALUE
              : value instanceof byte[] blob ? Arrays.hashCode(blob) : value.hashCode();
      hash = Long.rotateLeft((hash + ofValue) * MULTIPLIER, Integer.SIZE) * MULTIPLIER;
    }
    return hash;
  }
}
