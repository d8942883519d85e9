package dev.lockstep.server.write;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CloseSession;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.standard.SequenceUpdate;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Takes numbers of sequences for open transactions, by a write that is no part of them. So a number
 * is durable before anybody sees it. The write has a session of its own and is never asked for
 * again: if its answer is lost, the sequence has a gap. Safe for use by several threads.
 */
public final class SequenceDraws {
  private final ServedDatabase database;

  public SequenceDraws(ServedDatabase database) {
    this.database = database;
  }

  /** What came of a proposal: one of the two is null. */
  private record Outcome(CommandResult result, LogFailure failure) {}

  /**
   * Takes so many numbers, and waits until the log has that.
   *
   * @return null if it is no sequence, or has not so many left
   */
  public NumberRange draw(Request request, String sequence, long count) throws RefusedException {
    StatementCall call =
        new StatementCall(
            SequenceUpdate.ofRange(sequence), List.<Object[]>of(new Object[] {count}));
    CommandResult result = run(request, new StatementCommand(call, Kind.CHANGE, Rows.RESULT, 0));
    if (!(result instanceof CommandResult.Executed executed)) {
      return null;
    }
    RowReader row = new RowReader(executed.results().get(0).rows().batch(), 2);
    return row.next()
            && row.value(0) instanceof Long first
            && row.value(1) instanceof Long increment
        ? new NumberRange(sequence, first, increment, count)
        : null;
  }

  private CommandResult run(Request request, StatementCommand update) throws RefusedException {
    database.requireLeader();
    long term = database.log().status().term();
    SessionId session = SessionId.random();
    String name = database.name();
    long now = database.clockMillis();
    CompletableFuture<Outcome> drawn = new CompletableFuture<>();
    propose(term, new OpenSession(name, session, now), new CompletableFuture<>());
    propose(
        term,
        new ExecuteCommand(name, session, 1, now, database.nextSeed(), false, List.of(update)),
        drawn);
    propose(term, new CloseSession(name, session, now), new CompletableFuture<>());
    Outcome outcome = request.await(drawn);
    if (outcome.failure() == null) {
      return outcome.result();
    }
    // Nothing of the transaction is in doubt: the client asks again.
    throw new RefusedException(
        outcome.failure().kind().outcomeUnknown()
            ? Failures.notLeader(database.topology())
            : Failures.of(outcome.failure(), database.topology()));
  }

  private void propose(long term, Command command, CompletableFuture<Outcome> outcome) {
    CommandProposal proposal =
        CommandProposal.of(
            command,
            (result, index) -> outcome.complete(new Outcome(result, null)),
            failure -> outcome.complete(new Outcome(null, failure)));
    database.log().propose(term, proposal);
  }
}
