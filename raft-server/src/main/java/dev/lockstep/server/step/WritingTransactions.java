package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Commit;
import dev.lockstep.protocol.ClientMessage.Describe;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ClientMessage.Resume;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.TransactionParameters;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.execute.RowSpool;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.log.CommitDelay;
import dev.lockstep.server.proposal.PendingWrite;
import dev.lockstep.server.proposal.Proposals;
import dev.lockstep.server.query.Freshness;
import dev.lockstep.server.query.Permissions;
import dev.lockstep.server.query.PermittedWrites;
import dev.lockstep.server.query.SpooledResults;
import dev.lockstep.server.query.Statements;
import dev.lockstep.server.request.DatabaseClock;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.LockWaitException;
import dev.lockstep.server.transaction.TransactionLostException;
import dev.lockstep.server.transaction.TransactionMode;
import dev.lockstep.server.transaction.TransactionStart;
import dev.lockstep.sql.error.SqlState;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.OptionalLong;

/**
 * Runs the read-write transactions of one connection, one at a time. Request methods block and are
 * called sequentially; {@link #rollback} is thread-safe.
 */
public final class WritingTransactions {
  static final String OVER = "the transaction is over: it was rolled back";
  private static final String REVOKED =
      "could not serialize access: the rights for a write of the transaction have changed";

  /**
   * How far a resumed transaction's timestamp may be ahead of this node's clock. The limit matters
   * because the commit advances the database's clock to that timestamp.
   */
  private static final long CLOCK_AHEAD_MILLIS_MAX = 3_600_000;

  private final ServedDatabase database;
  private final Freshness freshness;
  private final Proposals proposals;
  private final Steps steps;
  private final SpooledResults spooled;
  private final Permissions permissions;

  /** The most recent transaction, open or not; null before the first. */
  private volatile OpenTransaction latest;

  public WritingTransactions(
      ServedDatabase database,
      Freshness freshness,
      Proposals proposals,
      Steps steps,
      SpooledResults spooled,
      Permissions permissions) {
    this.database = database;
    this.freshness = freshness;
    this.proposals = proposals;
    this.steps = steps;
    this.spooled = spooled;
    this.permissions = permissions;
  }

  /** Begins a transaction with the options in its first request. */
  void begin(Execute execute, boolean foreignKeys) {
    begin(
        execute.transaction(),
        execute.session(),
        execute.begin(),
        database.clockMillis(),
        database.nextSeed(),
        foreignKeys);
  }

  /**
   * Runs one request of the transaction, or continues a result set that the client started reading
   * on another node.
   */
  ServerMessage execute(Request request, Execute execute) throws RefusedException {
    OpenTransaction transaction = latest;
    if (!has(execute.transaction()) || transaction.over()) {
      return Failures.transactionLost(OVER);
    }
    if (execute.seen().count() > 0) {
      return transaction.results().claim(request, execute, database.replica().appliedIndex());
    }
    return transaction.results().step(execute, () -> step(request, execute, transaction));
  }

  /** Runs a step, and withholds its answer if it may stem from a write that is now forbidden. */
  private ServerMessage step(Request request, Execute execute, OpenTransaction transaction)
      throws RefusedException {
    ServerMessage answer = steps.run(request, execute, transaction);
    if (transaction.writes().areStillPermitted()) {
      return answer;
    }
    transaction.rollback();
    return Failures.transactionLost(REVOKED);
  }

  boolean commitsAtOnce(long number) {
    return has(number) && !latest.writes().needCheck() && latest.provisional().commitsAtOnce();
  }

  /**
   * Answers a client's request to describe a statement, using the schema as the open transaction
   * sees it.
   */
  ServerMessage describe(Request request, Describe describe, Statements autocommit)
      throws RefusedException {
    OpenTransaction transaction = latest;
    if (transaction == null || transaction.over()) {
      return autocommit.describe(request, describe);
    }
    if (transaction.provisional().definesSchema()) {
      return steps.describe(request, describe, transaction);
    }
    transaction.provisional().beginAnalysis();
    try {
      return autocommit.describe(request, describe);
    } finally {
      transaction.provisional().endAnalysis();
    }
  }

  /**
   * Resumes a transaction after a failover, by replaying the requests that it ran on another node.
   */
  public ServerMessage resume(Request request, Resume resume, boolean foreignKeys)
      throws RefusedException {
    if (resume.clockMillis() - database.clockMillis() > CLOCK_AHEAD_MILLIS_MAX) {
      return Failures.protocol("the transaction began in the future");
    }
    database.requireLeader();
    database.transactions().supersede(resume.clockMillis(), resume.seed());
    begin(
        resume.transaction(),
        resume.session(),
        resume.options(),
        resume.clockMillis(),
        resume.seed(),
        foreignKeys);
    OpenTransaction transaction = latest;
    return transaction.results().replay(resume, () -> steps.replay(request, resume, transaction));
  }

  private void begin(
      long number,
      SessionId session,
      TransactionParameters options,
      long clockMillis,
      long seed,
      boolean foreignKeys) {
    TransactionStart start =
        new TransactionStart(
            session,
            clockMillis,
            seed,
            switch (options.mode()) {
              case QUEUED -> TransactionMode.QUEUED;
              case OPTIMISTIC -> TransactionMode.OPTIMISTIC;
            },
            foreignKeys,
            limits(options).inFormat(database.replica().format()));
    ActiveTransaction provisional = database.transactions().begin(start);
    if (latest != null) {
      provisional.follow(latest.provisional());
    }
    LargeResults results = new LargeResults(spooled, this::newSpool);
    if (options.resultBytesMax() == TransactionParameters.ANY_SIZE
        && database.replica().format() >= StatementCommand.ANY_SIZE_FORMAT) {
      provisional.statements().allowAnySize(results::sink);
    }
    latest =
        new OpenTransaction(number, start, provisional, results, new PermittedWrites(permissions));
  }

