package dev.lockstep.server.write;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.CloseSession;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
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

  /** Runs the UPDATE of a sequence, and waits for its result. */
  public CommandResult draw(Request request, StatementCommand update) throws RefusedException {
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
    byte[] entry = command.encode();
    database
        .log()
        .propose(
            term,
            new CommandProposal() {
              @Override
              public byte[] command() {
                return entry;
              }

              @Override
              public void applied(long index, CommandResult result) {
                outcome.complete(new Outcome(result, null));
              }

              @Override
              public void failed(LogFailure failure) {
                outcome.complete(new Outcome(null, failure));
              }
            });
  }
}
