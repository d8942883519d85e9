package dev.lockstep.server.compare;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.Values;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;

/**
 * A position in a database: the start of a table, or just after a row. Nodes exchange encoded
 * positions, so that all compare the same ranges of rows.
 *
 * @param table the table; empty for the position before all tables
 * @param key the sort key of the row preceding the position; empty for the start of the table
 */
public record ContentPosition(String table, Object[] key) {
  static final ContentPosition BEGINNING = new ContentPosition("", new Object[0]);

  public static ContentPosition beginningOf(String table) {
    return new ContentPosition(table, new Object[0]);
  }

  /**
   * Encodes this position, or returns null if it needs more than {@link Limits#PLACE_BYTES_MAX}.
   */
  public byte[] encode() {
    if (table.isEmpty()) {
      return new byte[0];
    }
    WireWriter out = new WireWriter(64, Limits.PLACE_BYTES_MAX);
    try {
      out.writeString(table);
      out.writeVarInt(key.length);
      Values.writeRow(out, key);
    } catch (ProtocolException e) {
      return null;
    }
    return out.toByteArray();
  }

  /**
   * Decodes a position produced by {@link #encode}.
   *
   * @throws ProtocolException if the bytes are malformed
   */
  static ContentPosition decode(byte[] bytes) {
    if (bytes.length == 0) {
      return BEGINNING;
    }
    WireReader in = new WireReader(bytes);
    String table = in.readString(Limits.PLACE_BYTES_MAX, "bytes of a table name");
    int columns = in.readCount(Limits.COLUMNS_MAX, "columns of a key");
    Object[] key = Values.readRow(in, columns);
    in.expectEnd();
    return new ContentPosition(table, key);
  }
}
