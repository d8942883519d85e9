package dev.lockstep.server.command;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Marks a commit whose steps list rows by their rowids, and holds what else it needs. From format 7
 * on.
 *
 * @param oldRows the stored rows that the transaction has written or locked
 * @param lastInsertRowid the session's value after the commit, like the two counts
 * @param isNewRow whether {@code lastInsertRowid} is only the number of a row, whose rowid SQLite
 *     chooses
 */
public record RowListing(
    List<OldRows> oldRows,
    long lastInsertRowid,
    boolean isNewRow,
    long changes,
    long totalChanges) {
  /**
   * Rows of one table as they were when they were locked.
   *
   * @param query takes a rowid, and returns that row
   * @param digest the sum of the rows' hashes
   */
  public record OldRows(String query, List<Long> rowids, long digest) {}

  void encode(WireWriter out) {
    out.writeVarInt(oldRows.size());
    for (OldRows rows : oldRows) {
      out.writeString(rows.query);
      out.writeVarInt(rows.rowids.size());
      rows.rowids.forEach(out::writeSignedVarLong);
      out.writeLong(rows.digest);
    }
    out.writeSignedVarLong(lastInsertRowid);
    out.writeBoolean(isNewRow);
    out.writeSignedVarLong(changes);
    out.writeSignedVarLong(totalChanges);
  }

  static RowListing decode(WireReader in) {
    List<OldRows> oldRows = new ArrayList<>();
    for (int tables = in.readCount(Limits.STATEMENTS_MAX, "tables"); tables > 0; tables--) {
      String query = in.readString(Limits.SQL_BYTES_MAX, "bytes of a query");
      List<Long> rowids = new ArrayList<>();
      for (int rows = in.readCount(Limits.ROWS_MAX, "rows"); rows > 0; rows--) {
        rowids.add(in.readSignedVarLong());
      }
      oldRows.add(new OldRows(query, rowids, in.readLong()));
    }
    return new RowListing(
        oldRows,
        in.readSignedVarLong(),
        in.readBoolean(),
        in.readSignedVarLong(),
        in.readSignedVarLong());
  }
}
