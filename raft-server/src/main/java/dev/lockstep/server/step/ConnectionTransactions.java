package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Describe;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.TransactionParameters;
import dev.lockstep.protocol.TransactionRequest.Commit;
import dev.lockstep.protocol.TransactionRequest.Resume;
import dev.lockstep.protocol.WireTransactionMode;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.execute.RowSpool;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.query.Permissions;
import dev.lockstep.server.query.PermittedWrites;
import dev.lockstep.server.query.SpooledResults;
import dev.lockstep.server.query.Statements;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.LeaderChangeWaits;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.server.transaction.state.TransactionView;
import dev.lockstep.server.write.Outcomes;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.ClockValue;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * Handles the requests of one connection with autocommit off. The connection has one transaction at
 * a time, either read-only or read-write. Request methods are called sequentially, and block unless
 * documented otherwise.
 */
public final class ConnectionTransactions {
  /**
   * How far a resumed transaction's timestamp may be ahead of this node's clock. The limit matters
   * because the commit advances the database's clock to that timestamp.
   */
  private static final long CLOCK_AHEAD_MILLIS_MAX = 3_600_000;

  private final ServedDatabase database;
  private final Outcomes outcomes;
  private final Statements statements;
  private final ReadOnlyTransactions readOnly;
  private final EarlyReads earlyReads;
  private final StepRequests steps;
  private final StepwiseCalls calls;
  private final CommitRequests commits;
  private final SpooledResults spooled;
  private final Permissions permissions;

  /** Whether the client resumes a transaction with row locks without waiting for its next step. */
  private final boolean resumesWhenIdle;

  /** The most recent read-write transaction, open or not; null before the first. */
  private volatile OpenTransaction latest;

  public ConnectionTransactions(
      ServedDatabase database,
      Outcomes outcomes,
      Statements statements,
      ReadOnlyTransactions readOnly,
      EarlyReads earlyReads,
      StepRequests steps,
      StepwiseCalls calls,
      CommitRequests commits,
      SpooledResults spooled,
      Permissions permissions,
      boolean resumesWhenIdle) {
    this.database = database;
    this.outcomes = outcomes;
    this.statements = statements;
    this.readOnly = readOnly;
    this.earlyReads = earlyReads;
    this.steps = steps;
    this.calls = calls;
    this.commits = commits;
    this.spooled = spooled;
    this.permissions = permissions;
    this.resumesWhenIdle = resumesWhenIdle;
  }

  /**
   * Runs one request of a transaction, and begins the transaction if necessary.
   *
   * @param foreignKeys whether a newly begun transaction enforces foreign keys
   */
  public ServerMessage step(Request request, Execute execute, boolean foreignKeys)
      throws RefusedException {
    long number = execute.transaction();
    if (execute.seen().count() > 0 && !execute.readOnly() && !isWriting(number)) {
      return Failures.protocol("rows to skip in a transaction that may write");
    }
    if (execute.begin() != null && isInFuture(execute.begin().clock())) {
      return Failures.protocol("the transaction began in the future");
    }
    ServerMessage early = readEarly(request, execute);
    if (early != null) {
      return early;
    }
    boolean beginsWriting = !isPast(number) && execute.begin() != null && !execute.readOnly();
    if (beginsWriting) {
      // The previous transaction must not delay a handover that this one waits for.
      rollback();
      LeaderChangeWaits.await(database, request, true);
    }
    if (!begin(execute, foreignKeys)) {
      return Failures.notLeader(database.topology());
    }
    if (readOnly.has(number)) {
      return readOnly.step(request, execute);
    }
    // A handover that has begun since the wait above may have missed this transaction.
    LeaderChangeWaits.await(database, request, beginsWriting);
    OpenTransaction transaction = latest;
    if (!isWriting(execute.transaction()) || transaction.over()) {
      return Failures.transactionLost(OpenTransaction.OVER);
    }
    if (execute.seen().count() > 0) {
      // The client continues a result that it began to read on another node.
      return transaction.results().claim(request, execute, database.replica().appliedIndex());
    }
    try {
      return transaction.results().step(execute, () -> runStep(request, execute, transaction));
    } finally {
      noteRowLocks(transaction);
    }
  }

  private void noteRowLocks(OpenTransaction transaction) {
    if (resumesWhenIdle && transaction.mayHaveRowLocks()) {
      transaction.active().becomeReturningHolder();
    }
  }

