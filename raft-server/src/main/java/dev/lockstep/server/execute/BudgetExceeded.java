package dev.lockstep.server.execute;

import dev.lockstep.server.command.CommandResult;

/**
 * Signals that a command has reached or approached its budget of SQLite operations. The SQLite
 * transaction must be restarted. Operations are counted exactly only when a command runs alone on
 * freshly compiled statements. After such a run the failure is final; otherwise the command must be
 * rerun that way.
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
