package dev.lockstep.server.transaction;

import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.sql.error.SqlState;

/**
 * Signals that the transaction was rolled back. The connection remains usable, and the application
 * may retry.
 */
public final class TransactionLostException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String sqlState;

  TransactionLostException(String sqlState, String message) {
    // Skip the stack trace: every transaction creates this exception, and it is never logged.
    super(message, null, true, false);
    this.sqlState = sqlState;
  }

  /** What a fault of the node means for a transaction. */
  static TransactionLostException of(ReplicaFault fault) {
    String sqlState =
        fault.isDiskFull()
            ? SqlState.DISK_FULL.code()
            : fault.isNoMemory() ? SqlState.OUT_OF_MEMORY.code() : SqlState.IO_ERROR.code();
    return new TransactionLostException(sqlState, fault.getMessage());
  }

  /**
   * SQLSTATE: 40001 if running it again may succeed, 40002 if one of its own statements rolled it
   * back (OR ROLLBACK), 25P03 and 25P04 if it was idle or ran too long, 55P03 if its turn did not
   * come in time, 25L01 if its statements held up other writes for too long, 53200 if this node had
   * no memory for it. If only this node lost it, so that it may go on at another one: 57P03 if this
   * one does not lead, 57P01 if it stops, 53100 and 58030 if it failed.
   */
  public String sqlState() {
    return sqlState;
  }
}
