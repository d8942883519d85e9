package dev.lockstep.server.execute;

import java.sql.SQLException;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Gives a violated ON DELETE or ON UPDATE RESTRICT the code of a foreign key. SQLite implements
 * both as triggers, and reports them as such.
 */
final class RestrictedKeys {

  static final String MESSAGE = "FOREIGN KEY constraint failed";

  private RestrictedKeys() {}

  /** Returns the error of a foreign key for such a violation, and any other failure unchanged. */
  static SQLException corrected(SQLException failure) {
    return failure instanceof SQLiteException sqlite
            && sqlite.getResultCode() == SQLiteErrorCode.SQLITE_CONSTRAINT_TRIGGER
            && failure.getMessage().endsWith("(" + MESSAGE + ")")
        ? new SQLiteException(MESSAGE, SQLiteErrorCode.SQLITE_CONSTRAINT_FOREIGNKEY)
        : failure;
  }
}
