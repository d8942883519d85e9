package dev.lockstep.sql.runtime.failure;

import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.TypeCheck;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Distinguishes statement errors, which are identical on every node, from faults of a single node.
 *
 * <p>A result code (sqlite.org/rescode.html) counts as a statement error only if it depends solely
 * on the statement and the database's content.
 */
public final class SqlErrors {
  private static final int PRIMARY_CODE_MASK = 0xff;

  /**
   * The error message of a {@code JavaFunction} that ran out of heap. SQLite passes on only the
   * message, and the random part keeps users from forging it.
   */
  public static final String NO_HEAP = "no room in the heap: " + UUID.randomUUID();

  /**
   * The error message with which a Java SQL function reports that its statement was interrupted.
   * The random part keeps users from forging the message.
   */
  public static final String INTERRUPTED = "interrupted: " + UUID.randomUUID();

  /**
   * SQLite's message for SQLITE_TOOBIG. Functions written in Java fail with this message, because
   * they cannot return the code.
   */
  public static final String TOO_BIG = "string or blob too big";

  private record Wording(String beginning, String part, String sqlState) {
    boolean fits(String message) {
      return message.startsWith(beginning) && message.contains(part);
    }
  }

  /** Maps SQLITE_ERROR messages to SQLSTATEs. The first match wins. */
  private static final List<Wording> WORDINGS =
      List.of(
          new Wording("near \"", "syntax error", SqlState.SYNTAX_ERROR.code()),
          new Wording("incomplete input", "", SqlState.SYNTAX_ERROR.code()),
          new Wording("unrecognized token", "", SqlState.SYNTAX_ERROR.code()),
          new Wording("no such table", "", SqlState.UNDEFINED_TABLE.code()),
          new Wording("no such view", "", SqlState.UNDEFINED_TABLE.code()),
          new Wording("no such column", "", SqlState.UNDEFINED_COLUMN.code()),
          new Wording("table ", " has no column named ", SqlState.UNDEFINED_COLUMN.code()),
          new Wording("unknown column ", "", SqlState.UNDEFINED_COLUMN.code()),
          new Wording("ambiguous column name", "", SqlState.AMBIGUOUS_COLUMN.code()),
          new Wording("duplicate column name", "", SqlState.DUPLICATE_COLUMN.code()),
          new Wording("no such function", "", SqlState.UNDEFINED_FUNCTION.code()),
          new Wording(
              "wrong number of arguments to function", "", SqlState.UNDEFINED_FUNCTION.code()),
          new Wording("no such index", "", SqlState.UNDEFINED_OBJECT.code()),
          new Wording("no such trigger", "", SqlState.UNDEFINED_OBJECT.code()),
          new Wording("no such collation sequence", "", SqlState.UNDEFINED_OBJECT.code()),
          new Wording("no such module", "", SqlState.UNDEFINED_OBJECT.code()),
          new Wording("no such window", "", SqlState.UNDEFINED_OBJECT.code()),
          new Wording(
              "unable to identify the object to be reindexed",
              "",
              SqlState.UNDEFINED_OBJECT.code()),
          new Wording("unknown database ", "", SqlState.INVALID_SCHEMA_NAME.code()),
          new Wording("cannot join using column ", "", SqlState.UNDEFINED_COLUMN.code()),
          new Wording("misuse of aggregate", "", SqlState.GROUPING_ERROR.code()),
          new Wording("HAVING clause on a non-aggregate query", "", SqlState.GROUPING_ERROR.code()),
          new Wording("misuse of window function", "", SqlState.WINDOWING_ERROR.code()),
          new Wording("table ", " values were supplied", SqlState.SYNTAX_ERROR.code()),
          new Wording("SELECTs to the left and right of ", "", SqlState.SYNTAX_ERROR.code()),
          new Wording("sub-select returns ", "", SqlState.SYNTAX_ERROR.code()),
          new Wording(
              "all VALUES must have the same number of terms", "", SqlState.SYNTAX_ERROR.code()),
          new Wording("row value misused", "", SqlState.SYNTAX_ERROR.code()),
          new Wording("cannot modify ", " because it is a view", SqlState.WRONG_OBJECT_TYPE.code()),
          new Wording("use DROP ", " to delete ", SqlState.WRONG_OBJECT_TYPE.code()),
          new Wording("duplicate WITH table name", "", SqlState.DUPLICATE_ALIAS.code()),
          new Wording("foreign key mismatch", "", SqlState.INVALID_FOREIGN_KEY.code()),
          new Wording(
              "view ",
              " cannot reference objects in database ",
              SqlState.INSUFFICIENT_PRIVILEGE.code()),
          new Wording(
              "trigger ",
              " cannot reference objects in database ",
              SqlState.INSUFFICIENT_PRIVILEGE.code()),
          new Wording("no such savepoint", "", SqlState.INVALID_SAVEPOINT.code()),
          new Wording("table ", " may not be ", SqlState.INSUFFICIENT_PRIVILEGE.code()),
          new Wording(
              "", "object name reserved for internal use", SqlState.INSUFFICIENT_PRIVILEGE.code()),
          new Wording("table ", " already exists", SqlState.DUPLICATE_TABLE.code()),
          new Wording("view ", " already exists", SqlState.DUPLICATE_TABLE.code()),
          new Wording("index ", " already exists", SqlState.DUPLICATE_TABLE.code()),
          new Wording("trigger ", " already exists", SqlState.DUPLICATE_TABLE.code()),
          new Wording("there is already ", "", SqlState.DUPLICATE_TABLE.code()),
          new Wording("integer overflow", "", SqlState.NUMERIC_VALUE_OUT_OF_RANGE.code()),
          new Wording("cardinality violation", "", SqlState.CARDINALITY_VIOLATION.code()),
          new Wording("UNIQUE constraint failed", "", SqlState.UNIQUE_VIOLATION.code()),
          new Wording(
              "cannot start a transaction within a transaction",
              "",
              SqlState.ACTIVE_TRANSACTION.code()),
          new Wording(
              "cannot VACUUM from within a transaction", "", SqlState.ACTIVE_TRANSACTION.code()),
          new Wording(
              "cannot commit - no transaction is active",
              "",
              SqlState.NO_ACTIVE_TRANSACTION.code()),
          new Wording(
              "cannot rollback - no transaction is active",
              "",
              SqlState.NO_ACTIVE_TRANSACTION.code()));

