package dev.lockstep.server.maintenance;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.SetClock;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.request.DatabaseClock;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.concurrent.TimeUnit;

/** Sets the database's clock back at an operator's request. */
public final class ClockReset {
  /**
   * How long to wait before proposing the clock reset, so that writes that already carry a future
   * timestamp reach the log first. Arriving after the reset, they would move the clock forward
   * again.
   */
  private static final long DRAIN_MILLIS = 1_000;

  private ClockReset() {}

  /** Starts the reset, and answers the request asynchronously. */
  public static void begin(ServedDatabase database, Request request) {
    Failure refusal = refusal(database);
    if (refusal != null) {
      request.answer(refusal);
      return;
    }
    long term = database.log().status().term();
    database.clock().reset();
    database
        .timer()
        .schedule(() -> propose(database, request, term), DRAIN_MILLIS, TimeUnit.MILLISECONDS);
  }

  private static Failure refusal(ServedDatabase database) {
    LogStatus status = database.log().status();
    if (!status.leads()) {
      return Failures.notLeader(database.topology());
    }
    long ahead = database.replica().lastClockMillis() - database.clock().now();
    return ahead > DatabaseClock.WAIT_MILLIS_MAX
        ? null
        : Failures.statement(
            SqlState.NOT_IN_PREREQUISITE_STATE,
            ahead > 0
                ? "the time of the database is only %d s ahead: that passes by itself"
                    .formatted(TimeUnit.MILLISECONDS.toSeconds(ahead) + 1)
                : "the time of the database is not ahead of the leader's");
  }

  private static void propose(ServedDatabase database, Request request, long term) {
    CommandProposal proposal =
        CommandProposal.of(
            new SetClock(database.name(), database.clock().now()),
            (result, index) -> request.answer(new ServerMessage.Done(index)),
            failure -> {
              database.clock().resetFailed();
              request.answer(Failures.of(failure, database.topology()));
            });
    database.log().propose(term, proposal);
  }
}
