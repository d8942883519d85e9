package dev.lockstep.server.apply;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.server.command.BuildIndex;
import dev.lockstep.server.command.Checkpoint;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.FixContent;
import dev.lockstep.server.command.FoundDatabase;
import dev.lockstep.server.command.Mark;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.RecordHistory;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.command.UploadPart;
import dev.lockstep.server.command.VoidedWrite;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.state.NewerFormatException;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A committed log entry with its decoded command, and its progress while its batch is applied. */
final class PendingCommand {
  private final CommittedEntry entry;
  private final Command command;
  private final Mark mark;
  private CommandResult outcome;
  private CommandResult result;
  private ExecutedEntry inPlace;
  private boolean counted;
  private boolean voided;

  private PendingCommand(CommittedEntry entry, Command command) {
    this.entry = entry;
    this.command = command;
    this.mark = Mark.of(entry.command());
    if (command instanceof VoidedWrite) {
      markVoided();
    }
  }

  /**
   * Decodes a committed log entry.
   *
   * @throws ReplicaFault if the entry is unreadable or belongs to another database; skipping it
   *     would make this node diverge from the others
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

  /**
   * Returns this command's result if it is already decided, for example by an earlier attempt that
   * failed and rolled back the batch. Returns null if the statements must be run.
   */
  CommandResult outcome() {
    return outcome;
  }

  void setOutcome(CommandResult known) {
    outcome = known;
  }

  /**
   * Gives the command an error result, so that it is not executed. Used when an operator has asked
   * to skip a log entry from before {@link FirstFormat#VOIDED_WRITES}.
   */
  void skip() {
    outcome =
        new CommandResult.Failed(
            CommandResult.Cause.STATEMENT,
            SqlState.SYSTEM_ERROR.code(),
            "an operator has skipped the write: it was not applied");
  }

  /** Makes the write fail without being run, and has its index stored as voided. */
  void markVoided() {
    voided = true;
    outcome = VoidedWrite.RESULT;
  }

  /** Forgets what an earlier attempt has found, which assumed that all earlier entries stand. */
  void forgetAttempt() {
    if (!voided) {
      outcome = null;
      counted = false;
    }
  }

  /**
   * Returns the members that must confirm the result, if any. VACUUM commits by itself, and changes
   * no row.
   */
  List<String> voters() {
    return !mark.needsConfirmation() || voided || !isClientWrite() || isVacuum()
        ? List.of()
        : mark.voters();
  }

  boolean hasPlainWrites() {
    return mark.plainWrites();
  }

  /** Returns the texts of the statements that change rows. */
  Set<String> changingTexts() {
    return statements().stream()
        .filter(statement -> statement.kind() == StatementCommand.Kind.CHANGE)
        .flatMap(statement -> RoutineProgram.textsIn(statement.call().sql()).stream())
        .collect(Collectors.toSet());
  }

  boolean hasFailed() {
    return result instanceof CommandResult.Failed;
  }

  boolean isVoided() {
    return voided;
  }

  boolean isClientWrite() {
    return command instanceof ExecuteCommand || command instanceof TransactionCommand;
  }

  /**
   * Returns the command's result and clears it. Call once, after the SQLite transaction has
   * committed.
   */
  CommandResult takeResult() {
    CommandResult taken = result;
    result = null;
    return taken;
  }

  void setResult(CommandResult newResult) {
    result = newResult;
  }

  /**
   * Returns the leader's earlier execution of this entry, or null if there is none to reuse. The
   * changes of that execution are still in the open SQLite transaction, and only need to be
   * committed.
   */
  ExecutedEntry inPlace() {
    return inPlace;
  }

  void setInPlace(ExecutedEntry transaction) {
    inPlace = transaction;
  }

  /**
   * Whether the command must be rerun outside a batch, on freshly compiled statements, so that its
   * SQLite operations are counted exactly. Set when the approximate count in a batch came close to
   * the command's operation limit.
   */
  boolean isCounted() {
    return counted;
  }

  void count() {
    counted = true;
  }

  /**
   * Returns whether this command marks a point in the log at which the replicas' data is compared.
   * A database snapshot must be kept right after such a command, so it gets its own SQLite
   * transaction.
   */
  boolean fixesContent() {
    return command instanceof Checkpoint || command instanceof FixContent;
  }

  boolean changesFormat() {
    return command instanceof RaiseFormat || command instanceof FoundDatabase;
  }

  boolean isVacuum() {
    return command instanceof ExecuteCommand execute
        && execute.statements().size() == 1
        && execute.statements().get(0).kind() == StatementCommand.Kind.VACUUM;
  }

  /**
   * Whether foreign keys are enforced for this command. The setting can change only between SQLite
   * transactions.
   */
  boolean enforcesForeignKeys() {
    if (command instanceof ExecuteCommand execute) {
      return execute.foreignKeys();
    }
    return !(command instanceof TransactionCommand transaction) || transaction.foreignKeys();
  }

  /**
   * Returns whether the command may change the schema. Also returns true if the command may change
   * constraint checking for the rest of the SQLite transaction.
   */
  boolean containsDefinition() {
    // A voided write, a history's record and an upload's first part may create an internal table.
    return voided
        || command instanceof RecordHistory
        || (command instanceof UploadPart part && part.offset() == 0)
        || changesFormat()
        || (command instanceof BuildIndex build && build.changesSchema())
        || ScriptContext.containsDefinition(statements());
  }

  /**
   * Returns the command's SQL statements. For a transaction, these are the statements of all its
   * requests.
   */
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
