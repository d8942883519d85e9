package dev.lockstep.server.client;

import dev.lockstep.protocol.AdminRequest.ChangeMember;
import dev.lockstep.protocol.AdminRequest.EndConnection;
import dev.lockstep.protocol.AdminRequest.GetConnections;
import dev.lockstep.protocol.AdminRequest.GetHistory;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.AdminResponse.StatusReport;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Cancel;
import dev.lockstep.protocol.ClientMessage.CloseCursor;
import dev.lockstep.protocol.ClientMessage.Configure;
import dev.lockstep.protocol.ClientMessage.Describe;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ClientMessage.Fetch;
import dev.lockstep.protocol.ClientMessage.Ping;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.MessageType;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionRequest.Outcome;
import dev.lockstep.protocol.StateRequest;
import dev.lockstep.protocol.StateRequest.ReadContent;
import dev.lockstep.protocol.StateRequest.ReadState;
import dev.lockstep.protocol.TransactionParameters;
import dev.lockstep.protocol.TransactionRequest.Commit;
import dev.lockstep.protocol.TransactionRequest.Resume;
import dev.lockstep.protocol.TransactionRequest.Rollback;
import dev.lockstep.server.command.FixContent;
import dev.lockstep.server.crash.Run;
import dev.lockstep.server.maintenance.ClockReset;
import dev.lockstep.server.query.ClientTraits;
import dev.lockstep.server.query.Cursors;
import dev.lockstep.server.query.Freshness;
import dev.lockstep.server.query.ModeAnswers;
import dev.lockstep.server.query.OpenRows;
import dev.lockstep.server.query.Permissions;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.query.QueryRunner;
import dev.lockstep.server.query.ReaderPool;
import dev.lockstep.server.query.Reads;
import dev.lockstep.server.query.SpooledResults;
import dev.lockstep.server.query.Statements;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.LeaderChangeWaits;
import dev.lockstep.server.request.MemberChangeException;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.request.ServingGate;
import dev.lockstep.server.step.CommitRequests;
import dev.lockstep.server.step.ConnectionTransactions;
import dev.lockstep.server.step.EarlyReads;
import dev.lockstep.server.step.ReadOnlyTransactions;
import dev.lockstep.server.step.StepRequests;
import dev.lockstep.server.step.StepwiseCalls;
import dev.lockstep.server.transaction.state.TransactionView;
import dev.lockstep.server.waiting.WaitingQueries;
import dev.lockstep.server.write.Outcomes;
import dev.lockstep.server.write.RowWaits;
import dev.lockstep.server.write.Writes;
import dev.lockstep.sql.pipeline.AccessStatements;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Dispatches each request of one connection to its handler. {@link DatabaseConversation} chooses
 * the time and the thread, and makes one call at a time.
 */
final class Calls {
  /**
   * Returned in place of a response to say that other code will answer the request. For example, a
   * write is answered when its log entry is applied, and a retried write is answered with its
   * stored result.
   */
  private static final ServerMessage ANSWERED_ELSEWHERE = null;

  /**
   * The maximum number of SQL strings that a request may contain and still be planned on the event
   * loop. Larger requests go to a worker, to keep the event loop responsive.
   */
  private static final int CALLS_ON_EVENT_LOOP_MAX = 16;

  /**
   * The request types that concern the node itself. They are served even if the database is out of
   * service or the client has named no database.
   */
  private static final Set<MessageType> OF_THE_NODE =
      EnumSet.of(
          MessageType.PING,
          MessageType.HELLO,
          MessageType.LOGIN,
          MessageType.CANCEL,
          MessageType.END_CONNECTION,
          MessageType.GET_CONNECTIONS,
          MessageType.DIAGNOSE,
          MessageType.GET_HISTORY,
          MessageType.GET_STATUS,
          MessageType.GET_MEMBERS,
          MessageType.CHANGE_MEMBER);

  /** The requests that copy or compare a replica's state, which they can do in any format. */
  private static final Set<MessageType> OF_THE_STATE =
      EnumSet.of(MessageType.READ_STATE, MessageType.FIX_STATE, MessageType.READ_CONTENT);

