package dev.lockstep.server.write;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.SessionRequest.Outcome;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.TransactionRequest.Commit;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.proposal.DiskFullGuard;
import dev.lockstep.server.proposal.PendingWrite;
import dev.lockstep.server.proposal.Proposals;
import dev.lockstep.server.query.Freshness;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.state.SessionState;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Determines the outcome of a write whose response the client did not receive. The client may
 * either ask for the outcome or resend the write. Thread-safe.
 */
public final class Outcomes implements PendingWrite.Proposer {
  /** The poll interval while an earlier attempt of the write is pending. */
  private static final long POLL_MILLIS = 20;

  private final ServedDatabase database;
  private final Freshness freshness;
  private final Proposals proposals;
  private final DiskFullGuard room;
  private final LongWrites longWrites;

  /** The autocommit requests that run as the steps of a transaction, and may still commit. */
  private final Set<Request> stepwise = ConcurrentHashMap.newKeySet();

  Outcomes(
      ServedDatabase database,
      Freshness freshness,
      Proposals proposals,
      DiskFullGuard room,
      LongWrites longWrites) {
    this.database = database;
    this.freshness = freshness;
    this.proposals = proposals;
    this.room = room;
    this.longWrites = longWrites;
  }

  /**
   * Answers a retried autocommit write with its stored result, and returns whether it did. See
   * {@link #answerAgain(Request, SessionId, long)}.
   */
  public boolean answerAgain(Request request, Execute execute) {
    return mayWrite(execute) && answerAgain(request, execute.session(), execute.sequence());
  }

  /**
   * Returns whether the request could be a retry of a write. A request that skips already received
   * rows cannot be: it resumes a query. Drivers nevertheless send such a request with the sequence
   * number of their last write.
   */
  private static boolean mayWrite(Execute execute) {
    return !execute.readOnly() && execute.seen().count() == 0;
  }

  /**
   * Answers a retried write with the stored result of its first execution. Call before validating
   * the request; otherwise the client could get a validation error for a write that has already
   * been applied.
   *
   * @return false if this node has not applied the write
   */
  public boolean answerAgain(Request request, SessionId session, long sequence) {
    if (session.isNone()
        || sequence < 1
        || database.replica().sessions().lastSequence(session) != sequence) {
      return false;
    }
    answer(request, session, sequence);
    return true;
  }

  /**
   * Answers the request with the stored result of the write numbered {@code sequence}, which must
   * be the last write applied for the session.
   */
  private void answer(Request request, SessionId session, long sequence) {
    ServerMessage kept = kept(session, sequence);
    if (kept != null) {
      request.answer(kept);
    } else if (takeOver(request)) {
      // The result is not in memory. Propose a dummy command with the write's sequence number. The
      // replica treats it as a duplicate of the write, and returns the result stored in the
      // database file.
      settle(request, session, sequence, null);
    }
  }

  /**
   * Returns the cached result of the session's last write, or null if that write has another
   * sequence number or its result is not cached.
   */
  private ServerMessage kept(SessionId session, long sequence) {
    SessionState state = database.replica().sessions().find(session).orElse(null);
    return state != null && state.lastSequence() == sequence && state.lastResult() != null
        ? Failures.answer(state.lastIndex(), state.lastResult())
        : null;
  }

  /** Counts a request as a pending attempt of its write, until {@link #stepsEnded}. */
  public void stepsBegin(Request request) {
    stepwise.add(request);
  }

  /** Call once the request's commit is proposed, or will never be. */
  public void stepsEnded(Request request) {
    stepwise.remove(request);
  }

  /** Returns the other attempts of a request's write that are running as steps. */
  private Stream<Request> othersInSteps(Request request, SessionId session, long sequence) {
    return stepwise.stream()
        .filter(other ->
            !other.equals(request)
                && other.message() instanceof Execute execute
                && execute.session().equals(session)
                && execute.sequence() == sequence);
  }