  private SqlErrors() {}

  /**
   * Classifies an exception from sqlite-jdbc. An exception without an SQLite result code counts as
   * a node fault.
   */
  public static SqlFailure classify(SQLException failure) {
    SqlFailure plain = classifyUndecoded(failure);
    if (!plain.isStatementError() || !(failure instanceof SQLiteException sqlite)) {
      return plain;
    }
    String message = plain.error().message();
    InvalidValueException invalid =
        sqlite.getResultCode() == SQLiteErrorCode.SQLITE_CONSTRAINT_CHECK
            ? TypeCheck.violation(message)
            : InvalidValueException.decode(message);
    return invalid == null ? plain : new SqlFailure(plain.kind(), of(invalid));
  }

  /**
   * Classifies an exception as log formats 1 and 2 do, which do not decode an {@link
   * InvalidValueException} from the message.
   */
  public static SqlFailure classifyUndecoded(SQLException failure) {
    if (failure instanceof ProgramException) {
      return new SqlFailure(
          SqlFailure.Kind.STATEMENT,
          new SqlError(failure.getSQLState(), failure.getErrorCode(), failure.getMessage()));
    }
    if (!(failure instanceof SQLiteException sqlite)) {
      return new SqlFailure(
          SqlFailure.Kind.FAULT,
          new SqlError(
              isNoMemory(failure) ? SqlState.OUT_OF_MEMORY.code() : SqlState.INTERNAL_ERROR.code(),
              0,
              String.valueOf(failure.getMessage())));
    }
    SQLiteErrorCode code = sqlite.getResultCode();
    if (isNoHeap(sqlite)) {
      return new SqlFailure(
          SqlFailure.Kind.FAULT,
          new SqlError(SqlState.OUT_OF_MEMORY, SQLiteErrorCode.SQLITE_NOMEM.code, "out of memory"));
    }
    String message = cleanMessage(String.valueOf(failure.getMessage()), code);
    if (message.contains(INTERRUPTED)) {
      return classify(new SQLiteException("interrupted", SQLiteErrorCode.SQLITE_INTERRUPT));
    }

    if (message.contains(AccessTable.TABLE)) {
      return new SqlFailure(kind(code), ofAccess(code, message));
    }
    SqlError error = new SqlError(sqlState(code, message), code.code & PRIMARY_CODE_MASK, message);
    return new SqlFailure(kind(code), error);
  }

  /** Returns the error that a client receives for a value that is invalid for its type. */
  public static SqlError of(InvalidValueException invalid) {
    return new SqlError(
        invalid.sqlState(), SQLiteErrorCode.SQLITE_ERROR.code, invalid.getMessage());
  }

  /** Whether a text, blob or row was larger than the connection allows. */
  public static boolean isTooBig(SQLException failure) {
    return isTooBig(failure.getErrorCode(), String.valueOf(failure.getMessage()));
  }