  private final SharedComponents shared;
  private final ServedDatabase database;
  private final Writes writes;
  private final RowWaits rowWaits;
  private final Outcomes outcomes;
  private final boolean hasDatabase;
  private final Permissions permissions;
  private final ClientTraits traits;
  private final Cursors cursors;
  private final Statements statements;
  private final Reads reads;
  private final SpooledResults spooled;
  private final ConnectionTransactions transactions;
  private final StateSource stateSource;
  private final UploadedFile upload;

  /** Whether new writes and transactions enforce foreign keys. */
  private boolean foreignKeys = true;

  /**
   * Creates the dispatcher for one connection.
   *
   * @param connection the connection's number
   * @param hasDatabase whether the client named a database when it connected
   * @param version the version of the protocol
   */
  Calls(
      SharedComponents shared,
      long connection,
      boolean hasDatabase,
      int version,
      Permissions permissions,
      ClientTraits traits) {
    Freshness freshness = shared.freshness();
    ReaderPool readers = shared.readers();
    this.shared = shared;
    this.database = shared.database();
    this.writes = shared.writes();
    this.rowWaits = new RowWaits(database, writes, traits);
    this.outcomes = writes.outcomes();
    this.hasDatabase = hasDatabase;
    this.permissions = permissions;
    this.traits = traits;
    this.cursors = new Cursors(database.limits().cursorsPerConnectionMax());
    this.statements = new Statements(database, permissions, freshness, traits);
    QueryRunner runner =
        new QueryRunner(database, shared.system(), statements, permissions, traits);
    this.reads =
        new Reads(
            database, freshness, readers, shared.results(), shared.statistics(), runner, cursors);
    this.spooled =
        new SpooledResults(cursors, shared.results(), shared.statistics(), shared.workers());
    StepRequests steps =
        new StepRequests(database, shared.system(), freshness, writes, permissions, traits);
    this.transactions =
        new ConnectionTransactions(
            database,
            outcomes,
            statements,
            new ReadOnlyTransactions(
                database, shared.workers(), freshness, readers, statements, runner, reads),
            new EarlyReads(statements, reads),
            steps,
            new StepwiseCalls(steps, traits),
            new CommitRequests(database, freshness, writes.proposals(), shared.workers()),
            spooled,
            permissions,
            version >= Ping.TRANSACTION_VERSION);
    this.upload = new UploadedFile(database.options().copies());
    this.stateSource = new StateSource(database, shared.stateCopies(), connection);
  }

  /**
   * How a client's request is scheduled: which thread runs it, and whether it waits for the
   * connection's earlier writes.
   */
  enum Way {
    /**
     * The request is a write that the event loop proposes to the Raft log. The connection's next
     * request can start right away, without waiting for the write to commit.
     */
    PROPOSED,
    /** Runs on the event loop, after all earlier writes have been answered. */
    DIRECT,
    /** Runs on a worker thread, after all earlier writes have been answered. */
    BLOCKING
  }

  /**
   * Returns the plan of an autocommit request if it can be built without blocking. Returns null
   * otherwise, and also for a write that may be slow.
   */
  Plan knownPlan(ClientMessage message) {
    Plan known =
        message instanceof Execute execute
                && execute.transaction() == 0
                && execute.calls().size() <= CALLS_ON_EVENT_LOOP_MAX
            ? statements.knownPlan(execute)
            : null;
    // Return null for a write that may be slow, so that a worker thread handles it. The leader must
    // first run such a write as a trial, which would block the event loop. So would a wait for
    // rows.
    return known != null
            && (known.needsTransaction()
                || (known.writes()
                    && (!writes.isPlain(known)
                        || rowWaits.mayWait((Execute) message)
                        || awaitsHolders(known))))
        ? null
        : known;
  }

  /** Whether a write must let the transactions of the previous leader lock their rows again. */
  private boolean awaitsHolders(Plan plan) {
    return !plan.usesNamedLocks() && database.transactions().returningHolders().areAwaited();
  }

