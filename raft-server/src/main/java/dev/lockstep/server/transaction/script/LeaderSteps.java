package dev.lockstep.server.transaction.script;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.StepDigest;
import dev.lockstep.server.transaction.Committer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/**
 * Tracks which of a transaction's queries are validated only by the leader. These queries, such as
 * ranked searches, may give different results on different nodes.
 *
 * <p>The commit's log entry has placeholders for them, so replicas cannot detect that a result has
 * changed. The {@link Committer} therefore keeps other writes out of the log from validation until
 * the commit is proposed. Confined to the thread that runs the transaction.
 */
public final class LeaderSteps {
  private static final Digest NO_RESULT =
      new StepDigest().of(new CommandResult.Executed(List.of(StatementResult.ofCounts())));

  private final BitSet numbers = new BitSet(0);

  public void add(int number) {
    numbers.set(number);
  }

  public boolean isEmpty() {
    return numbers.isEmpty();
  }

  /**
   * Returns the transaction's requests as they are written to the log. Each query that only the
   * leader validates is replaced by a no-op.
   */
  public List<Step> scriptOf(ExecutedSteps steps) {
    List<ExecutedStep> taken = steps.list();
    List<Step> script = new ArrayList<>(taken.size());
    for (int i = 0; i < taken.size(); i++) {
      int end = i + 1 < taken.size() ? taken.get(i + 1).firstStatement : steps.nextStatement();
      int executions = end - taken.get(i).firstStatement;
      // A query that was executed zero times failed to compile. It needs no placeholder, because it
      // fails in the same way on all nodes.
      script.add(numbers.get(i) && executions > 0 ? placeholder(executions) : taken.get(i).step);
    }
    return script;
  }

  /**
   * Returns a {@code SELECT 1} that runs {@code executions} times, to replace a query that is left
   * out of the log. A statement's {@code random()} values depend on how many statements ran before
   * it, so replicas must run as many statements as the leader did.
   */
  static Step placeholder(int executions) {
    StatementCall call =
        executions == 1
            ? new StatementCall("SELECT 1")
            // Only a statement with parameters can be a batch.
            : new StatementCall("SELECT ?", Collections.nCopies(executions, new Object[] {1L}));
    return new Step(List.of(new StatementCommand(call, StatementCommand.Kind.QUERY)), NO_RESULT);
  }
}
