package dev.lockstep.server.execute;

import dev.lockstep.server.command.CommandResult;

/**
 * Signals that a failed statement cannot be undone on its own. Either it rolled back the whole
 * SQLite transaction (OR ROLLBACK), or it left partial changes (OR FAIL). The caller must redo the
 * transaction's earlier work without this statement. The exception carries the statement's error
 * result.
 */
public final class TransactionAbortedException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient CommandResult.Failed result;

  public TransactionAbortedException(CommandResult.Failed result) {
    super(result.message(), null, false, false);
    this.result = result;
  }

  public CommandResult.Failed result() {
    return result;
  }
}
