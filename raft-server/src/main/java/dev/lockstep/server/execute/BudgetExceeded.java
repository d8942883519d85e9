package dev.lockstep.server.execute;

import dev.lockstep.server.command.CommandResult;

/**
 * Signals that a command has reached or approached its limit on SQLite bytecode operations. The
 * SQLite transaction must be restarted.
 *
 * <p>The count is exact only if the command ran alone on freshly compiled statements, and only then
 * is the failure final. Otherwise the command must be rerun in that way, or replicas could disagree
 * on whether it failed.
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
