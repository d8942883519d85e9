package dev.lockstep.server.transaction;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.StepDigest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/**
 * The steps of a transaction that only the leader validates: queries that replicas may answer
 * differently, such as a ranked search. The entry of the commit has placeholders for them, so
 * certification cannot notice a change. The {@link Committer} therefore validates them while it
 * holds the log, and proposes through the same hold. For the working thread.
 */
final class LeaderSteps {
  private static final Digest NO_RESULT =
      new StepDigest().of(new CommandResult.Executed(List.of(StatementResult.ofCounts())));

  private final BitSet numbers = new BitSet(0);

  void add(int number) {
    numbers.set(number);
  }

  boolean isEmpty() {
    return numbers.isEmpty();
  }

  /**
   * Returns the steps to write to the log, with placeholders in place of the leader-only queries.
   */
  List<Step> scriptOf(ExecutedSteps steps) {
    List<ExecutedStep> taken = steps.list();
    List<Step> script = new ArrayList<>(taken.size());
    for (int i = 0; i < taken.size(); i++) {
      int end = i + 1 < taken.size() ? taken.get(i + 1).firstStatement : steps.nextStatement();
      int executions = end - taken.get(i).firstStatement;
      // A query that failed to compile needs no placeholder, because it fails identically on all
      // nodes.
      script.add(numbers.get(i) && executions > 0 ? placeholder(executions) : taken.get(i).step);
    }
    return script;
  }

  /**
   * Returns a no-op step with the same statement count, on which later {@code random()} calls
   * depend.
   */
  private static Step placeholder(int executions) {
    StatementCall call =
        new StatementCall("SELECT 1", Collections.nCopies(executions, new Object[0]));
    return new Step(List.of(new StatementCommand(call, StatementCommand.Kind.QUERY)), NO_RESULT);
  }
}
