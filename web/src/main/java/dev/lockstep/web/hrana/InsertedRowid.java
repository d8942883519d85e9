package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.jdbc.RawResult;
import java.sql.SQLException;
import java.util.List;

/**
 * Finds the rowid for an INSERT's result. Each INSERT must report one, because libSQL's Rust client
 * otherwise repeats the rowid of an earlier INSERT.
 */
final class InsertedRowid {
  /** What SQLite reports for a connection that has inserted no row. */
  static final long NONE = 0;

  /** Finds no row for a view or a WITHOUT ROWID table, which leave the earlier rowid in place. */
  private static final String QUERY =
      "SELECT last_insert_rowid() FROM pragma_table_list(?) WHERE type <> 'view' AND wr = 0";

  private InsertedRowid() {}

  /** Returns the rowid of the last row that an INSERT has written, or 0 if none is known. */
  static long of(
      StatementText insert, RawResult result, long affectedRows, RawConnection connection)
      throws SQLException {
    List<RawResult.Column> columns = result.columns();
    if (result.hasGeneratedKeys()
        && columns.size() == 1
        && columns.get(0).declaredType().equalsIgnoreCase("INTEGER")) {
      return last(result);
    }
    // An upsert that only updates leaves the earlier rowid in place.
    if (affectedRows == 0 || insert.has(StatementText.Trait.UPSERT)) {
      return NONE;
    }
    // In a transaction, reading the rowid makes all other inserts into the table wait or conflict.
    // That is too costly for inserts with RETURNING or a sequence, which do not need the rowid.
    if (connection.isInTransaction() && !columns.isEmpty()) {
      return NONE;
    }
    try (RawResult found = connection.execute(QUERY, new Object[] {insert.target()}, false, 0)) {
      return last(found);
    }
  }

  private static long last(RawResult keys) throws SQLException {
    long last = NONE;
    while (keys.next()) {
      last = keys.row()[0] instanceof Long key ? key : NONE;
    }
    return last;
  }
}
