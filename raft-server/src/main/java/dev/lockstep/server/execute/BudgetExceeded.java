package dev.lockstep.server.execute;

import dev.lockstep.server.command.CommandResult;

/**
 * A command has come to the end of its budget of operations, or near it. The SQLite transaction
 * must be begun again, with nothing in it. If the command has not run alone, on statements compiled
 * for it, it must do so: only then its count is the same on all replicas, and this its result.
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
