package dev.lockstep.server.execute;

import dev.lockstep.server.command.CommandResult;

/**
 * Signals that a command has reached or approached its operation budget. The SQLite transaction
 * must be restarted. The count is deterministic, and the result final, only if the command ran
 * alone on freshly compiled statements; otherwise it must be retried that way.
 */
public final class BudgetExceeded extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient CommandResult result;

  public BudgetExceeded(CommandResult result) {
    super("budget exceeded", null, false, false);
    this.result = result;
  }

  public CommandResult result() {
    return result;
  }
}