  /**
   * Chooses whether a request runs on the event loop or on a worker thread. Cheap requests such as
   * Cancel stay on the event loop, so that they work even when all workers are busy.
   */
  Way wayOf(ClientMessage message, Plan known) {
    if (known != null && known.writes()) {
      return known.usesNamedLocks() ? Way.DIRECT : Way.PROPOSED;
    }
    return switch (message.type()) {
      case OPEN_SESSION, RENEW_SESSION, CLOSE_SESSION, FIX_STATE -> Way.PROPOSED;
      case CANCEL, END_CONNECTION, GET_MEMBERS, CLOSE_CURSOR, ROLLBACK, CONFIGURE -> Way.DIRECT;
      case OUTCOME -> ((Outcome) message).decide() ? Way.DIRECT : Way.BLOCKING;
      case COMMIT -> transactions.commitsAtOnce((Commit) message) ? Way.DIRECT : Way.BLOCKING;
      default -> Way.BLOCKING;
    };
  }

  /** Returns why a request must be rejected before it starts, or null. Does not block. */
  Failure refusal(ClientMessage message) {
    Failure denied = permissions.refusal(message);
    if (denied != null || OF_THE_NODE.contains(message.type())) {
      return denied;
    }
    Failure closed = OF_THE_STATE.contains(message.type()) ? null : ServingGate.refusal(database);
    if (closed != null || message.type() == MessageType.RESET_CLOCK) {
      return closed;
    }
    Failure unusable = refusalOfSettings(message);
    if (unusable != null) {
      return unusable;
    }
    return hasDatabase
        ? database.unavailable()
        : Failures.statement(SqlState.INVALID_CATALOG_NAME, "the connection has named no database");
  }

  private Failure refusalOfSettings(ClientMessage message) {
    if (message instanceof Resume resume) {
      return resume.steps().stream()
          .map(step -> traits.refusal(step.settings()))
          .filter(Objects::nonNull)
          .findFirst()
          .orElse(null);
    }
    return message instanceof Execute execute ? traits.refusal(execute.settings()) : null;
  }

  /**
   * Releases the transaction that a rejected request was to end. A client whose commit is certain
   * ignores the answer, so it would not try again. Does not block.
   */
  void refused(ClientMessage message) {
    if (message instanceof Rollback rollback) {
      transactions.rollback(rollback.transaction());
    } else if (message instanceof Commit commit) {
      transactions.rollback(commit.transaction());
    }
  }

  /**
   * Executes a request.
   *
   * @param known the result of {@link #knownPlan} for the request
   * @return the answer, or null if another component answers the request
   */
  ServerMessage answer(Request request, Plan known) throws RefusedException {
    if (request.message() instanceof Execute execute
        && (known != null || !createsOrDropsDatabase(execute))
        && outcomes.answerAgain(request, execute)) {
      return ANSWERED_ELSEWHERE;
    }
    if (known != null && known.writes()) {
      // Such a write is proposed from the event loop, and only the apply thread runs it.
      return dispatch(request, known);
    }
    try {
      shared.crashes().admit(request);
    } catch (RefusedException e) {
      return notAdmitted(request, e.failure());
    }
    Run.Scope running = request.run().enter();
    try {
      return dispatch(request, known);
    } finally {
      running.leave();
    }
  }

  /** The stored result of such a statement is not its answer: the nodes may still be at work. */
  private static boolean createsOrDropsDatabase(Execute execute) {
    return execute.calls().size() == 1
        && AccessStatements.createsOrDropsDatabase(execute.calls().get(0).sql());
  }

  private ServerMessage notAdmitted(Request request, Failure why) {
    if (request.message() instanceof Execute step && step.transaction() > 0) {
      // The client considers the transaction open even if its first statement fails.
      return transactions.begin(step, foreignKeys) ? why : Failures.notLeader(database.topology());
    }
    if (request.message() instanceof Resume
        && why.sqlState().equals(SqlState.STATEMENT_TOO_COMPLEX.code())) {
      // Only a fatal replay ends the transaction. After a timeout or a cancel, it can be repeated.
      return new Failure(FailureKind.TRANSACTION_LOST, why.sqlState(), why.message());
    }
    // Do not report the failure directly: an earlier attempt of a write may have been applied.
    outcomes.refuse(request, why);
    return ANSWERED_ELSEWHERE;
  }

