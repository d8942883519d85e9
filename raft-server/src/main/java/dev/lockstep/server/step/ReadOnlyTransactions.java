package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Describe;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Fingerprint;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.ScriptStep;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.TransactionParameters;
import dev.lockstep.protocol.TransactionRequest.Resume;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.execute.StepDigest;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.query.Freshness;
import dev.lockstep.server.query.ModeAnswers;
import dev.lockstep.server.query.OpenResults;
import dev.lockstep.server.query.PinnedState;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.query.QueryRunner;
import dev.lockstep.server.query.ReaderPool;
import dev.lockstep.server.query.Reads;
import dev.lockstep.server.query.Statements;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.request.Workers;
import dev.lockstep.server.transaction.state.TransactionView;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs the read-only transactions of one connection, one at a time. They work on any node, and need
 * no locks or log entries. The methods that handle requests block and are called sequentially; the
 * other methods are thread-safe.
 */
public final class ReadOnlyTransactions {
  private static final int BUFFER_BYTES = 1 << 10;

  private final ServedDatabase database;
  private final Workers workers;
  private final Freshness freshness;
  private final ReaderPool readers;
  private final Statements statements;
  private final QueryRunner runner;
  private final Reads reads;

  /** The most recent transaction, open or not; null before the first. */
  private volatile SnapshotTransaction latest;

  public ReadOnlyTransactions(
      ServedDatabase database,
      Workers workers,
      Freshness freshness,
      ReaderPool readers,
      Statements statements,
      QueryRunner runner,
      Reads reads) {
    this.database = database;
    this.workers = workers;
    this.freshness = freshness;
    this.readers = readers;
    this.statements = statements;
    this.runner = runner;
    this.reads = reads;
  }

  /** Whether the most recent transaction has this number. */
  boolean has(long number) {
    return latest != null && latest.number() == number;
  }

  /** Whether a transaction with this or a higher number has begun. */
  boolean isPast(long number) {
    return latest != null && latest.number() >= number;
  }

  public void begin(long number, TransactionParameters options) {
    long clock = options.clock() != 0 ? options.clock() : database.statementClock();
    begin(number, options, clock, database.nextSeed());
  }

  private void begin(long number, TransactionParameters options, long clock, long seed) {
    end();
    TransactionLimits most = database.transactions().limits();
    latest =
        new SnapshotTransaction(
            number,
            options,
            clock,
            seed,
            limit(options.idleMillisMax(), most.idleMillisMax()),
            limit(options.totalMillisMax(), most.totalMillisMax()));
  }

  private static long limit(int wanted, long most) {
    return wanted == 0 ? most : Math.min(wanted, most);
  }

  /**
   * Answers a query at READ COMMITTED from the latest commit, although a savepoint has begun the
   * transaction here. Returns null if the request must be a {@link #step}.
   */
  ServerMessage readEarly(Request request, Execute execute, EarlyReads early)
      throws RefusedException {
    SnapshotTransaction snapshot = latest;
    if (snapshot.options.isolation() != Isolation.READ_COMMITTED
        || snapshot.over()
        || snapshot.hasLocked) {
      return null;
    }
    try {
      return early.read(
          request,
          execute,
          snapshot.clock(),
          snapshot.seed(),
          !snapshot.options.certifiesQueries());
    } finally {
      snapshot.used();
    }
  }

  /**
   * Moves a transaction at READ COMMITTED to the latest commit. It is serializable from its first
   * lock on, so its queries since then must have the same results there.
   *
   * @return the failure if one differs, otherwise null
   */
  private ServerMessage moveToLatest(Request request, Execute next, SnapshotTransaction snapshot)
      throws RefusedException {
    freshness.await(request, next);
    if (!snapshot.unpinBefore(database.replica().appliedIndex())) {
      return null;
    }
    int statementsRun = snapshot.statementsRun();
    ServerMessage answer = null;
    try {
      answer = inSnapshot(request, snapshot, next, reading -> repeat(request, reading));
      return answer instanceof Failure ? answer : null;
    } finally {
      snapshot.setStatementsRun(statementsRun);
      if (answer == null || answer instanceof Failure) {
        snapshot.end();
      }
    }
  }

