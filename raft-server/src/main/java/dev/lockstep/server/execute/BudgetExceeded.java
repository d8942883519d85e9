package dev.lockstep.server.execute;

import dev.lockstep.server.command.CommandResult;

/**
 * Signals that a command has reached or approached its limit on SQLite bytecode operations. The
 * SQLite transaction must be restarted.
 *
 * <p>Operations are normally counted only approximately, so replicas could disagree on whether the
 * limit was exceeded. The command must therefore be rerun alone, on freshly compiled statements,
 * which gives an exact count. Only a failure of that rerun is final.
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
