package dev.lockstep.server.sequence;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Lets one request wait for {@link RestartLocks}, for no longer than for a locked row. */
public final class RestartWaits {
  private final ServedDatabase database;
  private final Request request;
  private final Execute execute;
  private long waitedNanos;

  RestartWaits(ServedDatabase database, Request request, Execute execute) {
    this.database = database;
    this.request = request;
    this.execute = execute;
  }

  /** Whether an autocommit write restarts a sequence, and so must {@link #lock}. */
  public static boolean areNeededBy(Plan plan) {
    return !restartedBy(plan).isEmpty();
  }

  private static List<String> restartedBy(Plan plan) {
    List<String> sequences = new ArrayList<>(0);
    for (Plan.Statement statement : plan.statements()) {
      if (SequenceChange.of(statement) instanceof SequenceChange.Overwrite write
          && write.restarts()) {
        sequences.addAll(write.sequences());
      }
    }
    return sequences;
  }

  /**
   * Locks the sequences that an autocommit write restarts, until it is answered. Blocks.
   *
   * @return what releases the locks earlier
   */
  public static Runnable lock(
      ServedDatabase database, SequenceAllocator draws, Request request, Execute write, Plan plan)
      throws RefusedException {
    RestartLocks locks = draws.restartLocks();
    RestartLocks.Owner owner = new RestartLocks.Owner();
    Runnable release = () -> locks.close(owner);
    request.outcome().releaseOnAnswer(release);
    RestartWaits waits = new RestartWaits(database, request, write);
    for (String sequence : restartedBy(plan).stream().sorted().toList()) {
      while (locks.takeAlone(owner, sequence) instanceof RestartLocks.Answer.Wait wait) {
        waits.await(wait.event());
      }
    }
    return release;
  }

  boolean haveBegun() {
    return waitedNanos > 0;
  }

  void await(CompletableFuture<?> event) throws RefusedException {
    long millisMax = database.transactions().limits().turnMillisMax();
    int ofSession = execute.settings().lockTimeoutMillis();
    millisMax = ofSession == 0 ? millisMax : Math.min(millisMax, ofSession);
    long began = System.nanoTime();
    request.contention().beginLockWait();
    try {
      long millisLeft = millisMax - TimeUnit.NANOSECONDS.toMillis(waitedNanos);
      if (millisLeft <= 0 || !request.await(event, millisLeft)) {
        request.check();
        throw new RefusedException(
            Failures.statement(
                SqlState.LOCK_NOT_AVAILABLE,
                "waited for more than "
                    + millisMax
                    + " ms for an open transaction that uses or restarts the same sequence"));
      }
    } finally {
      request.contention().endLockWait();
      waitedNanos += Math.max(1, System.nanoTime() - began);
    }
    request.check();
  }
}