  private ServerMessage repeat(Request request, Reading reading)
      throws SQLException, RefusedException {
    for (SnapshotTransaction.Answered each : List.copyOf(reading.snapshot.answered)) {
      Reading again = reading.withOtherResults();
      try (OpenResults results = again.results) {
        reading.snapshot.setStatementsRun(each.firstStatement());
        if (!(run(each.request(), null, again) instanceof ServerMessage.Stepped stepped
            && stepped.receipt().seen().equals(each.seen()))) {
          return ConflictReports.ofResumption(
              request, each.request().calls().get(0).sql(), List.of());
        }
      }
    }
    return database.done();
  }

  /** Runs one client request in the current read-only transaction. */
  public ServerMessage step(Request request, Execute execute) throws RefusedException {
    SnapshotTransaction snapshot = latest;
    ServerMessage conflict =
        !snapshot.hasLocked || execute.seen().count() > 0
            ? null
            : moveToLatest(request, execute, snapshot);
    if (conflict != null) {
      return conflict;
    }
    // If the transaction already has a snapshot, defer planning, so that the statement is planned
    // against the snapshot's schema.
    Plan plan = isPinned() ? null : statements.plan(request, execute, Plan.Purpose.TRANSACTION);
    return inSnapshot(
        request,
        snapshot,
        execute,
        reading -> {
          ServerMessage answer = step(execute, plan, reading);
          ModeAnswers.attach(request, reading.results.plan());
          return answer;
        });
  }

  /**
   * Whether the current transaction has pinned a snapshot, whose schema its statements must use.
   */
  boolean isPinned() {
    return latest != null && !latest.over() && latest.pinned();
  }

  /** Describes a statement using the schema of the transaction's snapshot. */
  public ServerMessage describe(Request request, Describe describe) throws RefusedException {
    return inSnapshot(
        request,
        latest,
        null,
        reading -> {
          SqliteReader reader = reading.lease.reader();
          int schemaVersion = PinnedState.of(database, reader, reading.indexMin).schemaVersion();
          return statements.describedUnder(schemaVersion, reader, describe);
        });
  }

  /**
   * Resumes a transaction after a failover, by replaying the requests that it ran on another node.
   */
  public ServerMessage resume(Request request, Resume resume) throws RefusedException {
    begin(resume.transaction(), resume.options(), resume.clock(), resume.seed());
    return inSnapshot(
        request,
        latest,
        StepRequests.executeOf(resume, resume.steps().get(0)),
        reading -> replay(request, resume, reading));
  }

  /**
   * The work of one client request, which runs on the transaction's snapshot and produces the
   * response.
   */
  private interface Work {
    ServerMessage run(Reading reading) throws SQLException, RefusedException;
  }

  /**
   * What one request needs to read from the transaction's snapshot.
   *
   * @param indexMin the log index that the snapshot must at least include
   */
  private record Reading(
      SnapshotTransaction snapshot, ReaderPool.Lease lease, OpenResults results, long indexMin) {
    Reading withOtherResults() {
      return new Reading(snapshot, lease, results.others(), indexMin);
    }
  }

  /**
   * Runs {@code work} on the transaction's snapshot. If there is no snapshot yet, first borrows a
   * read-only connection from the pool.
   *
   * @param first the request whose consistency settings determine how fresh a new snapshot must be
   */
  private ServerMessage inSnapshot(
      Request request, SnapshotTransaction snapshot, Execute first, Work work)
      throws RefusedException {
    ReaderPool.Lease pinned = snapshot.enter();
    if (pinned == null && snapshot.over()) {
      return over(snapshot);
    }
    long indexMin = pinned == null ? freshness.await(request, first) : 0;
    ReaderPool.Lease lease = pinned == null ? readers.take(request) : pinned;
    if (pinned == null && !snapshot.enter(lease)) {
      lease.release();
      return over(snapshot);
    }
    try {
      return reads.run(
          request, lease, results -> run(work, new Reading(snapshot, lease, results, indexMin)));
    } finally {
      snapshot.leave();
    }
  }

