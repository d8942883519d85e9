package dev.lockstep.server.transaction.state;

import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.sql.runtime.error.SqlState;

/**
 * Signals that the transaction was rolled back. The connection remains usable, and the application
 * may retry.
 */
public final class TransactionLostException extends Exception {
  private static final long serialVersionUID = 1L;

  private final SqlState sqlState;
  private transient Conflict conflict;

  public TransactionLostException(SqlState sqlState, String message) {
    // Do not capture a stack trace. It is never logged, and would be a cost for every transaction,
    // since each one creates an instance of this exception.
    super(message, null, true, false);
    this.sqlState = sqlState;
  }

  /**
   * Converts a node fault (full disk, out of memory or I/O error) to an exception with the matching
   * SQLSTATE.
   */
  public static TransactionLostException of(ReplicaFault fault) {
    SqlState sqlState =
        fault.isDiskFull()
            ? SqlState.DISK_FULL
            : fault.isNoMemory() ? SqlState.OUT_OF_MEMORY : SqlState.IO_ERROR;
    return new TransactionLostException(sqlState, fault.getMessage());
  }

  /**
   * Returns the SQLSTATE that says why the transaction was rolled back: 40001 for a conflict that a
   * retry may avoid, 40002 for a statement with OR ROLLBACK, 25P03 for the idle timeout, 25P04 for
   * the total timeout, 55P03 for a lock timeout, 25L01 for blocking other writes too long, XX001
   * for a stale index, and 53200 for lack of memory. The transaction can resume on another node
   * after 57P03 (not the leader), 57P01 (shutdown), 53100 (disk full) and 58030 (I/O error).
   */
  public String sqlState() {
    return sqlState.code();
  }

  /** Names the statement that has conflicted, and returns this exception. */
  public TransactionLostException because(Conflict cause) {
    conflict = cause;
    return this;
  }

  /** Returns the statement that has conflicted, or null if none is to blame. */
  public Conflict conflict() {
    return conflict;
  }

  public SqlState state() {
    return sqlState;
  }
}