  /**
   * Answers a query of a transaction at READ COMMITTED that has neither written nor locked. Returns
   * null for any other request.
   */
  private ServerMessage readEarly(Request request, Execute execute) throws RefusedException {
    TransactionParameters begin = execute.begin();
    boolean asksForIt = begin != null && begin.isolation() == Isolation.READ_COMMITTED;
    if (asksForIt && execute.seen().count() > 0) {
      // The rest of an early read's result. Its transaction may have written or ended since.
      ServerMessage rest =
          earlyReads.read(
              request, execute, clockOf(begin), database.nextSeed(), !begin.certifiesQueries());
      return rest != null
          ? rest
          : Failures.statement(
              SqlState.SERIALIZATION_FAILURE, "the query of the result locks rows now");
    }
    if (isWriting(execute.transaction())) {
      // The transaction has begun here with a savepoint, a number of a sequence, or a refusal.
      ActiveTransaction active = latest.active();
      if (!active.beginEarlyRead()) {
        return null;
      }
      try {
        TransactionStart start = active.start();
        return earlyReads.read(request, execute, start.clock(), start.seed(), false);
      } finally {
        active.endEarlyRead();
      }
    }
    if (readOnly.has(execute.transaction())) {
      return readOnly.readEarly(request, execute, earlyReads);
    }
    // The commit puts the clock of an early read into the log, so it must be a leader's.
    if (!asksForIt || !(execute.readOnly() || database.leads())) {
      return null;
    }
    if (!isPast(execute.transaction())) {
      rollback();
    }
    boolean ignoresLocks = execute.readOnly() && !begin.certifiesQueries();
    return earlyReads.read(request, execute, clockOf(begin), database.nextSeed(), ignoresLocks);
  }

  private long clockOf(TransactionParameters begin) {
    return begin.clock() == 0 || isInFuture(begin.clock())
        ? database.statementClock()
        : begin.clock();
  }

  private boolean isInFuture(long clock) {
    return clock != 0 && ClockValue.millis(clock) - database.clockMillis() > CLOCK_AHEAD_MILLIS_MAX;
  }

  /** Runs a step, and withholds its answer if the leadership or a right has ended meanwhile. */
  private ServerMessage runStep(Request request, Execute execute, OpenTransaction transaction)
      throws RefusedException {
    ServerMessage answer;
    try {
      answer = steps.run(request, execute, transaction);
    } catch (RefusedException e) {
      if (!StepwiseCalls.areAskedFor(e, execute)) {
        throw e;
      }
      answer = calls.step(request, execute, transaction);
    }
    if (!database.leads()) {
      // The step may have got a row whose holder is on its way to the next leader.
      transaction.rollback();
      return Failures.notLeader(database.topology());
    } else if (!transaction.writes().areStillPermitted()) {
      transaction.rollback();
      return Failures.transactionLost(OpenTransaction.REVOKED);
    }
    return answer;
  }

  /**
   * Runs an autocommit request as a transaction of its own, because it calls a routine that needs
   * steps, or must pass locked rows. Another component answers the request.
   */
  public void runAsSteps(
      Request request, Execute execute, TransactionParameters options, boolean foreignKeys)
      throws RefusedException {
    runAsTransaction(request, execute, calls::run, options, foreignKeys);
  }

  /** Like {@link #runAsSteps}, but as a single step, which a large batch needs to be quick. */
  public void runAsOneStep(
      Request request, Execute execute, TransactionParameters options, boolean foreignKeys)
      throws RefusedException {
    runAsTransaction(request, execute, calls::runWhole, options, foreignKeys);
  }

  private void runAsTransaction(
      Request request,
      Execute execute,
      AutocommitSteps.Runner runner,
      TransactionParameters options,
      boolean foreignKeys)
      throws RefusedException {
    releaseLog();
    LeaderChangeWaits.await(database, request, true);
    new AutocommitSteps(database, outcomes, runner, commits)
        .run(
            request,
            execute,
            () ->
                open(
                    AutocommitSteps.NUMBER,
                    execute.session(),
                    options,
                    database.statementClock(),
                    database.nextSeed(),
                    foreignKeys));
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
      beginWriting(
          execute.transaction(),
          execute.session(),
          execute.begin(),
          clockOf(execute.begin()),
          database.nextSeed(),
          foreignKeys);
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
    if (resume.readOnly()) {
      return readOnly.resume(request, resume);
    }
    if (isInFuture(resume.clock())) {
      return Failures.protocol("the transaction began in the future");
    }
    database.requireLeader();
    database.transactions().supersede(resume.clock(), resume.seed());
    beginWriting(
        resume.transaction(),
        resume.session(),
        resume.options(),
        resume.clock(),
        resume.seed(),
        foreignKeys);
    OpenTransaction transaction = latest;
    ServerMessage answer;
    try {
      answer =
          transaction.results().replay(resume, () -> calls.replay(request, resume, transaction));
    } finally {
      noteRowLocks(transaction);
    }
    // A client that has come just before this node began to serve will come again.
    if (!(answer instanceof Failure failure && failure.kind() == FailureKind.NOT_LEADER)) {
      database.transactions().returningHolders().returned(resume.seed());
    }
    return answer;
  }

  private void beginWriting(
      long number,
      SessionId session,
      TransactionParameters options,
      long clock,
      long seed,
      boolean foreignKeys) {
    OpenTransaction next = open(number, session, options, clock, seed, foreignKeys);
    if (latest != null) {
      next.active().follow(latest.active());
    }
    latest = next;
  }

