package dev.lockstep.jdbc.error;

import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage.Failure;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.Set;

/** A node's {@code Failure} response as an exception. */
public final class NodeFailure extends Exception {
  private static final long serialVersionUID = 1L;

  /** The SQLSTATE classes for failed logins and unknown databases. */
  private static final Set<String> CLASSES_OF_CONNECTIONS = Set.of("28", "3D");

  /** The SQLSTATE classes for invalid data, constraint violations and invalid SQL. */
  private static final Set<String> CLASSES_OF_STATEMENTS = Set.of("22", "23", "42");

  private final transient Failure failure;

  public NodeFailure(Failure failure) {
    super(failure.message());
    this.failure = failure;
  }

  public boolean isBusy() {
    return failure.kind() == FailureKind.BUSY;
  }

  public boolean isTransactionLost() {
    return failure.kind() == FailureKind.TRANSACTION_LOST;
  }

  /**
   * Returns whether the transaction was rolled back because of a conflict (SQLSTATE class 40), as
   * opposed to exceeding a limit such as its timeout.
   */
  public boolean isConflict() {
    return isTransactionLost() && failure.sqlState().startsWith("40");
  }

  public boolean isNotApplied() {
    return failure.kind() == FailureKind.NOT_APPLIED;
  }

  /** Returns whether a read-only request was refused, without effect, because it would write. */
  public boolean isWriteForbidden() {
    return failure.kind() == FailureKind.STATEMENT
        && failure.sqlState().equals(DriverSqlState.READ_ONLY.code());
  }

  public boolean isCancelled() {
    return failure.sqlState().equals(DriverSqlState.CANCELED.code());
  }

  /**
   * Returns whether this error means that the driver's inquiry about a write's outcome has failed,
   * for example because the login was rejected or the inquiry was cancelled. If false, the inquiry
   * succeeded, and this is the error of the write itself.
   */
  public boolean isResolutionFailure() {
    String state = failure.sqlState();
    return failure.kind() == FailureKind.PROTOCOL
        || isCancelled()
        || state.equals(DriverSqlState.ADMIN_SHUTDOWN.code())
        || CLASSES_OF_CONNECTIONS.contains(state.substring(0, 2));
  }

  /**
   * Returns whether the write was rejected as too large for the log. Smaller writes may succeed.
   */
  public boolean isEntryTooLarge() {
    return failure.kind() == FailureKind.STATEMENT
        && failure.sqlState().equals(DriverSqlState.TOO_LARGE.code())
        && failure.vendorCode() == Limits.ENTRY_TOO_LARGE;
  }

  /**
   * Returns whether the error is a transaction rollback or an exceeded size limit. The same
   * statements might then succeed in autocommit mode or in smaller transactions.
   */
  public boolean isOfATransaction() {
    return isTransactionLost() || failure.sqlState().equals(DriverSqlState.TOO_LARGE.code());
  }

  /** Returns whether the statement did not run because another transaction has locked a row. */
  public boolean isRowLocked() {
    return isBusy() && failure.sqlState().equals(DriverSqlState.LOCK_NOT_AVAILABLE.code());
  }

  /** Returns whether a write was rejected, without effect, because the disk is full. */
  public boolean isDiskFull() {
    return isBusy() && failure.sqlState().equals(DriverSqlState.DISK_FULL.code());
  }

  /**
   * Returns whether {@link #statement} and {@link #row} reliably say which statement and parameter
   * row caused this error. False for foreign key violations, which may be detected only after the
   * last statement.
   */
  public boolean isOfAStatement() {
    String state = failure.sqlState();
    return failure.kind() == FailureKind.STATEMENT
        && CLASSES_OF_STATEMENTS.contains(state.substring(0, 2))
        && !state.equals(DriverSqlState.FOREIGN_KEY_VIOLATION.code());
  }

  /** Returns the zero-based index of the failed statement in the request. */
  public int statement() {
    return failure.statement();
  }

  /** Returns the zero-based index of the parameter row that failed. */
  public int row() {
    return failure.row();
  }

  public SQLException toSqlException() {
    if (failure.kind() == FailureKind.TRANSACTION_LOST) {
      return new SQLTransactionRollbackException(
          failure.message(), failure.sqlState(), failure.vendorCode(), this);
    }
    return DriverSqlState.exception(
        failure.sqlState(), failure.vendorCode(), failure.message(), this);
  }
}
