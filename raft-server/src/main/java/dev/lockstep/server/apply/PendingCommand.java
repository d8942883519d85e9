package dev.lockstep.server.apply;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.server.command.Checkpoint;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.FixContent;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.state.NewerFormatException;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.sql.error.SqlState;
import java.util.ArrayList;
import java.util.List;

/** A committed entry on its way through a batch. */
final class PendingCommand {
  private final CommittedEntry entry;
  private final Command command;
  private CommandResult outcome;
  private CommandResult result;
  private ExecutedEntry inPlace;
  private boolean counted;

  private PendingCommand(CommittedEntry entry, Command command) {
    this.entry = entry;
    this.command = command;
  }

  /**
   * @throws ReplicaFault if the entry is not a command of this database that this node can read: it
   *     would be the only one to skip it
   */
  static PendingCommand decode(CommittedEntry entry, StateOptions options) {
    Command command;
    try {
      command = Command.decode(entry.command(), options.formatMax());
      if (command instanceof RaiseFormat raise) {
        NewerFormatException.check("the log from here on", raise.agreed(), options.formatMax());
      }
    } catch (ProtocolException | NewerFormatException e) {
      throw new ReplicaFault(
          "the entry at index " + entry.index() + " cannot be read: " + e.getMessage(), e);
    }
    if (!command.database().equals(options.database())) {
      throw new ReplicaFault(
          "the entry at index "
              + entry.index()
              + " is for database "
              + command.database()
              + ", not "
              + options.database());
    }
    return new PendingCommand(entry, command);
  }

  CommittedEntry entry() {
    return entry;
  }

  long index() {
    return entry.index();
  }

  Command command() {
    return command;
  }

  /** What executing its statements gave in an earlier attempt, or null if they are to be run. */
  CommandResult outcome() {
    return outcome;
  }

  void setOutcome(CommandResult known) {
    outcome = known;
  }

  /** Marks the command as failed without running it, at an operator's request. */
  void skip() {
    outcome =
        new CommandResult.Failed(
            CommandResult.Cause.STATEMENT,
            SqlState.SYSTEM_ERROR.code(),
            "an operator has skipped the write: it was not applied");
  }

  /** The command's result, once its transaction is committed; to be asked for once. */
  CommandResult takeResult() {
    CommandResult taken = result;
    result = null;
    return taken;
  }

  void setResult(CommandResult newResult) {
    result = newResult;
  }

  /** Returns the leader's execution of this entry in the open SQLite transaction, or null. */
  ExecutedEntry inPlace() {
    return inPlace;
  }

  void setInPlace(ExecutedEntry transaction) {
    inPlace = transaction;
  }

  /**
   * Whether the command must run alone on freshly compiled statements, to count its operations
   * exactly. Set after it came close to its budget in a batch.
   */
  boolean isCounted() {
    return counted;
  }

  void count() {
    counted = true;
  }

  /** Whether the content must be pinned after this command, which therefore commits alone. */
  boolean fixesContent() {
    return command instanceof Checkpoint || command instanceof FixContent;
  }

  boolean isVacuum() {
    return command instanceof ExecuteCommand execute
        && execute.statements().size() == 1
        && execute.statements().get(0).kind() == StatementCommand.Kind.VACUUM;
  }

  /** Whether foreign keys are enforced while it runs. They are switched between transactions. */
  boolean enforcesForeignKeys() {
    if (command instanceof ExecuteCommand execute) {
      return execute.foreignKeys();
    }
    return !(command instanceof TransactionCommand transaction) || transaction.foreignKeys();
  }

  /** Whether it may change the schema, or how constraints are checked until the next commit. */
  boolean containsDefinition() {
    return command instanceof RaiseFormat || ScriptContext.containsDefinition(statements());
  }

  /** The statements that it runs, of all steps if it is a transaction. */
  List<StatementCommand> statements() {
    if (command instanceof ExecuteCommand execute) {
      return execute.statements();
    }
    if (command instanceof TransactionCommand transaction) {
      List<StatementCommand> statements = new ArrayList<>();
      for (TransactionCommand.Step step : transaction.steps()) {
        statements.addAll(step.statements());
      }
      return statements;
    }
    return List.of();
  }
}
