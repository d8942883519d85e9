package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage.Failure;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.Set;

/** A node answered with a failure. */
public final class NodeFailure extends Exception {
  private static final long serialVersionUID = 1L;

  private static final String FOREIGN_KEY = "23503";

  /** An operator has ended the connection. */
  private static final String CONNECTION_ENDED = "57P01";

  /** Of logins and of the database's name. */
  private static final Set<String> CLASSES_OF_CONNECTIONS = Set.of("28", "3D");

  /** Of values, constraints and texts. */
  private static final Set<String> CLASSES_OF_STATEMENTS = Set.of("22", "23", "42");

  private final transient Failure failure;

  NodeFailure(Failure failure) {
    super(failure.message(), null, false, false);
    this.failure = failure;
  }

  boolean isBusy() {
    return failure.kind() == FailureKind.BUSY;
  }

  boolean isTransactionLost() {
    return failure.kind() == FailureKind.TRANSACTION_LOST;
  }

  /** Whether the transaction was rolled back for what it has done, and not for a limit. */
  boolean isConflict() {
    return isTransactionLost() && failure.sqlState().startsWith("40");
  }

  boolean isNotApplied() {
    return failure.kind() == FailureKind.NOT_APPLIED;
  }

  boolean isCancelled() {
    return failure.sqlState().equals(SqlState.CANCELED.code());
  }

  /**
   * Of an answer to a question for an outcome: whether the question was refused, and nothing is
   * said of the write. None of these ever is the result of a command in the log.
   */
  boolean isOfTheQuestion() {
    String state = failure.sqlState();
    return failure.kind() == FailureKind.PROTOCOL
        || isCancelled()
        || state.equals(CONNECTION_ENDED)
        || CLASSES_OF_CONNECTIONS.contains(state.substring(0, 2));
  }

  /**
   * The write would not fit into the log, and nothing was done. The same in smaller writes may go.
   */
  public boolean isEntryTooLarge() {
    return failure.kind() == FailureKind.STATEMENT
        && failure.sqlState().equals(SqlState.TOO_LARGE.code())
        && failure.vendorCode() == Limits.ENTRY_TOO_LARGE;
  }

  /** Whether the same statements may go without a transaction, or in smaller ones. */
  public boolean isOfATransaction() {
    return isTransactionLost() || failure.sqlState().equals(SqlState.TOO_LARGE.code());
  }

  /** Another transaction has a row that the statement waits for; nothing was done. */
  boolean isRowLocked() {
    return isBusy() && failure.sqlState().equals("55P03");
  }

  /** There is no room for a write; nothing was done. */
  boolean isDiskFull() {
    return isBusy() && failure.sqlState().equals("53100");
  }

  /**
   * Whether a statement or its values were wrong, so that its place is known. A foreign key may
   * have been looked at only after all of them.
   */
  public boolean isOfAStatement() {
    String state = failure.sqlState();
    return failure.kind() == FailureKind.STATEMENT
        && CLASSES_OF_STATEMENTS.contains(state.substring(0, 2))
        && !state.equals(FOREIGN_KEY);
  }

  /** The failing statement of the request, counted from 0. */
  public int statement() {
    return failure.statement();
  }

  /** The failing row of parameters, counted from 0. */
  public int row() {
    return failure.row();
  }

  SQLException toSqlException() {
    if (failure.kind() == FailureKind.TRANSACTION_LOST) {
      return new SQLTransactionRollbackException(
          failure.message(), failure.sqlState(), failure.vendorCode(), this);
    }
    return SqlState.exception(failure.sqlState(), failure.vendorCode(), failure.message(), this);
  }
}
