package dev.lockstep.server.execute;

import com.google.common.base.Utf8;
import dev.lockstep.protocol.Values;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.command.Digest;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.runtime.connection.Stepping;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Reads and hashes single rows. The hash is part of the data format. */
public final class RowImages {
  private RowImages() {}

  /** Returns the values of the row that a query finds by its rowid, or null if there is none. */
  public static Object[] read(ScriptConnection connection, String query, long rowid)
      throws SQLException {
    PreparedStatement statement = connection.prepare(query);
    try {
      if (!Stepping.start(statement, rowid)) {
        return null;
      }
      Object[] row = new Object[Stepping.columnCount(statement)];
      for (int i = 0; i < row.length; i++) {
        row[i] = Stepping.value(statement, i);
      }
      return row;
    } finally {
      Stepping.reset(statement);
    }
  }

  /**
   * Whether a text in such a row is valid UTF-8, so that binding it again stores the same bytes.
   */
  public static boolean isWellFormed(
      ScriptConnection connection, String query, long rowid, int column) throws SQLException {
    PreparedStatement statement = connection.prepare(query);
    statement.setLong(1, rowid);
    try (ResultSet row = statement.executeQuery()) {
      return row.next() && Utf8.isWellFormed(row.getBytes(column + 1));
    }
  }

  public static long hashOf(Object[] row) {
    WireWriter out = new WireWriter(256, Integer.MAX_VALUE - 64);
    Values.writeRow(out, row);
    return Digest.of(out.buffer(), 0, out.size()).high();
  }

  /** Estimates the memory of one value. */
  public static long bytesOf(Object value) {
    return switch (value) {
      case null -> 4;
      case String text -> 48L + text.length();
      case byte[] bytes -> 24L + bytes.length;
      default -> 24;
    };
  }
}