  private ServerMessage dispatch(Request request, Plan known) throws RefusedException {
    ClientMessage message = request.message();
    return switch (message.type()) {
      case EXECUTE -> execute(request, (Execute) message, known);
      case FETCH -> {
        transactions.used();
        Fetch fetch = (Fetch) message;
        yield spooled.has(fetch.cursor())
            ? spooled.fetch(request, fetch)
            : reads.fetch(request, fetch);
      }
      case CLOSE_CURSOR -> close((CloseCursor) message);
      case DESCRIBE -> transactions.describe(request, (Describe) message);
      case COMMIT -> transactions.commit(request, (Commit) message);
      case ROLLBACK -> transactions.rollback(((Rollback) message).transaction());
      case RESUME -> transactions.resume(request, (Resume) message, foreignKeys);
      case CONFIGURE -> configure((Configure) message);
      case OUTCOME -> {
        outcomes.find(request, (Outcome) message);
        yield ANSWERED_ELSEWHERE;
      }
      case OPEN_SESSION, RENEW_SESSION, CLOSE_SESSION -> {
        transactions.releaseLog();
        writes.session(request);
        yield ANSWERED_ELSEWHERE;
      }
      case PING -> ping((Ping) message);
      case HELLO, LOGIN -> Failures.protocol(message.type() + " was sent twice");
      case CANCEL -> {
        shared.conversations().cancel((Cancel) message);
        yield database.done();
      }
      case END_CONNECTION -> end((EndConnection) message);
      case GET_CONNECTIONS ->
          new AdminResponse.Connections(
              shared.conversations().after(((GetConnections) message).after()));
      case DIAGNOSE -> new StatusReport(shared.reports().diagnosis());
      case GET_HISTORY ->
          new StatusReport(shared.reports().history(((GetHistory) message).afterMillis()));
      case GET_STATUS -> new StatusReport(shared.reports().status(permissions.isAdministrator()));
      case GET_MEMBERS -> database.membership().describe();
      case CHANGE_MEMBER -> changeMember((ChangeMember) message);
      case RESET_CLOCK -> {
        ClockReset.begin(database, request);
        yield ANSWERED_ELSEWHERE;
      }
      case FIX_STATE -> {
        writes.propose(request, new FixContent(database.name()));
        yield ANSWERED_ELSEWHERE;
      }
      case READ_STATE -> {
        awaitAsAdministrator(request, ((ReadState) message).appliedIndexMin());
        yield stateSource.read((ReadState) message);
      }
      case UPLOAD -> {
        upload.append((StateRequest.Upload) message);
        yield database.done();
      }
      case RESTORE -> {
        StateRequest.Restore restore = (StateRequest.Restore) message;
        new RestoreInPlace(request, database).run(upload.whole(restore.token()), restore.setBack());
        yield ANSWERED_ELSEWHERE;
      }
      case READ_CONTENT -> {
        awaitAsAdministrator(request, ((ReadContent) message).fixedIndex());
        yield ContentReads.read(database.replica(), (ReadContent) message);
      }
      case WELCOME,
          TOPOLOGY,
          FEED_MOVED,
          DONE,
          EXECUTED,
          ROWS,
          DESCRIBED,
          FAILURE,
          STATUS_REPORT,
          STEPPED,
          STATE_PART,
          CONTENT,
          MEMBERS,
          CONNECTIONS,
          CHALLENGE ->
          throw new IllegalArgumentException("a client does not send " + message.type());
    };
  }

