package dev.lockstep.server.transaction;

import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.execute.StepDigest;
import dev.lockstep.server.transaction.StepOutcome.Recorded;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.util.ArrayList;
import java.util.List;

/**
 * The savepoints of a transaction that has only read. They have nothing to undo, so their
 * statements are recorded without running, and the transaction stays on its snapshot. They first
 * run when a write replays all steps. Confined to the thread that runs the transaction.
 */
final class EmptySavepoints {
  private static final CommandResult DONE =
      new CommandResult.Executed(List.of(StatementResult.ofCounts(0)));
  private static final Recorded RESULT = new Recorded(DONE, new StepDigest().of(DONE));

  private final ExecutedSteps steps;

  /** The names of the open savepoints in lower case, innermost last. */
  private final List<String> names = new ArrayList<>(0);

  EmptySavepoints(ExecutedSteps steps) {
    this.steps = steps;
  }

  /** Whether nothing is written yet, and the step is a savepoint statement that cannot fail. */
  boolean accepts(List<StatementCommand> step) {
    StatementCommand first = step.get(0);
    if (first.kind() != StatementCommand.Kind.SAVEPOINT
        || step.size() > 1
        || !steps.onlyPlainReads()) {
      return false;
    }
    List<Object[]> parameterRows = first.call().parameterRows();
    StatementShape shape = StatementShape.of(first.call().sql());
    return parameterRows.size() == 1
        && parameterRows.get(0).length == 0
        && !ScriptRunner.namesReservedSavepoint(first)
        && (shape.word(0).equals("SAVEPOINT") || names.lastIndexOf(nameIn(shape)) >= 0);
  }

  /** Records a step that is {@linkplain #accepts accepted}. */
  StepOutcome record(NewStep step) {
    StatementShape shape = StatementShape.of(step.statements().get(0).call().sql());
    String name = nameIn(shape);
    switch (shape.word(0)) {
      case "SAVEPOINT" -> names.add(name);
      case "RELEASE" -> names.subList(names.lastIndexOf(name), names.size()).clear();
      default -> names.subList(names.lastIndexOf(name) + 1, names.size()).clear();
    }
    Step digested = new Step(step.statements(), RESULT.seen());
    ExecutedStep taken = new ExecutedStep(digested, steps.nextStatement(), null, List.of());
    taken.isEmptySavepoint = true;
    steps.add(taken, step.bytes(), steps.nextStatement() + 1, 0);
    return RESULT;
  }

  private static String nameIn(StatementShape shape) {
    return SqlNames.lower(shape.text(shape.tokens().size() - 1));
  }
}