  private static ServerMessage run(Work work, Reading reading)
      throws SQLException, RefusedException {
    try {
      return work.run(reading);
    } catch (SQLException e) {
      if (!SqlErrors.isNoMemory(e)) {
        throw e;
      }
      // End the transaction: SQLite drops the snapshot when it runs out of memory, so later queries
      // would see newer data.
      reading.lease.spoil();
      throw new RefusedException(Failures.MEMORY_LOST);
    }
  }

  private static Failure over(SnapshotTransaction snapshot) {
    Failure expired = snapshot.expired();
    return expired == null ? Failures.transactionLost(OpenTransaction.OVER) : expired;
  }

  private ServerMessage step(Execute execute, Plan plan, Reading reading)
      throws SQLException, RefusedException {
    int before = reading.snapshot.statementsRun();
    ServerMessage answer = null;
    try {
      answer = run(execute, plan, reading);
      if (answer instanceof ServerMessage.Stepped stepped
          && execute.seen().count() == 0
          && isCertifiedAtReadCommitted(reading)) {
        reading.snapshot.answered.add(
            new SnapshotTransaction.Answered(execute, before, stepped.receipt().seen()));
        reading.snapshot.hasLocked |=
            reading.results.plan().statements().stream()
                .anyMatch(each -> each.analyzed().kind() != StatementKind.SAVEPOINT_CONTROL);
      }
      return answer;
    } finally {
      if (!(answer instanceof ServerMessage.Stepped) || execute.seen().count() > 0) {
        // The client will not replay this statement after a failover, so take it out of the
        // statement count. The values of random() depend on that count, which must therefore be the
        // same in a replay.
        reading.snapshot.setStatementsRun(before);
      }
    }
  }

  private static boolean isCertifiedAtReadCommitted(Reading reading) {
    TransactionParameters options = reading.snapshot.options;
    return options.isolation() == Isolation.READ_COMMITTED
        && options.certifiesQueries()
        && !reading.results.plan().joinsSystemTables();
  }

  private ServerMessage run(Execute execute, Plan plan, Reading reading)
      throws SQLException, RefusedException {
    SnapshotTransaction snapshot = reading.snapshot;
    OpenResults results = reading.results;
    try {
      ServerMessage.Executed executed =
          runner.run(execute, plan, reading.lease, results, snapshot::nextClock, reading.indexMin);
      check(snapshot, executed.appliedIndex());
      if (results.plan().isOfTheNode()) {
        // Another node could not reproduce this result. Answer without a receipt, so that the
        // client does not replay the query after a failover.
        return executed;
      }
      return new ServerMessage.Stepped(
          snapshot.receipt(fingerprint(executed)), executed, null, /* commitCertain= */ true);
    } catch (SQLException e) {
      Plan executed = results.plan();
      if (SqlErrors.classify(e).kind() != SqlFailure.Kind.STATEMENT
          || executed == null
          || executed.isOfTheNode()) {
        throw e;
      }
      check(snapshot, PinnedState.of(database, reading.lease.reader(), reading.indexMin).index());
      Failure failure = reads.failure(e, results.statement(), reading.lease);
      return new ServerMessage.Stepped(
          snapshot.receipt(fingerprint(failure::encode)), null, failure);
    }
  }

  private ServerMessage replay(Request request, Resume resume, Reading reading)
      throws SQLException, RefusedException {
    for (ScriptStep step : resume.steps()) {
      Execute execute = StepRequests.executeOf(resume, step);
      if (request.isOver() || !replaysIdentically(execute, step, reading.withOtherResults())) {
        reading.snapshot.end();
        return ConflictReports.ofResumption(request, step.calls().get(0).sql(), List.of());
      }
    }
    return database.done();
  }