  private ServerMessage execute(Request request, Execute execute, Plan known)
      throws RefusedException {
    if (execute.transaction() > 0) {
      return transactions.step(request, execute, foreignKeys);
    }
    Plan plan;
    try {
      plan = known != null ? known : statements.plan(request, execute, Plan.Purpose.AUTOCOMMIT);
      if (known != null) {
        ModeAnswers.attach(request, known);
      }
      if (plan.onlyLocksRows() && execute.readOnly()) {
        // The driver tries each query as a read-only request first, and now sends it as a write.
        return Failures.statement(
            SqlState.READ_ONLY_TRANSACTION, "rows cannot be locked on a read-only connection");
      }
      if ((plan.needsTransaction() || plan.onlyLocksRows()) && !execute.readOnly()) {
        return runAsSteps(request, execute);
      }
      if (plan.databaseCommand() != null) {
        return database.first().cluster().execute(request, plan.databaseCommand());
      }
      if (plan.usesNamedLocks()) {
        // The driver takes advisory locks beside its open transaction.
        transactions.releaseLog();
      }
      if (plan.writes() && known == null) {
        plan =
            writes.buildIndexes(
                request, plan, () -> statements.plan(request, execute, Plan.Purpose.AUTOCOMMIT));
      }
      if (plan.writes()) {
        write(request, execute, plan, known == null);
        return ANSWERED_ELSEWHERE;
      }
    } catch (RefusedException e) {
      if (StepwiseCalls.areAskedFor(e, execute)) {
        return runAsSteps(request, execute);
      }
      // Do not report the failure directly: an earlier attempt of this write may have been applied.
      outcomes.refuse(request, e.failure());
      return ANSWERED_ELSEWHERE;
    }
    // Let a query with a WAIT clause wait only if the client has received no rows yet. A client
    // that has rows is rerunning the query to continue an interrupted result, and has already
    // waited once.
    if (plan.waitClause() != null && execute.seen().count() == 0) {
      ServerMessage answer =
          shared
              .waiting()
              .execute(request, plan, new WaitingQueries.Client(permissions, statements, reads));
      if (answer == null) {
        // The query has run once, and now waits for a write.
        request.run().completed();
      }
      return answer;
    }
    return reads.read(request, execute, plan);
  }

  /**
   * Proposes an autocommit write once its rows are free. Replicas know no locks, so a write that
   * could pick a locked row there runs as a transaction, whose steps name their rows.
   */
  private void write(Request request, Execute execute, Plan plan, boolean mayBlock)
      throws RefusedException {
    if (awaitsHolders(plan)) {
      database.requireLeader();
      RefusedException.throwIfAny(mayBlock ? null : Failures.busy("the leader has just changed"));
      LeaderChangeWaits.await(database, request, false);
    }
    Runnable unlockRestarts = mayBlock ? writes.lockRestarts(request, execute, plan) : () -> {};
    if (!rowWaits.lock(request, execute, plan, foreignKeys, mayBlock)) {
      unlockRestarts.run();
      Runnable end = rowWaits.beginTransaction(request);
      if (tryAsTransaction(request, execute, plan)) {
        return;
      }
      end.run();
      ModeAnswers.attach(request, plan);
      writes.lockRestarts(request, execute, plan);
      rowWaits.lockOrBypass(request, execute, plan, foreignKeys);
    }
    writes.execute(request, execute, plan, traits, foreignKeys, mayBlock);
  }

  /** Returns false if a transaction cannot lock the write's rows. Nothing is changed then. */
  private boolean tryAsTransaction(Request request, Execute execute, Plan plan)
      throws RefusedException {
    try {
      TransactionParameters options = optionsOf(execute);
      if (plan.statements().size() == 1 && plan.rowLock() == null) {
        transactions.runAsOneStep(request, execute, options, foreignKeys);
      } else {
        transactions.runAsSteps(request, execute, options, foreignKeys);
      }
      return true;
    } catch (RefusedException e) {
      String state = e.failure().sqlState();
      if (!state.equals(SqlState.PROGRAM_LIMIT_EXCEEDED.code())
          && !state.equals(SqlState.NOT_SUPPORTED.code())) {
        throw e;
      }
      return false;
    }
  }

  /** Returns the options of the transaction that stands for an autocommit request. */
  private static TransactionParameters optionsOf(Execute execute) {
    return execute.waitsForRows()
        ? TransactionParameters.DEFAULT
            .readCommitted(0, 0)
            .certifyingQueries(!execute.reliesOnRowLocks())
        : TransactionParameters.DEFAULT;
  }

  private ServerMessage runAsSteps(Request request, Execute execute) {
    try {
      transactions.runAsSteps(request, execute, optionsOf(execute), foreignKeys);
    } catch (RefusedException e) {
      outcomes.refuse(request, e.failure());
    }
    return ANSWERED_ELSEWHERE;
  }

  /**
   * Answers a request that was aborted before its execution began. Any thread may call this method.
   */
  void endedBeforeCall(Request request, Failure why) {
    if (request.message() instanceof Commit commit) {
      transactions.rollback(commit.transaction());
      outcomes.notCommitted(request, commit, why);
    } else if (request.message() instanceof Execute step && step.transaction() > 0) {
      // A transaction begins with its first statement, which may be the one that was aborted. Begin
      // the transaction anyway, because the client considers it open and may send more statements.
      transactions.begin(step, foreignKeys);
      request.outcome().decide(why);
    } else {
      outcomes.notDone(request, why);
    }
  }

