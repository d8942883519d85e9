package dev.lockstep.server.transaction;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.execute.OperationBudget;
import dev.lockstep.server.execute.StepResult;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.sql.StatementCost.Loops;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Runs an autocommit write on the leader, to find out what it takes before the log has it: there
 * nobody could end it any more. Undoes it, unless it may stay in place for the log. It has the turn
 * of a transaction meanwhile, so that those of others wait without a thread. For one thread, but
 * {@link #cancel}.
 */
public final class WriteTrial implements AutoCloseable {

  /** SQLSTATE of a transaction that its own statement has rolled back: not cancelled, but over. */
  private static final String ROLLED_BACK_BY_STATEMENT = "40002";

  /** Time is limited by whoever runs the trial, and size by what the log takes. */
  private static final TransactionLimits LIMITS =
      new TransactionLimits(
          Long.MAX_VALUE,
          Long.MAX_VALUE,
          TransactionLimits.DEFAULT.turnMillisMax(),
          TransactionLimits.DEFAULT.stepsMax(),
          Command.BYTES_MAX,
          TransactionLimits.RESULT_BYTES_MAX);

  private final ExecuteCommand command;
  private final TransactionRegistry registry;
  private final ProvisionalTransaction transaction;

  /** What the write has come to, if it stays in place; else null. */
  private CommandResult made;

  /** The SQL error of the write; null if it had none. */
  private CommandResult.Failed failure;

  private boolean proposed;

  /**
   * @param mayHang see {@link ProvisionalTransaction#noteMayHang}
   */
  public WriteTrial(
      TransactionRegistry transactions, ExecuteCommand command, boolean mayHang, ValueLimit limit) {
    this.command = command;
    this.registry = transactions;
    this.transaction =
        transactions.beginTrial(
            new TransactionStart(
                command.session(),
                command.clockMillis(),
                command.seed(),
                TransactionMode.QUEUED,
                command.foreignKeys(),
                LIMITS,
                List.of()));
    transaction.expect(Loops.NONE, limit);
    if (mayHang) {
      transaction.noteMayHang();
    }
  }

  /**
   * Waits until no other transaction is in the way.
   *
   * @throws TransactionLostException if that took too long, or this node does not lead any more
   */
  public void awaitTurn() throws TransactionLostException {
    CompletableFuture<TransactionLostException> turn = new CompletableFuture<>();
    transaction.whenTurn(turn::complete);
    TransactionLostException lost = turn.join();
    if (lost != null) {
      throw lost;
    }
  }

  /**
   * Runs the write, and undoes it unless {@link #isInPlace}. The command keeps its clock: with
   * another one it would find other dates and random numbers in the log, and might never end.
   *
   * @param format the one that the cluster has agreed on
   * @return the command to propose, allowed to take what it was seen to need; null if it was
   *     cancelled, found no memory, or has a {@link #failure}
   * @throws TransactionLostException if this node does not lead any more, or has failed
   */
  public ExecuteCommand run(int format) throws TransactionLostException {
    long operationsMax = OperationBudget.untried(command);
    try {
      StepResult result = transaction.step(command.statements());
      if (result.seen() == null && isCancelled(result)) {
        return null;
      }
      if (result.result() instanceof CommandResult.Failed failed) {
        failure = failed;
        registry.counters().failedInTrial();
        return null;
      }
      if (makesIndex(command) && !transaction.hasLimitedValues()) {
        made = result.result();
      }
    } catch (TransactionLostException e) {
      if (!e.sqlState().equals(ROLLED_BACK_BY_STATEMENT)) {
        throw e;
      }
    } finally {
      operationsMax = Math.max(operationsMax, OperationBudget.afterTrial(transaction.operations()));
      if (made == null) {
        close();
      }
    }
    return command
        .tried(command.clockMillis(), format >= OperationBudget.FORMAT ? operationsMax : 0)
        .withTriggerDigest(registry.access().schema().triggerDigest());
  }

  /** Why the write has failed in {@link #run}; null if it has not. It would fail in the log too. */
  public CommandResult.Failed failure() {
    return failure;
  }

  /**
   * Whether a write creates an index: that takes long on a large table, and comes to the same
   * whatever the clock and the session are.
   */
  public static boolean makesIndex(ExecuteCommand command) {
    String sql = command.statements().get(0).call().sql();
    return command.statements().size() == 1
        && (begins(sql, "CREATE INDEX ") || begins(sql, "CREATE UNIQUE INDEX "));
  }

  private static boolean begins(String sql, String words) {
    return sql.regionMatches(true, 0, words, 0, words.length());
  }

  /**
   * Whether what was run stays as it is until the log has the write, which is then recorded only.
   * Reads that must see the newest state would wait while it ran again.
   */
  public boolean isInPlace() {
    return made != null;
  }

  /**
   * Gives a write that {@link #isInPlace} to the log. Whoever does calls {@link #ended} when the
   * proposal has ended, whatever came of it.
   *
   * @param tried what {@link #run} has returned
   * @throws TransactionLostException if the proposer was not called
   */
  public void propose(ExecuteCommand tried, ProvisionalTransaction.Proposer proposer)
      throws TransactionLostException {
    transaction.propose(
        tried,
        made,
        entry -> {
          proposed = proposer.propose(entry);
          return proposed;
        });
  }

  /** The log has the write, or will not. For any thread; idempotent. */
  public void ended() {
    transaction.committed();
  }

  private static boolean isCancelled(StepResult result) {
    return result.result() == ProvisionalTransaction.NO_ROOM
        || result.result() instanceof CommandResult.Failed failed
            && failed.sqlState().equals("57014");
  }

  /** Whether transactions wait for the turn that it has. For any thread. */
  public boolean isWaitedFor() {
    return transaction.isWaitedFor();
  }

  /** Ends the write if it runs; may be called again and again, by any thread. */
  public void cancel() {
    transaction.cancel();
  }

  /** Undoes what the log has not been given. Idempotent; never blocks. */
  @Override
  public void close() {
    if (!proposed) {
      transaction.rollback();
    }
  }
}