  /**
   * Creates a temporary file for a large result. The file is in the state directory, so that the
   * next startup removes it after a crash.
   */
  private RowSpool newSpool() {
    Path generation = database.replica().currentFile().getParent();
    return new RowSpool(generation.getParent(), new FileOperations());
  }

  /** Returns the limits that the client requests. The registry caps them at the node's limits. */
  private static TransactionLimits limits(TransactionParameters options) {
    return new TransactionLimits(
        orUnlimited(options.totalMillisMax()),
        orUnlimited(options.idleMillisMax()),
        orUnlimited(options.turnMillisMax()),
        Math.min(orUnlimited(options.stepsMax()), TransactionLimits.DEFAULT.stepsMax()),
        orUnlimited(options.scriptBytesMax()),
        orUnlimited(options.resultBytesMax()));
  }

  private static int orUnlimited(int limit) {
    return limit == 0 ? Integer.MAX_VALUE : limit;
  }

  /**
   * Commits the transaction. If the request is aborted before the commit is proposed, the
   * transaction is rolled back.
   *
   * @return the response, or null if it will be sent when the log entry completes
   */
  public ServerMessage commit(Request request, Commit commit) {
    OpenTransaction transaction = latest;
    if (!has(commit.transaction()) || !transaction.beginCommit()) {
      return Failures.transactionLost(OVER);
    }
    ServerMessage answer;
    try {
      transaction.beginRequest(request);
      ActiveTransaction provisional = transaction.provisional();
      if (!provisional.hasWritten() && !provisional.hasReadOneState()) {
        // The transaction's reads are validated against this node's database, which must first
        // catch up with all commits.
        freshness.awaitCommitted(request);
      }
      answer =
          transaction.withLocks(
              request, transaction::abort, () -> propose(request, commit, transaction));
    } catch (RefusedException e) {
      Failure ended = request.leave();
      if (ended != null) {
        transaction.abort();
      }
      return ended == null ? e.failure() : ended;
    } catch (TransactionLostException e) {
      transaction.ended();
      answer = Failures.of(e, database.topology());
    } catch (SQLException e) {
      throw new IllegalStateException("a commit analyses no text", e);
    } finally {
      transaction.endRequest();
      transaction.endCommit();
    }
    Failure ended = request.outcome().stop();
    return ended == null ? answer : ended;
  }

  /**
   * Proposes the commit, or completes it at once if the transaction has only read.
   *
   * @return the response, or null if it will be sent when the log entry completes
   */
  private ServerMessage propose(Request request, Commit commit, OpenTransaction transaction)
      throws TransactionLostException, LockWaitException {
    ActiveTransaction provisional = transaction.provisional();
    if (transaction.clockMillis() - database.clockMillis() > DatabaseClock.WAIT_MILLIS_MAX) {
      // Abort: the transaction's timestamp is far ahead of the database's clock, and committing
      // would move that clock into the future.
      transaction.abort();
      return Failures.transactionLost("the transaction began while a clock was wrong");
    }
    if (!transaction.writes().areStillPermitted()) {
      transaction.abort();
      return Failures.transactionLost(REVOKED);
    }
    if (commit.session().isNone() && provisional.hasWritten()) {
      return Failures.sessionRequired();
    }

    PendingWrite.Proposer proposer =
        new PendingWrite.Proposer() {
          @Override
          public CommitDelay delay() {
            return transaction.commitDelay(database.transactions());
          }

          @Override
          public ServerMessage ended(ServerMessage answer) {
            if (answer instanceof Failure failure
                && failure.sqlState().equals(SqlState.SERIALIZATION_FAILURE.code())) {
              provisional.refused();
            }
            provisional.committed();
            return answer;
          }

          /**
           * Handles a commit that was not executed because the triggers had just changed. Answers
           * "not leader", which makes the driver replay the transaction and commit again.
           */
          @Override
          public void returned(Request returned, CommandResult why) {
            notDone(returned, Failures.notLeader(database.topology()));
          }
        };
    boolean proposed =
        provisional.commit(
            commit.session(),
            commit.sequence(),
            entry -> {
              transaction.ended();
              return request.outcome().claim() && proposals.propose(request, entry, proposer);
            });
    transaction.ended();
    return proposed ? null : database.done();
  }

  /**
   * Whether {@code number} identifies the connection's most recent read-write transaction, open or
   * not.
   */
  boolean has(long number) {
    return latest != null && latest.number() == number;
  }

  /**
   * Whether a transaction number is no longer new: this connection has already begun a read-write
   * transaction with the same or a higher number.
   */
  boolean isPast(long number) {
    return latest != null && latest.number() >= number;
  }

  /** Returns the {@code transaction_id} of the most recent transaction, if any. */
  OptionalLong latestId() {
    OpenTransaction transaction = latest;
    return transaction == null
        ? OptionalLong.empty()
        : OptionalLong.of(transaction.provisional().id());
  }

  void used() {
    OpenTransaction transaction = latest;
    if (transaction != null && !transaction.results().isEmpty()) {
      transaction.provisional().used();
    }
  }

  /**
   * Closes the cursors of the transaction's large results, since committing does not close them.
   * Never blocks.
   */
  void closeResults() {
    latest.results().closeAll();
  }

  void releaseLog() {
    OpenTransaction transaction = latest;
    if (transaction != null) {
      transaction.provisional().releaseLog();
    }
  }

  /** Rolls back the open transaction, if any. Never blocks. */
  public void rollback() {
    if (latest != null) {
      latest.rollback();
    }
  }
}