  /** Whether the code and message of a {@link SqlError} report an oversized text, blob or row. */
  public static boolean isTooBig(int vendorCode, String message) {
    return vendorCode == SQLiteErrorCode.SQLITE_TOOBIG.code || message.contains(TOO_BIG);
  }

  /**
   * Turns a constraint violation in the internal user table into an error for GRANT, CREATE USER
   * and the like.
   */
  private static SqlError ofAccess(SQLiteErrorCode code, String message) {
    int vendorCode = code.code & PRIMARY_CODE_MASK;
    return switch (code) {
      case SQLITE_CONSTRAINT_NOTNULL ->
          message.endsWith(".rights")
              ? new SqlError(
                  SqlState.NOT_IN_PREREQUISITE_STATE,
                  vendorCode,
                  "the privilege is there ON ALL TABLES too, maybe by a role or PUBLIC; revoke"
                      + " that, and grant single tables instead")
              : new SqlError(
                  SqlState.UNDEFINED_OBJECT, vendorCode, "there is no such user or role");
      case SQLITE_CONSTRAINT_PRIMARYKEY, SQLITE_CONSTRAINT_UNIQUE ->
          new SqlError(SqlState.DUPLICATE_OBJECT, vendorCode, "the user or role exists already");
      default -> new SqlError(sqlState(code, message), vendorCode, message);
    };
  }

  /** Whether the failure is a disk I/O error. */
  public static boolean isInputOutput(SQLException failure) {
    return failure instanceof SQLiteException sqlite
        && kind(sqlite.getResultCode()) == SqlFailure.Kind.FAULT
        && !isNoMemory(failure)
        && (sqlite.getResultCode().code & PRIMARY_CODE_MASK) == SQLiteErrorCode.SQLITE_IOERR.code;
  }

  /**
   * Whether SQLite ran out of native memory, or sqlite-jdbc out of heap (reported without a code).
   */
  public static boolean isNoMemory(Throwable failure) {
    if (failure instanceof SQLiteException sqlite) {
      return sqlite.getResultCode() == SQLiteErrorCode.SQLITE_NOMEM
          || sqlite.getResultCode() == SQLiteErrorCode.SQLITE_IOERR_NOMEM
          || isNoHeap(sqlite);
    }
    return failure instanceof SQLException
        && ("Out of memory".equals(failure.getMessage())
            || "error creating function".equals(failure.getMessage()));
  }

  private static boolean isNoHeap(SQLiteException failure) {
    return failure.getResultCode() == SQLiteErrorCode.SQLITE_ERROR
        && String.valueOf(failure.getMessage()).contains(NO_HEAP);
  }

  /** Whether SQLite found the database file itself to be damaged. */
  public static boolean isDamage(Throwable failure) {
    if (!(failure instanceof SQLiteException sqlite)
        || kind(sqlite.getResultCode()) == SqlFailure.Kind.STATEMENT) {
      return false;
    }
    int primary = sqlite.getResultCode().code & PRIMARY_CODE_MASK;
    return primary == SQLiteErrorCode.SQLITE_CORRUPT.code
        || primary == SQLiteErrorCode.SQLITE_NOTADB.code;
  }

  private static SqlFailure.Kind kind(SQLiteErrorCode code) {
    return switch (code) {
      // Despite their names, these codes can occur with a healthy disk, so they only fail the
      // statement. FTS5's integrity check reports CORRUPT_VTAB, and an index on an expression whose
      // value has changed causes CORRUPT_INDEX. Real disk damage is still noticed, because this
      // node's digest then differs from the other nodes' digests.
      case SQLITE_CORRUPT_VTAB, SQLITE_CORRUPT_INDEX -> SqlFailure.Kind.STATEMENT;
      // SQLite reports these if a write to an R*Tree also reads it, or is a part of DROP TABLE.
      case SQLITE_LOCKED_VTAB, SQLITE_LOCKED -> SqlFailure.Kind.STATEMENT;
      // FTS5 reports this if a statement changes the table whose vocabulary it is reading.
      case SQLITE_ABORT -> SqlFailure.Kind.STATEMENT;
      case SQLITE_ERROR_RETRY, SQLITE_ERROR_SNAPSHOT -> SqlFailure.Kind.FAULT;
      // SQLite reports this code when the disk has no room to grow the WAL index.
      case SQLITE_IOERR_SHMSIZE -> SqlFailure.Kind.DISK_FULL;
      // A nested statement has rolled back the transaction, and its error was hidden.
      case SQLITE_ABORT_ROLLBACK -> SqlFailure.Kind.DISK_FULL;
      default -> primaryKind(code);
    };
  }