  private ServerMessage close(CloseCursor close) {
    OpenRows cursor = cursors.remove(close.cursor());
    if (cursor != null) {
      closeLater(List.of(cursor));
    }
    return database.done();
  }

  private ServerMessage configure(Configure configure) {
    foreignKeys = configure.foreignKeys();
    return database.done();
  }

  private ServerMessage end(EndConnection end) {
    return shared.conversations().end(end.connection(), end.whole())
        ? database.done()
        : Failures.statement(SqlState.NO_DATA, "there is no connection " + end.connection());
  }

  private ServerMessage changeMember(ChangeMember change) {
    if (!database.leads()) {
      return Failures.notLeader(database.topology());
    }
    try {
      database.membership().change(change);
      return database.done();
    } catch (MemberChangeException e) {
      return e.failure() == null
          ? Failures.statement(SqlState.NOT_IN_PREREQUISITE_STATE, e.getMessage())
          : Failures.of(e.failure(), database.topology());
    }
  }

  private void awaitAsAdministrator(Request request, long index) throws RefusedException {
    shared.freshness().awaitApplied(request, index);
    // Check the privilege again after the wait. The log entries that this node has applied
    // meanwhile may have revoked it.
    if (!permissions.isAdministrator()) {
      throw new RefusedException(
          Failures.statement(SqlState.INSUFFICIENT_PRIVILEGE, "only an administrator may do this"));
    }
  }

  /**
   * Returns the error to send when a request's response is too large to be sent. If the request was
   * an autocommit write, the write stays committed. If it was part of a read-write transaction,
   * rolls the transaction back, because the client would otherwise continue without knowing that
   * the statement took effect.
   */
  ServerMessage tooLarge(Request request, String why) {
    ServerMessage answer = request.given();
    closeLater(cursors.removeUnanswered(request.message(), answer));
    if (answer instanceof ServerMessage.Executed executed && executed.wrote()) {
      return Failures.answerLost(why);
    }
    if (answer instanceof ServerMessage.Stepped step
        && !step.early()
        && request.message() instanceof Execute execute
        && !transactions.isReadOnly(execute.transaction())) {
      transactions.rollback();
      return new Failure(
          FailureKind.TRANSACTION_LOST,
          SqlState.PROGRAM_LIMIT_EXCEEDED.code(),
          "the transaction was rolled back: the answer to its statement is too large: " + why);
    }
    return Failures.statement(SqlState.PROGRAM_LIMIT_EXCEEDED, "answer too large: " + why);
  }

  // ---- from any thread

  ServerMessage ping(Ping ping) {
    return ping.transaction() == 0 ? database.done() : transactions.ping(ping.transaction());
  }

  /** Describes the open read-only transaction for monitoring, or returns null if there is none. */
  TransactionView readOnlyView(long nanoTime) {
    return transactions.readOnlyView(nanoTime);
  }

  OptionalLong latestTransactionId() {
    return transactions.latestId();
  }

  int openCursors() {
    return cursors.count();
  }

  /** Closes timed-out cursors and read-only transactions. */
  void sweep(long nanoTime) {
    long idleNanosMax = TimeUnit.MILLISECONDS.toNanos(database.limits().cursorIdleMillis());
    closeLater(cursors.expire(nanoTime, idleNanosMax, database.replica().storage().walLimit()));
    reads.sweep();
    transactions.sweep(nanoTime);
  }

  /** Releases all of the connection's resources. Idempotent; does not block. */
  void release() {
    transactions.rollback();
    closeLater(cursors.close());
    upload.close(shared.workers()::release);
    if (stateSource.isUsed()) {
      shared.workers().release(stateSource::close);
    }
  }

  private void closeLater(List<OpenRows> unwanted) {
    if (!unwanted.isEmpty()) {
      shared.workers().release(() -> unwanted.forEach(OpenRows::close));
    }
  }

  ClientTraits traits() {
    return traits;
  }
}