  private OpenTransaction open(
      long number,
      SessionId session,
      TransactionParameters options,
      long clock,
      long seed,
      boolean foreignKeys) {
    TransactionStart start =
        new TransactionStart(
            session,
            clock,
            seed,
            switch (options.mode()) {
              case QUEUED -> TransactionMode.QUEUED;
              case OPTIMISTIC -> TransactionMode.OPTIMISTIC;
            },
            foreignKeys,
            limits(options),
            options.isolation(),
            // An optimistic transaction takes no locks that it could rely on.
            options.certifiesQueries()
                || options.isolation() != Isolation.READ_COMMITTED
                || options.mode() == WireTransactionMode.OPTIMISTIC);
    ActiveTransaction active = database.transactions().begin(start);

    LargeResults results = new LargeResults(spooled, this::newSpool);
    if (options.resultBytesMax() == TransactionParameters.ANY_SIZE) {
      active.statements().allowAnySize(results::sink);
    }
    return new OpenTransaction(number, start, active, results, new PermittedWrites(permissions));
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
        options.totalMillisMax() == 0 ? TransactionLimits.NO_TIME_LIMIT : options.totalMillisMax(),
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
   * Whether {@code number} identifies the connection's most recent read-write transaction, open or
   * not.
   */
  private boolean isWriting(long number) {
    return latest != null && latest.number() == number;
  }

  private boolean isPast(long number) {
    return readOnly.isPast(number) || (latest != null && latest.number() >= number);
  }

  /**
   * Describes a statement's parameters and result columns. Uses the schema that the open
   * transaction sees, which may be an older snapshot or include uncommitted DDL.
   */
  public ServerMessage describe(Request request, Describe describe) throws RefusedException {
    if (readOnly.isPinned()) {
      return readOnly.describe(request, describe);
    }
    OpenTransaction transaction = latest;
    if (transaction == null || transaction.over()) {
      return statements.describe(request, describe);
    }
    if (transaction.active().definesSchema()) {
      return steps.describe(request, describe, transaction);
    }
    transaction.active().beginAnalysis();
    try {
      return statements.describe(request, describe);
    } finally {
      transaction.active().endAnalysis();
    }
  }

  /** Whether the commit will not block, because its transaction has only read a single snapshot. */
  public boolean commitsAtOnce(Commit commit) {
    return readOnly.has(commit.transaction())
        || (isWriting(commit.transaction())
            && !latest.writes().needCheck()
            && latest.deferring == null
            && latest.active().commitsAtOnce()
            && !isRepeated(commit));
  }

  private boolean isRepeated(Commit commit) {
    return database.replica().sessions().lastSequence(commit.session()) == commit.sequence();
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
    if (!isWriting(commit.transaction())) {
      return Failures.transactionLost(OpenTransaction.OVER);
    }
    ServerMessage failure = calls.fireDeferred(request, latest);
    return failure != null ? failure : commits.commit(request, commit, latest);
  }

  // ---- from any thread, without blocking

  /** Answers a ping that asks whether this read-write transaction is open, and has its locks. */
  public ServerMessage ping(long number) {
    OpenTransaction transaction = latest;
    if (!database.leads()) {
      return Failures.notLeader(database.topology());
    } else if (transaction == null || transaction.number() != number) {
      return Failures.transactionLost(OpenTransaction.OVER);
    }
    try {
      transaction.active().checkOpen();
      return database.done();
    } catch (TransactionLostException e) {
      return Failures.of(e, database.topology());
    }
  }

  /** Rolls back the transaction with this number, if it is open. */
  public ServerMessage rollback(long number) {
    if (readOnly.has(number)) {
      readOnly.end();
    } else if (isWriting(number)) {
      latest.rollback();
      latest.results().closeAll();
    }
    return database.done();
  }

  /** Rolls back the connection's open transaction, if any. */
  public void rollback() {
    if (latest != null) {
      latest.rollback();
    }
    readOnly.end();
  }

  /** Ends the open transaction's hold on the log, for which its own client would wait in vain. */
  public void releaseLog() {
    OpenTransaction transaction = latest;
    if (transaction != null) {
      transaction.active().releaseLog();
    }
  }

  /** Resets the transaction's idle timer while the client fetches rows. */
  public void used() {
    readOnly.used();
    OpenTransaction transaction = latest;
    if (transaction == null) {
      return;
    }
    // The transaction does not know the results of its early reads.
    ActiveTransaction active = transaction.active();
    if (!transaction.results().isEmpty()
        || active.start().isolation() == Isolation.READ_COMMITTED) {
      active.used();
    }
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
    OpenTransaction transaction = latest;
    return transaction == null ? OptionalLong.empty() : OptionalLong.of(transaction.active().id());
  }

  /** Ends a read-only transaction that was idle or took too long. */
  public void sweep(long nanoTime) {
    readOnly.sweep(nanoTime);
  }
}