  /**
   * Aborts a request. If the request is a retry of a write, also aborts the earlier attempts that
   * are still pending, because all attempts of a write must have the same outcome.
   */
  public void end(Request request, Failure why) {
    request.outcome().end(why);
    if (request.message() instanceof Execute execute
        && !execute.session().isNone()
        && execute.sequence() > 0
        && execute.transaction() == 0
        && mayWrite(execute)) {
      othersInSteps(request, execute.session(), execute.sequence())
          .forEach(other -> other.outcome().end(why));
      // The write may be waiting for consensus (in room) or being tried out by the leader (in
      // longWrites), and can move between the two at any time. Call room.end a second time to catch
      // a write that has just moved.
      room.end(execute.session(), execute.sequence(), why);
      longWrites.end(execute.session(), execute.sequence(), why);
      room.end(execute.session(), execute.sequence(), why);
    }
  }

  /**
   * Fails the request, unless it is a retry of a write that has already been applied. Such a retry
   * gets the original result.
   */
  public void refuse(Request request, Failure why) {
    if (takeOver(request)) {
      notDone(request, why);
    }
  }

  /**
   * Makes the caller the only one who may answer the request, and returns whether that succeeded.
   * An interrupted request can be taken over too: its write may have been applied anyway, and the
   * client must then get the write's result.
   */
  private static boolean takeOver(Request request) {
    request.outcome().stop();
    return request.outcome().claim();
  }

  /**
   * Answers a request that was not executed.
   *
   * <p>The request may be a retry of a write. Before reporting an SQL error for a write, this
   * method therefore catches up with the log and waits for earlier attempts. If an earlier attempt
   * was applied, the client gets that result instead of the error.
   */
  @Override
  public void notDone(Request request, Failure why) {
    if (why.kind() != FailureKind.STATEMENT
        || !(request.message() instanceof Execute execute)
        || execute.session().isNone()
        || execute.sequence() < 1
        || !mayWrite(execute)) {
      request.outcome().decide(why);
      return;
    }
    unlessApplied(request, execute, why);
  }

  /**
   * Answers an autocommit request that has written nothing. If an earlier attempt of it has, the
   * client gets that attempt's result instead.
   */
  public void answerWithoutWrite(Request request, Execute execute, ServerMessage answer) {
    if (takeOver(request)) {
      unlessApplied(request, execute, answer);
    }
  }

  private void unlessApplied(Request request, Execute execute, ServerMessage why) {
    database
        .log()
        .readIndex((index, failure) -> {
          if (failure != null) {
            request.outcome().decide(database.failureOfRead(failure));
          } else {
            decide(request, execute.session(), execute.sequence(), why);
          }
        });
  }

  private void decide(Request request, SessionId session, long sequence, ServerMessage refusal) {
    // Check whether an earlier attempt of this write is pending. It may be waiting for consensus
    // (in room) or being tried out by the leader (in longWrites). A write that moves is added to
    // one set before it is removed from the other, so checking room a second time catches a
    // concurrent move. An attempt that runs as steps moves only to room.
    boolean onItsWay =
        othersInSteps(request, session, sequence).findAny().isPresent()
            || room.holds(session, sequence)
            || longWrites.holds(session, sequence)
            || room.holds(session, sequence);
    long last = database.replica().sessions().lastSequence(session);
    boolean done = last == sequence;
    ServerMessage kept = done ? kept(session, sequence) : null;
    if (kept != null) {
      request.outcome().decide(kept);
    } else if (last < 0) {
      // The session is gone, and with it the record of its last write.
      request.outcome().decide(Failures.sessionUnknown(session));
    } else if (onItsWay) {
      lookAgain(request, refusal);
    } else if (done) {
      settle(request, session, sequence, refusal);
    } else {
      request.outcome().decide(refusal);
    }
  }

