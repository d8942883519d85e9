package dev.lockstep.jdbc.error;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLNonTransientException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;
import java.sql.SQLTransientException;

/**
 * The SQLSTATEs that the driver reports or handles, and the mapping from any SQLSTATE to its JDBC
 * exception class. Connection pools discard a connection after an error with {@code 08*} or {@code
 * 0A000}. The driver therefore avoids these codes while the connection is still usable.
 */
public enum DriverSqlState {
  /** The requested type of result set was replaced by one that is supported. */
  WARNING_DOWNGRADED("01000"),
  /** A warning from a node that a statement may not behave as its author intended. */
  WARNING("01000"),
  /** A setting or clause has no meaning in Lockstep and was ignored. */
  WARNING_IGNORED("01S00"),
  /** A parameter of the statement has no value. */
  PARAMETER_MISSING("07001"),
  /** There is no such parameter or column. */
  INDEX_OUT_OF_RANGE("07009"),
  CONNECTION_NOT_ESTABLISHED("08001"),
  /** The connection is closed. */
  CLOSED("08003"),
  CONNECTION_FAILED("08006"),
  /** It is not known whether a write was applied. */
  OUTCOME_UNKNOWN("08007"),
  PROTOCOL_VIOLATION("08P01"),
  NOT_SUPPORTED("0AL01"),
  /** A column value was left out of a change feed because it is too large. */
  VALUE_OMITTED("22001"),
  NUMBER_OUT_OF_RANGE("22003"),
  INVALID_DATE("22007"),
  /** The value cannot be converted to the wanted type. */
  INVALID_CAST("22018"),
  INVALID_ARGUMENT("22023"),
  /** A stream ended before its declared length. */
  LENGTH_MISMATCH("22026"),
  FOREIGN_KEY_VIOLATION("23503"),
  /** The result set's cursor is not positioned on a row. */
  NO_CURRENT_ROW("24000"),
  /** The call is not allowed in the current transaction state. */
  WRONG_TRANSACTION_STATE("25001"),
  /** A write was attempted in a read-only connection or transaction. */
  READ_ONLY("25006"),
  /** There is no transaction: the connection is in autocommit mode. */
  NO_TRANSACTION("25P01"),
  /** The transaction was rolled back, and the application has not ended it yet. */
  TRANSACTION_ABORTED("25P02"),
  IDLE_IN_TRANSACTION_TIMEOUT("25P03"),
  TRANSACTION_TIMEOUT("25P04"),
  INVALID_AUTHORIZATION("28000"),
  INVALID_TRANSACTION_TERMINATION("2D000"),
  INVALID_SAVEPOINT("3B001"),
  /** The cluster has no database of that name. */
  UNKNOWN_DATABASE("3D000"),
  TRANSACTION_LOST("40001"),
  DEADLOCK_DETECTED("40P01"),
  /** A JDBC escape is malformed. */
  SYNTAX_ERROR("42601"),
  UNKNOWN_COLUMN("42703"),
  /** The name given for a change feed belongs to an ordinary table or view. */
  WRONG_OBJECT_TYPE("42809"),
  /** A JDBC function escape names a function that JDBC does not define. */
  UNKNOWN_FUNCTION("42883"),
  DISK_FULL("53100"),
  TOO_MANY_CONNECTIONS("53300"),
  /** The statement or batch is larger than a message may be. */
  TOO_LARGE("54000"),
  /**
   * The SQLSTATE which reports that a write took effect, but that its result (such as the update
   * counts) is not available.
   */
  APPLIED_RESULT_LOST("54L01"),
  /** The statement or result set is closed, although its connection is still open. */
  OBJECT_CLOSED("55000"),
  /** The database is in an SQL mode that does not suit the connection's properties. */
  WRONG_SQL_MODE("55000"),
  LOCK_NOT_AVAILABLE("55P03"),
  CANCELED("57014"),
  /** An operator has ended the connection. */
  ADMIN_SHUTDOWN("57P01"),
  CANNOT_CONNECT_NOW("57P03"),
  /**
   * A change feed cannot continue from the requested position without missing changes. PostgreSQL
   * uses this code for "snapshot too old".
   */
  CHANGES_MISSED("72000"),
  /** A statement returned rows where none are allowed, or none where they are expected. */
  WRONG_KIND_OF_RESULT("HY000");

  private final String code;

  DriverSqlState(String code) {
    this.code = code;
  }

  public String code() {
    return code;
  }

  public SQLException exception(String message) {
    return exception(message, null);
  }

  public SQLException exception(String message, Throwable cause) {
    return exception(code, 0, message, cause);
  }

  /** Creates the {@link SQLException} subclass that JDBC prescribes for an SQLSTATE. */
  public static SQLException exception(
      String state, int vendorCode, String message, Throwable cause) {
    return switch (state.substring(0, 2)) {
      case "08" ->
          state.equals(CONNECTION_NOT_ESTABLISHED.code) || state.equals(CONNECTION_FAILED.code)
              ? new SQLTransientConnectionException(message, state, vendorCode, cause)
              : new SQLNonTransientConnectionException(message, state, vendorCode, cause);
      case "0A" -> new SQLFeatureNotSupportedException(message, state, vendorCode, cause);
      case "22" -> new SQLDataException(message, state, vendorCode, cause);
      case "23" -> new SQLIntegrityConstraintViolationException(message, state, vendorCode, cause);
      case "28" -> new SQLInvalidAuthorizationSpecException(message, state, vendorCode, cause);
      case "40" -> new SQLTransactionRollbackException(message, state, vendorCode, cause);
      case "42" -> new SQLSyntaxErrorException(message, state, vendorCode, cause);
      case "53" -> new SQLTransientException(message, state, vendorCode, cause);
      case "58", "XX" -> new SQLNonTransientException(message, state, vendorCode, cause);
      default -> new SQLException(message, state, vendorCode, cause);
    };
  }

  /** Creates the exception for an error that has rolled the transaction back. */
  public SQLException rollback(String message) {
    return new SQLTransactionRollbackException(message, code);
  }

  /** Creates the exception for an expired statement timeout. */
  public static SQLException timeout(String message, Throwable cause) {
    return new SQLTimeoutException(message, CANCELED.code, 0, cause);
  }
}
