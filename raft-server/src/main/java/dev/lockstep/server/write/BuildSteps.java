package dev.lockstep.server.write;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.command.BuildIndex;
import dev.lockstep.server.command.BuildIndex.Step;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.runtime.index.BuildProgress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Proposes the steps of an index's build one at a time, and sizes them so that each keeps other
 * writes waiting only briefly. All calls block. Not thread-safe.
 */
final class BuildSteps {
  private static final long STEP_MILLIS = 30;
  private static final int ROWS_MIN = 500;

  /** Limits a step's time if its rows turn out to be much costlier than the earlier ones. */
  private static final int ROWS_MAX = 10_000;

  /** The rows that a step deletes. They are neighbours, and have no index. */
  private static final int TRIMMED_ROWS = 20_000;

  private final ServedDatabase database;
  private final long term;
  private int rows = ROWS_MIN;

  /** The least size of a step. It grows while writes change rows faster than steps copy them. */
  private int rowsMin = ROWS_MIN;

  /** How long the last step took to apply. Consensus does not count: it delays no other write. */
  private long lastMillis;

  BuildSteps(ServedDatabase database) {
    this.database = database;
    this.term = database.log().status().term();
  }

  BuildProgress start(String createIndex) throws RefusedException {
    return propose(Step.START, 0, 1, createIndex);
  }

  BuildProgress advance(BuildProgress before) throws RefusedException {
    if (before.phase() == BuildProgress.Phase.COPYING && database.transactions().count() > 0) {
      // Transactions need the write connection between the entries.
      pause();
    }
    BuildProgress after = propose(Step.ADVANCE, before.build(), rows, "");
    if (before.backlog() > 0 && after.backlog() >= before.backlog()) {
      rowsMin = (int) Math.min(2L * rows, Integer.MAX_VALUE);
    }
    long fitting = Math.min(2L * rows, rows * STEP_MILLIS / Math.max(1, lastMillis));
    rows = (int) Math.max(rowsMin, Math.min(ROWS_MAX, fitting));
    return after;
  }

  /** Removes all that remains of a build. */
  void remove(long build) throws RefusedException {
    while (isRetired(propose(Step.REMOVE, build, TRIMMED_ROWS, ""))) {
      while (isRetired(propose(Step.TRIM, build, TRIMMED_ROWS, ""))) {
        pause();
      }
    }
  }

  private static boolean isRetired(BuildProgress progress) {
    return progress.phase() == BuildProgress.Phase.RETIRED;
  }

  private void pause() {
    Blocking.await(new CompletableFuture<>(), Math.min(lastMillis, STEP_MILLIS) / 2);
  }

  private BuildProgress propose(Step step, long build, int rowsMax, String statement)
      throws RefusedException {
    RefusedException.throwIfAny(database.unavailable());
    StepProposal proposal =
        new StepProposal(new BuildIndex(database.name(), step, build, rowsMax, statement));
    database.log().propose(term, proposal);
    ServerMessage answer = Blocking.join(proposal.answer);
    lastMillis = proposal.applyMillis;
    if (answer instanceof ServerMessage.Failure failure) {
      throw new RefusedException(failure);
    }
    return BuildProgress.ofNumbers(
        ((ServerMessage.Executed) answer).results().get(0).updateCounts());
  }

  /** One step on its way through the log. */
  private final class StepProposal implements CommandProposal {
    private final byte[] entry;
    private final CompletableFuture<ServerMessage> answer = new CompletableFuture<>();
    private volatile long committedNanos = System.nanoTime();
    private volatile long applyMillis;

    StepProposal(BuildIndex step) {
      this.entry = step.encode();
    }

    @Override
    public byte[] command() {
      return entry;
    }

    @Override
    public void committed(long nanoTime) {
      committedNanos = nanoTime;
    }

    @Override
    public void applied(long index, CommandResult result) {
      applyMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - committedNanos);
      answer.complete(Failures.answer(index, result));
    }

    /** The client's statement is not proposed yet, so it can be sent again whatever a step did. */
    @Override
    public void failed(LogFailure failure) {
      answer.complete(
          failure.kind().outcomeUnknown()
              ? Failures.notLeader(database.topology())
              : Failures.of(failure, database.topology()));
    }
  }
}