  /**
   * Answers a commit request that was aborted before it started: with the stored result if an
   * earlier attempt was applied, otherwise with {@code why}.
   */
  public void notCommitted(Request request, Commit commit, Failure why) {
    if (commit.sequence() > 0
        && database.replica().sessions().lastSequence(commit.session()) == commit.sequence()) {
      decide(request, commit.session(), commit.sequence(), why);
    } else {
      request.outcome().decide(why);
    }
  }

  /**
   * Postpones rejecting a retried write, and checks again shortly. An earlier attempt of the write
   * is still pending and may yet succeed.
   */
  private void lookAgain(Request request, ServerMessage refusal) {
    Runnable again =
        request.message() instanceof Execute execute
            ? () -> unlessApplied(request, execute, refusal)
            : () -> request.outcome().decide(refusal);
    try {
      database.timer().schedule(again, POLL_MILLIS, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException stopped) {
      request.outcome().decide(Failures.unavailable("this node is stopping"));
    }
  }

  /**
   * Answers a client that asks whether its write was applied. By default, first blocks until this
   * node has applied everything that earlier leaders committed. If the client asks for a final
   * decision, the method does not block. It instead proposes a log entry after which the write can
   * no longer be applied.
   */
  public void find(Request request, Outcome outcome) throws RefusedException {
    if (outcome.session().isNone()) {
      throw new RefusedException(Failures.protocol("an outcome without a session"));
    }
    requireSequence(outcome.sequence());
    database.requireLeader();
    if (answerAgain(request, outcome.session(), outcome.sequence())) {
      return;
    }
    if (!outcome.decide()) {
      freshness.awaitCommitted(request);
      answer(request, outcome);
    } else if (takeOver(request)) {
      settle(request, outcome.session(), outcome.sequence(), null);
    }
  }

  /** Rejects a sequence number below 1, the number of a session's first write. */
  public static void requireSequence(long sequence) throws RefusedException {
    if (sequence < 1) {
      throw new RefusedException(Failures.protocol("a write with sequence " + sequence));
    }
  }

  private void answer(Request request, Outcome outcome) {
    SessionState state = database.replica().sessions().find(outcome.session()).orElse(null);
    if (state == null) {
      request.answer(Failures.sessionUnknown(outcome.session()));
    } else if (state.lastSequence() < outcome.sequence()) {
      request.answer(Failures.notApplied(outcome.sequence()));
    } else if (state.lastSequence() > outcome.sequence()) {
      request.answer(
          Failures.protocol(
              "write " + outcome.sequence() + " is older than " + state.lastSequence()));
    } else {
      answer(request, outcome.session(), outcome.sequence());
    }
  }

  /**
   * Decides for good whether a write is applied, by proposing a dummy command with the write's
   * session and sequence number. Only the first command with that number is executed. If the write
   * comes first in the log, the dummy returns the write's stored result. If the dummy comes first,
   * it fails by design, and the write can never be applied.
   *
   * @param refusal the answer if the write was not applied, or null for a TRANSACTION_LOST failure
   */
  private void settle(Request request, SessionId session, long sequence, ServerMessage refusal) {
    TransactionCommand fence =
        new TransactionCommand(
            database.name(),
            session,
            sequence,
            database.clockMillis(),
            0,
            0,
            List.of(
                new TransactionCommand.Step(
                    List.of(
                        new StatementCommand(
                            new StatementCall("SELECT 1"),
                            StatementCommand.Kind.QUERY,
                            StatementCommand.Rows.RESULT,
                            0)),
                    Digest.ZERO)));
    proposals.proposeDecision(
        request,
        fence,
        new PendingWrite.Proposer() {
          @Override
          public ServerMessage ended(ServerMessage answer) {
            return refusal != null
                    && answer instanceof Failure failure
                    && failure.kind() == FailureKind.TRANSACTION_LOST
                ? refusal
                : answer;
          }
        });
  }
}
