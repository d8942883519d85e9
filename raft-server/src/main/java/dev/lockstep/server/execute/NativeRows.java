package dev.lockstep.server.execute;

import dev.lockstep.protocol.WireWriter;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.sqlite.core.Codes;
import org.sqlite.core.CoreStatement;
import org.sqlite.core.DB;

/**
 * Reads the rows of a running statement through SQLite's native API. The connection is locked once
 * for all rows, instead of twice per row. An instance is valid only during {@link #with}.
 */
public final class NativeRows {
  private final DB database;
  private final long pointer;

  /** A callback that reads rows and returns how many it read. */
  public interface Reading {
    int read(NativeRows rows) throws SQLException;
  }

  private NativeRows(DB database, long pointer) {
    this.database = database;
    this.pointer = pointer;
  }

  public static int with(PreparedStatement statement, Reading reading) throws SQLException {
    return ((CoreStatement) statement)
        .pointer.safeRunInt((database, pointer) -> reading.read(new NativeRows(database, pointer)));
  }

  /** Appends the encoded values of the current row. */
  public void encode(int columns, WireWriter out) throws SQLException {
    RowEncoder.encodeRow(database, pointer, columns, out);
  }

  /** Goes to the next row; false if there is none. */
  public boolean next() throws SQLException {
    int code = database.step(pointer);
    if (code != Codes.SQLITE_ROW && code != Codes.SQLITE_DONE) {
      database.throwex(code);
    }
    return code == Codes.SQLITE_ROW;
  }
}
