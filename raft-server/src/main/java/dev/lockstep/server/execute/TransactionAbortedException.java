package dev.lockstep.server.execute;

import dev.lockstep.server.command.CommandResult;

/**
 * Signals that a failed statement left the enclosing SQLite transaction unusable, by rolling all of
 * it back (OR ROLLBACK) or by keeping partial changes (OR FAIL). The earlier work must be redone
 * without this statement, whose result the exception carries.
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
