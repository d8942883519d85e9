package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Commit;
import dev.lockstep.protocol.ClientMessage.Describe;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ClientMessage.Resume;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.query.Statements;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.TransactionView;
import dev.lockstep.server.write.Outcomes;
import java.util.OptionalLong;

/**
 * Handles the requests of one connection with autocommit off. The connection has one transaction at
 * a time, either read-only or read-write. Request methods are called sequentially, and block unless
 * documented otherwise.
 */
public final class Transactions {
  private final ServedDatabase database;
  private final Outcomes outcomes;
  private final Statements statements;
  private final ReadOnlyTransactions readOnly;
  private final WritingTransactions writing;

  public Transactions(
      ServedDatabase database,
      Outcomes outcomes,
      Statements statements,
      ReadOnlyTransactions readOnly,
      WritingTransactions writing) {
    this.database = database;
    this.outcomes = outcomes;
    this.statements = statements;
    this.readOnly = readOnly;
    this.writing = writing;
  }

  /**
   * Runs one request of a transaction, and begins the transaction if necessary.
   *
   * @param foreignKeys whether a newly begun transaction enforces foreign keys
   */
  public ServerMessage step(Request request, Execute execute, boolean foreignKeys)
      throws RefusedException {
    long number = execute.transaction();
    if (execute.seen().count() > 0 && !execute.readOnly() && !writing.has(number)) {
      return Failures.protocol("rows to skip in a transaction that may write");
    }
    if (!begin(execute, foreignKeys)) {
      return Failures.notLeader(database.topology());
    }
    return readOnly.has(number)
        ? readOnly.step(request, execute)
        : writing.execute(request, execute);
  }

  /**
   * Begins a transaction if this is its first request. Does not block.
   *
   * @return false if the transaction may write and this node is not the leader
   */
  public boolean begin(Execute execute, boolean foreignKeys) {
    if (execute.begin() == null || isPast(execute.transaction())) {
      return true;
    }
    rollback();
    if (execute.readOnly()) {
      readOnly.begin(execute.transaction(), execute.begin());
    } else if (database.leads()) {
      writing.begin(execute, foreignKeys);
    }
    return isPast(execute.transaction());
  }

  /**
   * Resumes a transaction after a failover, by replaying the requests that it ran on another node.
   */
  public ServerMessage resume(Request request, Resume resume, boolean foreignKeys)
      throws RefusedException {
    if (isPast(resume.transaction())) {
      return Failures.protocol("transaction " + resume.transaction() + " came before");
    }
    rollback();
    return resume.readOnly()
        ? readOnly.resume(request, resume)
        : writing.resume(request, resume, foreignKeys);
  }

  private boolean isPast(long number) {
    return readOnly.isPast(number) || writing.isPast(number);
  }

  /**
   * Describes a statement's parameters and result columns. Uses the schema that the open
   * transaction sees, which may be an older snapshot or include uncommitted DDL.
   */
  public ServerMessage describe(Request request, Describe describe) throws RefusedException {
    if (readOnly.isPinned()) {
      return readOnly.describe(request, describe);
    }
    return writing.describe(request, describe, statements);
  }

  /** Whether the commit will not block, because its transaction has only read a single snapshot. */
  public boolean commitsAtOnce(Commit commit) {
    return readOnly.has(commit.transaction())
        || (writing.commitsAtOnce(commit.transaction()) && !isRepeated(commit));
  }

  private boolean isRepeated(Commit commit) {
    return database.replica().lastSequence(commit.session()) == commit.sequence();
  }

  public boolean isReadOnly(long number) {
    return readOnly.has(number);
  }

  /**
   * Commits the transaction. Returns the response, or null if the request has already been answered
   * or will be answered asynchronously.
   */
  public ServerMessage commit(Request request, Commit commit) throws RefusedException {
    if (readOnly.has(commit.transaction())) {
      return rollback(commit.transaction());
    }
    Outcomes.requireSequence(commit.sequence());
    if (isRepeated(commit)) {
      // The client is repeating a commit that was already applied before or during a failover. Roll
      // back the replayed copy of the transaction to free its locks.
      rollback(commit.transaction());
      if (outcomes.answerAgain(request, commit.session(), commit.sequence())) {
        return null;
      }
    }
    return writing.commit(request, commit);
  }

  // ---- from any thread, without blocking

  /** Rolls back the transaction with this number, if it is open. */
  public ServerMessage rollback(long number) {
    if (readOnly.has(number)) {
      readOnly.end();
    } else if (writing.has(number)) {
      writing.rollback();
      writing.closeResults();
    }
    return database.done();
  }

  /** Rolls back the connection's open transaction, if any. */
  public void rollback() {
    writing.rollback();
    readOnly.end();
  }

  /** Ends the open transaction's hold on the log, for which its own client would wait in vain. */
  public void releaseLog() {
    writing.releaseLog();
  }

  /** Resets the transaction's idle timer while the client fetches rows. */
  public void used() {
    readOnly.used();
    writing.used();
  }

  /** Describes the open read-only transaction for monitoring, or returns null if there is none. */
  public TransactionView readOnlyView(long nanoTime) {
    return readOnly.view(nanoTime);
  }

  /**
   * Returns the id of this connection's most recent read-write transaction, as shown in the {@code
   * transaction_id} column of the system tables.
   */
  public OptionalLong latestId() {
    return writing.latestId();
  }

  /** Ends a read-only transaction that was idle or took too long. */
  public void sweep(long nanoTime) {
    readOnly.sweep(nanoTime);
  }
}
