package dev.lockstep.sql.runtime.connection;

import java.sql.SQLException;
import org.sqlite.SQLiteCommitListener;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Notices when SQLite rolls back a transaction without an error. Even a read may have to write a
 * cached page, and {@code pragma_table_list} hides it if the disk is then full. Later statements
 * would commit on their own, outside the log.
 */
final class RollbackWatch implements SQLiteCommitListener {
  private boolean unnoticed;

  @Override
  public void onCommit() {}

  @Override
  public void onRollback() {
    unnoticed = true;
  }

  void reset() {
    unnoticed = false;
  }

  /** Reports an unnoticed rollback as a full disk, so that an entry is applied again. */
  void check() throws SQLException {
    if (unnoticed) {
      throw new SQLiteException(
          "SQLite has rolled back the transaction, probably for lack of room",
          SQLiteErrorCode.SQLITE_FULL);
    }
  }
}
