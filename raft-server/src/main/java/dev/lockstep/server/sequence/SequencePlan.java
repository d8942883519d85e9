package dev.lockstep.server.sequence;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.StepNumbers;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.script.StepOutcome;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.pipeline.statement.ProgramFacts;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * What one planned request of a transaction does with sequences and serial keys. Confined to the
 * request's thread.
 */
public final class SequencePlan {
  private final TransactionSequences sequences;
  private final ActiveTransaction active;
  private final SerialInserts inserts;

  /** The committed sequences that the request restarts. */
  private final List<String> restarted = new ArrayList<>(0);

  /** The request's writes that read the state of sequences. */
  private final List<String> readers = new ArrayList<>(0);

  private SequenceUpdate.Query nextValue;
  private SequenceChange.SetValue setValue;
  private boolean needsSplit;
  private boolean prefersSplit;
  private boolean routineReadsState;

  private SequencePlan(
      TransactionSequences sequences, ActiveTransaction active, ServedDatabase database) {
    this.sequences = sequences;
    this.active = active;
    this.inserts = new SerialInserts(sequences, active, database.analyzer());
  }

  /** Examines a request, and lets the transaction's origins follow it for now. May block. */
  public static SequencePlan of(
      Plan plan, TransactionSequences sequences, ActiveTransaction active, ServedDatabase database)
      throws SQLException, RefusedException, TransactionLostException, LockWaitException {
    sequences.origins.revert();
    SequencePlan found = new SequencePlan(sequences, active, database);
    if (!plan.writes()) {
      return found;
    }
    boolean isStandard = database.replica().access().schema().isStandard();
    boolean isAlone =
        plan.statements().size() == 1
            && plan.statements().get(0).call().parameterRows().size() == 1;
    for (Plan.Statement statement : plan.statements()) {
      found.add(statement, isAlone, isStandard);
    }
    found.needsSplit |= !isAlone && (found.nextValue != null || found.setValue != null);
    found.inserts.complete();
    return found;
  }

  private void add(Plan.Statement statement, boolean isAlone, boolean isStandard)
      throws SQLException, RefusedException, TransactionLostException, LockWaitException {
    SequenceChange change = SequenceChange.of(statement);
    if (change instanceof SequenceChange.SetValue set) {
      setValue = isCommitted(set.sequence()) ? set : setValue;
    } else if (change != null) {
      if (change instanceof SequenceChange.Overwrite write && write.restarts()) {
        for (String sequence : write.sequences()) {
          if (sequences.origins.of(sequence) instanceof String origin) {
            restarted.add(origin);
            // The statements before it must not take their numbers from the restarted row.
            prefersSplit |= !isAlone;
          }
        }
      }
      sequences.apply(change);
    } else if (statement.analyzed().program() != null) {
      for (ProgramFacts.Part part : statement.analyzed().program().parts()) {
        String sql = part.statement().sql();
        SequenceChange.SetValue set = SequenceChange.ofSetValue(sql);
        needsSplit |= set != null && isCommitted(set.sequence());
        if (set == null && SequenceReads.isIn(sql)) {
          readers.add(sql);
          routineReadsState |= sql.contains("last_value");
        }
      }
    } else if (SequenceUpdate.queryOf(statement.call().sql()) instanceof SequenceUpdate.Query query
        && isCommitted(nameOf(query))) {
      nextValue = query;
    } else if (statement.analyzed().kind() == StatementKind.DML
        && SequenceReads.isIn(statement.call().sql())) {
      readers.add(statement.call().sql());
      prefersSplit |= !isAlone;
    }
    if (isStandard) {
      needsSplit |= !inserts.add(statement);
    }
  }

  static String nameOf(SequenceUpdate.Query query) {
    return query.counter() == null ? query.sequence() : StepNumbers.keysOf(query.sequence());
  }

  private boolean isCommitted(String sequence) throws SQLException, RefusedException {
    String table = StepNumbers.tableOf(sequence);
    return (table == null ? sequences.origins.of(sequence) : sequences.committedTableOf(table))
        != null;
  }

  /**
   * Whether the request cannot run as one step, because a statement or a routine of it needs a log
   * entry of its own, or the result of DDL before it.
   */
  public boolean needsSplit() {
    return needsSplit;
  }

  /** Whether each statement of the client's text should be a step, if the text has several. */
  public boolean prefersSplit() {
    return prefersSplit;
  }

  /** Whether a routine should be interpreted, so that its reads of a sequence come in order. */
  public boolean routineReadsState() {
    return routineReadsState;
  }

  /** Whether the request may read the state of a sequence, other than as a plain query. */
  public boolean readsState() {
    return !readers.isEmpty() || setValue != null;
  }

  /** Whether the request is no step, because a log entry of its own does its work. */
  public boolean runsOutside() {
    return nextValue != null || setValue != null;
  }

  public SerialInserts inserts() {
    return inserts;
  }

  List<String> restarted() {
    return restarted;
  }

  /** Returns the request's query for the next number of a committed sequence, or null. */
  SequenceUpdate.Query nextValue() {
    return nextValue;
  }

  /** Returns the request's {@code setval()} of a committed sequence, or null. */
  SequenceChange.SetValue setValue() {
    return setValue;
  }

  /** Call after the request has run. */
  public void noteResult(StepOutcome outcome, List<StatementCommand> step) {
    if (!(outcome instanceof StepOutcome.Recorded)) {
      return;
    }
    boolean succeeded = outcome.result() instanceof CommandResult.Executed;
    inserts.noteStep(succeeded, active.keys());
    if (succeeded) {
      sequences.origins.confirm();
      readers.forEach(sequences::noteRead);
      if (step.get(0).kind() == StatementCommand.Kind.SAVEPOINT) {
        sequences.origins.noteSavepoint(step.get(0).call().sql());
      }
    }
  }
}
