package dev.lockstep.server.transaction.workspace;

import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.TransactionAbortedException;
import dev.lockstep.server.transaction.locking.TransactionLocks;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.script.NewStep;
import dev.lockstep.server.transaction.script.StepOutcome;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.facts.rows.KeyRange;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;

/**
 * Runs a long transaction's step on the write connection, where validation has left all earlier
 * steps. Undoing them would cost too much, so a write first locks everything that it might change.
 */
public final class FullReplayWorkspace extends WriterWorkspace {
  public FullReplayWorkspace(
      TransactionContext context,
      ExecutedSteps steps,
      TransactionLocks locks,
      WriterSession session,
      SequenceReservations numbers) {
    super(context, steps, locks, session, numbers);
  }

  @Override
  public StepOutcome run(NewStep step)
      throws SQLException,
          TransactionAbortedException,
          Interrupted,
          TransactionLostException,
          LockWaitException {
    StepRanges ranges = step.ranges();
    List<KeyRange> reads = ranges.reads();
    List<KeyRange> observed =
        ranges.returnsRows()
            ? steps.dependencies().tableEnds(/* directNeeds= */ null, ranges, reads)
            : List.of();
    BitSet needs = prepare(ranges, reads);
    return ranges.isCall()
        ? runCall(step, needs, observed)
        : lockAndRun(step, reads, needs, observed);
  }

  @Override
  public BitSet prepare(StepRanges ranges, List<KeyRange> reads) {
    return new BitSet(0);
  }

  @Override
  long prepareKeys(String table) {
    return 0;
  }
}