  private static SqlFailure.Kind primaryKind(SQLiteErrorCode code) {
    int primary = code.code & PRIMARY_CODE_MASK;
    if (code == SQLiteErrorCode.UNKNOWN_ERROR) {
      return SqlFailure.Kind.FAULT;
    }
    if (primary == SQLiteErrorCode.SQLITE_FULL.code) {
      return SqlFailure.Kind.DISK_FULL;
    }
    if (primary == SQLiteErrorCode.SQLITE_INTERRUPT.code) {
      return SqlFailure.Kind.INTERRUPTED;
    }
    boolean ofTheStatement =
        primary == SQLiteErrorCode.SQLITE_ERROR.code
            || primary == SQLiteErrorCode.SQLITE_CONSTRAINT.code
            || primary == SQLiteErrorCode.SQLITE_MISMATCH.code
            || primary == SQLiteErrorCode.SQLITE_TOOBIG.code
            || primary == SQLiteErrorCode.SQLITE_RANGE.code
            || primary == SQLiteErrorCode.SQLITE_AUTH.code;
    return ofTheStatement ? SqlFailure.Kind.STATEMENT : SqlFailure.Kind.FAULT;
  }

  private static String sqlState(SQLiteErrorCode code, String message) {
    return switch (code) {
      case SQLITE_CONSTRAINT_UNIQUE, SQLITE_CONSTRAINT_PRIMARYKEY, SQLITE_CONSTRAINT_ROWID ->
          SqlState.UNIQUE_VIOLATION.code();
      case SQLITE_CONSTRAINT_NOTNULL -> SqlState.NOT_NULL_VIOLATION.code();
      case SQLITE_CONSTRAINT_FOREIGNKEY -> SqlState.FOREIGN_KEY_VIOLATION.code();
      case SQLITE_CONSTRAINT_CHECK -> SqlState.CHECK_VIOLATION.code();
      case SQLITE_CONSTRAINT_DATATYPE -> SqlState.INVALID_CAST.code();
      case SQLITE_LOCKED_VTAB, SQLITE_LOCKED, SQLITE_ABORT -> SqlState.OBJECT_IN_USE.code();
      case UNKNOWN_ERROR -> SqlState.INTERNAL_ERROR.code();
      default -> primarySqlState(code, message);
    };
  }

  private static String primarySqlState(SQLiteErrorCode code, String message) {
    return switch (code.code & PRIMARY_CODE_MASK) {
      case 1 -> sqlState(message);
      case 5, 6 -> SqlState.SERIALIZATION_FAILURE.code(); // SQLITE_BUSY, SQLITE_LOCKED
      case 7 -> SqlState.OUT_OF_MEMORY.code(); // SQLITE_NOMEM
      case 8 -> SqlState.READ_ONLY_TRANSACTION.code(); // SQLITE_READONLY
      case 9 -> SqlState.QUERY_CANCELED.code(); // SQLITE_INTERRUPT
      case 10, 14, 15 -> SqlState.IO_ERROR.code(); // SQLITE_IOERR, _CANTOPEN, _PROTOCOL
      case 11, 26 -> SqlState.DATA_CORRUPTED.code(); // SQLITE_CORRUPT, SQLITE_NOTADB
      case 13 -> SqlState.DISK_FULL.code(); // SQLITE_FULL
      case 18 -> SqlState.STRING_DATA_RIGHT_TRUNCATION.code(); // SQLITE_TOOBIG
      case 19 -> SqlState.INTEGRITY_CONSTRAINT_VIOLATION.code(); // SQLITE_CONSTRAINT
      case 20 -> SqlState.INVALID_CAST.code(); // SQLITE_MISMATCH
      case 23 -> SqlState.INSUFFICIENT_PRIVILEGE.code(); // SQLITE_AUTH
      case 25 -> SqlState.INVALID_DESCRIPTOR_INDEX.code(); // SQLITE_RANGE
      default -> SqlState.INTERNAL_ERROR.code();
    };
  }

  private static String sqlState(String message) {
    for (Wording wording : WORDINGS) {
      if (wording.fits(message)) {
        return wording.sqlState();
      }
    }
    return SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION.code();
  }

  /** Extracts SQLite's message from sqlite-jdbc's format {@code [CODE] explanation (message)}. */
  private static String cleanMessage(String decorated, SQLiteErrorCode code) {
    String before = "[" + code.name() + "] " + code.message + " (";
    if (decorated.startsWith(before) && decorated.endsWith(")")) {
      return decorated.substring(before.length(), decorated.length() - 1);
    }
    return decorated;
  }
}
