package dev.lockstep.server.transaction.workspace;

import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.execute.StepDigest;
import dev.lockstep.server.transaction.script.ExecutedStep;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.script.NewStep;
import dev.lockstep.server.transaction.script.StepOutcome;
import dev.lockstep.server.transaction.script.StepOutcome.Recorded;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.util.ArrayList;
import java.util.List;

/**
 * The savepoints of a transaction that is not long. Their statements are recorded without running:
 * ROLLBACK TO only marks the steps since its savepoint as undone, so that no later step needs them.
 * The statements run when all steps do, as in the commit. Confined to the thread that runs the
 * transaction.
 */
public final class Savepoints {
  private static final CommandResult DONE =
      new CommandResult.Executed(List.of(StatementResult.ofCounts(0)));
  private static final Recorded RESULT = new Recorded(DONE, new StepDigest().of(DONE));

  private final ExecutedSteps steps;
  private final WriterSession session;

  /** The names of the open savepoints in lower case, innermost last. */
  private final List<String> names = new ArrayList<>(0);

  /** The positions of the steps that have opened them. */
  private final List<Integer> positions = new ArrayList<>(0);

  public Savepoints(ExecutedSteps steps, WriterSession session) {
    this.steps = steps;
    this.session = session;
  }

  /** Whether the step is a savepoint statement that cannot fail, and need not run now. */
  public boolean accepts(List<StatementCommand> step) {
    StatementCommand first = step.get(0);
    if (first.kind() != StatementCommand.Kind.SAVEPOINT
        || step.size() > 1
        || (session.isLong() && !steps.onlyPlainReads())) {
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
  public StepOutcome record(NewStep step) {
    StatementShape shape = StatementShape.of(step.statements().get(0).call().sql());
    Step digested = new Step(step.statements(), RESULT.seen());
    ExecutedStep taken = new ExecutedStep(digested, steps.nextStatement(), null, List.of());
    taken.isEmptySavepoint = steps.onlyPlainReads();
    steps.add(taken, step.bytes(), steps.nextStatement() + 1, 0);
    String name = nameIn(shape);
    switch (shape.word(0)) {
      case "SAVEPOINT" -> {
        names.add(name);
        positions.add(taken.position);
      }
      case "RELEASE" -> closeFrom(names.lastIndexOf(name));
      default -> rollBackTo(names.lastIndexOf(name));
    }
    return RESULT;
  }

  private void rollBackTo(int depth) {
    closeFrom(depth + 1);
    steps.dependencies().undoAfter(positions.get(depth));
    session.undoAfter(positions.get(depth));
  }

  private void closeFrom(int depth) {
    names.subList(depth, names.size()).clear();
    positions.subList(depth, positions.size()).clear();
  }

  private static String nameIn(StatementShape shape) {
    return SqlNames.lower(shape.text(shape.tokens().size() - 1));
  }
}