  private boolean replaysIdentically(Execute execute, ScriptStep step, Reading reading)
      throws SQLException, RefusedException {
    try (OpenResults results = reading.results) {
      Plan plan = statements.analyze(execute, Plan.Purpose.TRANSACTION, Cancellation.ENDLESS);
      if (plan.joinsSystemTables()) {
        // Do not rerun a query that joins system tables with user tables. Its result changes
        // constantly, and it may have side effects, such as terminating other connections. Just
        // count it, so that later statements keep their numbers.
        reading.snapshot.setStatementsRun(reading.snapshot.statementsRun() + 1);
        return true;
      }
      ServerMessage answer = step(execute, plan, reading);
      if (!(answer instanceof ServerMessage.Stepped stepped)
          || !(stepped.receipt().seen().equals(step.seen())
              || hasShownWhole(stepped, step, results))) {
        return false;
      }
      for (ScriptStep.Fetched fetched : step.fetched()) {
        if (!results.hasRows(fetched)) {
          return false;
        }
      }
      return true;
    } catch (RefusedException e) {
      if (e.failure().kind() == FailureKind.UNAVAILABLE) {
        throw e;
      }
      // The statement was accepted before the failover but is rejected now, so a table must have
      // been dropped or replaced. The transaction cannot be resumed.
      return false;
    }
  }

  /**
   * Whether a replayed query's complete result has the hash that the client received when the query
   * first ran.
   *
   * <p>This is a fallback, since a read-only transaction normally hashes only the first batch of
   * rows. It is needed for a transaction that began as read-write, where all rows are hashed, and
   * became read-only later in order to stream a large result.
   */
  private static boolean hasShownWhole(
      ServerMessage.Stepped stepped, ScriptStep step, OpenResults results) throws SQLException {
    if (stepped.executed() == null || !step.fetched().isEmpty()) {
      return false;
    }
    Digest whole =
        new StepDigest()
            .of(new CommandResult.Executed(results.whole(), stepped.executed().warning()));
    return new Fingerprint(whole.high(), whole.low()).equals(step.seen());
  }

  private static void check(SnapshotTransaction snapshot, long appliedIndex)
      throws RefusedException {
    if (!snapshot.isAt(appliedIndex)) {
      throw new RefusedException(
          Failures.transactionLost("the snapshot of the read-only transaction was lost"));
    }
  }

  private static Fingerprint fingerprint(ServerMessage.Executed executed) {
    return fingerprint(out -> ServerMessage.Executed.encodeResults(out, executed.results()));
  }

  private static Fingerprint fingerprint(Consumer<WireWriter> encoder) {
    WireWriter out = new WireWriter(BUFFER_BYTES, Integer.MAX_VALUE - 64);
    encoder.accept(out);
    Digest digest = Digest.of(out.buffer(), 0, out.size());
    return new Fingerprint(digest.high(), digest.low());
  }

  /** Resets the transaction's idle timer while the client fetches rows. */
  public void used() {
    SnapshotTransaction snapshot = latest;
    if (snapshot != null) {
      snapshot.used();
    }
  }

  /** Describes the open transaction for monitoring, or returns null. Thread-safe. */
  TransactionView view(long nanoTime) {
    SnapshotTransaction snapshot = latest;
    return snapshot == null ? null : snapshot.view(nanoTime);
  }

  /** Ends the transaction if it has exceeded its idle or total timeout. Thread-safe. */
  public void sweep(long nanoTime) {
    SnapshotTransaction snapshot = latest;
    if (snapshot != null && snapshot.expires(nanoTime, database.replica().storage().walLimit())) {
      workers.release(snapshot::end);
    }
  }

  /** Ends the open transaction, and releases its SQLite connection on a worker thread. */
  public void end() {
    SnapshotTransaction snapshot = latest;
    if (snapshot != null && snapshot.finish()) {
      workers.release(snapshot::end);
    }
  }
}
