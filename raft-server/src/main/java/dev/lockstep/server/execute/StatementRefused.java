package dev.lockstep.server.execute;

import dev.lockstep.protocol.Limits;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.sql.runtime.connection.GreatestRowid;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.IOException;
import org.sqlite.SQLiteErrorCode;

/** Signals that Lockstep, rather than SQLite, rejects or aborts a statement. */
public final class StatementRefused extends Exception {
  private static final long serialVersionUID = 1L;

  /** The SQLSTATE for a result that is too large. */
  public static final String TOO_LARGE = SqlState.PROGRAM_LIMIT_EXCEEDED.code();

  private static final String ROWS_TAKE = "the returned rows take more than ";

  private final String sqlState;

  private final int vendorCode;

  StatementRefused(String sqlState, String message) {
    this(sqlState, 0, message);
  }

  StatementRefused(SqlError error) {
    this(error.sqlState(), error.vendorCode(), error.message());
  }

  private StatementRefused(String sqlState, int vendorCode, String message) {
    super(message, null, false, false);
    this.sqlState = sqlState;
    this.vendorCode = vendorCode;
  }

  /** Returns the error for a statement that stored a row with the maximum possible rowid. */
  static StatementRefused greatestRowid(String table) {
    return new StatementRefused(
        SqlState.SEQUENCE_LIMIT_EXCEEDED.code(),
        SQLiteErrorCode.SQLITE_FULL.code,
        "table "
            + table
            + " cannot have a row with the rowid "
            + GreatestRowid.VALUE
            + ", after which SQLite has no further ones in order: use a smaller value, or a table"
            + " WITHOUT ROWID");
  }

  static StatementRefused refersToShadowTable(String table) {
    return new StatementRefused(
        SqlState.INSUFFICIENT_PRIVILEGE.code(),
        "table "
            + table
            + " refers to a table behind a virtual table, which only its module changes: a foreign"
            + " key cannot look after that");
  }

  static StatementRefused rebuildLosesRows(String table) {
    return new StatementRefused(
        SqlState.FOREIGN_KEY_VIOLATION.code(),
        "DROP TABLE "
            + table
            + " has deleted or changed rows that refer to it, which defer_foreign_keys does not"
            + " prevent: roll back, and rebuild the table after PRAGMA foreign_keys = OFF");
  }

  /** Returns the error for a change that would leave no administrator with a password. */
  static StatementRefused noAdministrator() {
    return new StatementRefused(
        SqlState.NOT_IN_PREREQUISITE_STATE.code(),
        "there would be no administrator with a password, but everybody has to log in as soon as"
            + " there are users: first CREATE USER name SUPERUSER PASSWORD '…'");
  }

  static StatementRefused noSuchUser() {
    return new StatementRefused(SqlState.UNDEFINED_OBJECT.code(), "there is no such user or role");
  }

  /** Whether a statement has failed because of the size of its rows. */
  public static boolean isResultTooLarge(CommandResult.Failed failed) {
    return failed.sqlState().equals(TOO_LARGE) && failed.message().startsWith(ROWS_TAKE);
  }

  static StatementRefused resultTooLarge(int bytesMax) {
    return new StatementRefused(
        TOO_LARGE,
        ROWS_TAKE
            + bytesMax
            + " bytes: return less, or read them with a query outside the transaction");
  }

  static StatementRefused rowTooLarge(int bytesMax) {
    return new StatementRefused(TOO_LARGE, "a row is too large: more than " + bytesMax + " bytes");
  }

  static StatementRefused noRoomForRows(long bytes) {
    return new StatementRefused(
        DiskFullException.SQL_STATE,
        Limits.RESULT_TOO_LARGE,
        "the leader's disk has no room to keep a result of more than "
            + bytes
            + " bytes: return less, or read it in a read-only transaction or outside of one");
  }

  static StatementRefused rowsNotKept(IOException cause) {
    return new StatementRefused(
        SqlState.IO_ERROR.code(),
        "the leader cannot keep the result in a temporary file: " + cause);
  }

  String sqlState() {
    return sqlState;
  }

  /** Returns the closest matching SQLite result code, or 0. */
  int vendorCode() {
    return vendorCode;
  }
}
