package dev.lockstep.server.write;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.SessionRequest;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.command.CloseSession;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.command.RenewSession;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.SchemaStamp;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.maintenance.FaultyLeader;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.namedlock.NamedLockRequest;
import dev.lockstep.server.namedlock.NamedLockWaiters;
import dev.lockstep.server.namedlock.ViewGuard;
import dev.lockstep.server.proposal.Admission;
import dev.lockstep.server.proposal.DiskFullGuard;
import dev.lockstep.server.proposal.PendingWrite;
import dev.lockstep.server.proposal.Proposals;
import dev.lockstep.server.proposal.WriteBarrier;
import dev.lockstep.server.query.ClientTraits;
import dev.lockstep.server.query.Freshness;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.NodeStatuses;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.sequence.RestartWaits;
import dev.lockstep.server.sequence.SequenceAllocator;
import dev.lockstep.server.sequence.SequenceCache;
import dev.lockstep.server.sequence.SequenceCachingBarrier;
import dev.lockstep.server.share.Resource;
import dev.lockstep.sql.runtime.function.FormatGate;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns write requests into log proposals. No thread waits for consensus: the apply thread answers,
 * so that many answers are flushed together. Thread-safe.
 */
public final class Writes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Writes.class);

  private final ServedDatabase database;
  private final SizeLimit size;
  private final Admission admission;
  private final DiskFullGuard room;
  private final Proposals proposals;
  private final NamedLockWaiters lockWaits;
  private final LongWrites longWrites;
  private final ConcurrentIndexes indexes;
  private final WriteScreening screening;
  private final Outcomes outcomes;
  private final FaultyLeader faultyLeader;
  private final KeyFloors floors;
  private final SequenceCache stock;
  private final SequenceAllocator draws;

  /**
   * The lock held from allocating an INSERT's primary keys until the INSERT is proposed. Without
   * it, concurrent inserts could reach the log with their keys out of order.
   */
  private final Object drawing = new Object();

  public Writes(
      ServedDatabase database,
      Freshness freshness,
      SizeLimit size,
      NodeStatuses others,
      Measurements measurements) {
    Replica replica = database.replica();
    WriteBarrier holds =
        new WriteBarrier(
            database.log(),
            database.timer(),
            replica.sessions()::lockHolders,
            session -> new RenewSession(database.name(), session, database.clockMillis()).encode());
    this.database = database;
    this.size = size;
    this.floors = new KeyFloors(database);
    this.admission =
        new Admission(
            database.limits().proposalsMax(),
            database.limits().proposalBytesMax(),
            database.share(Resource.PROPOSAL_BYTES));
    this.room = new DiskFullGuard(database, others);
    this.proposals = new Proposals(database, admission, room, measurements);
    this.lockWaits = new NamedLockWaiters(database.timer(), replica.sessions());
    this.longWrites =
        new LongWrites(
            database, proposals, floors, new Followers(() -> replica.members().members(), others));
    this.indexes = new ConcurrentIndexes(database);
    this.screening =
        new WriteScreening(database, holds, longWrites, new VacuumCheck(database, size, others));
    this.outcomes = new Outcomes(database, freshness, proposals, room, longWrites);
    this.faultyLeader = new FaultyLeader(database.membership(), database.log(), replica);
    this.stock = new SequenceCache(term -> leads(database.log().status(), term), System::nanoTime);
    this.draws = new SequenceAllocator(database, stock);
    database.transactions().useHolds(new SequenceCachingBarrier(database, holds, stock, draws));
    replica.addListener(lockWaits);
  }

  private static boolean leads(LogStatus status, long term) {
    return status.leads() && status.term() == term;
  }

  public SequenceAllocator draws() {
    return draws;
  }

  public Proposals proposals() {
    return proposals;
  }

  WriteScreening screening() {
    return screening;
  }

  public Outcomes outcomes() {
    return outcomes;
  }

  /**
   * Whether {@link #execute} can handle these statements without blocking, and may thus run on an
   * event loop.
   */
  public boolean isPlain(Plan plan) {
    return screening.isPlain(plan) && floors.areKnown(plan) && !RestartWaits.areNeededBy(plan);
  }

  KeyFloors floors() {
    return floors;
  }

  /**
   * Waits for the open transactions that have numbers of a sequence which the write restarts. Call
   * before it locks rows, which those may still need.
   *
   * @return what releases the locks before the write is answered
   */
  public Runnable lockRestarts(Request request, Execute execute, Plan plan)
      throws RefusedException {
    return execute.session().isNone() || !RestartWaits.areNeededBy(plan)
        ? () -> {}
        : RestartWaits.lock(database, draws, request, execute, plan);
  }

  /**
   * Does the long part of a CREATE INDEX CONCURRENTLY, and returns the plan to {@link #execute}.
   * Returns any other plan at once. Blocks.
   */
  public Plan buildIndexes(Request request, Plan plan, ConcurrentIndexes.Planning planning)
      throws RefusedException {
    return indexes.prepare(
        request,
        plan,
        planning,
        () -> {
          check(plan);
          RefusedException.throwIfAny(room.refusal());
        });
  }

  /**
   * Proposes statements in autocommit mode.
   *
   * @param foreignKeys whether foreign keys are enforced
   * @param mayBlock false on an event loop
   */
  public void execute(
      Request request,
      Execute execute,
      Plan plan,
      ClientTraits traits,
      boolean foreignKeys,
      boolean mayBlock)
      throws RefusedException {
    SequenceUpdate.Query query = queryOfNumber(plan);
    if (query == null) {
      write(request, execute, plan, traits, foreignKeys, mayBlock);
      return;
    }
    if (query.counter() != null) {
      database.requireLeader();
      check(plan);
      request.park(why -> outcomes.notDone(request, why));
      draws.takeKey(
          query,
          key -> request.answer(draws.answer(query, key.first())),
          failure -> outcomes.refuse(request, failure));
      return;
    }
    request.park(why -> outcomes.notDone(request, why));
    stock.take(
        query.sequence(),
        1,
        range -> request.answer(draws.answer(query, range.first())),
        () -> {
          try {
            write(request, execute, plan, traits, foreignKeys, false);
          } catch (RefusedException e) {
            outcomes.refuse(request, e.failure());
          }
        });
  }

  /** Returns the parsed query if the plan only asks for a sequence's next value, otherwise null. */
  private static SequenceUpdate.Query queryOfNumber(Plan plan) {
    StatementCall call = plan.statements().get(0).call();
    return plan.statements().size() == 1 && call.parameterRows().size() == 1
        ? SequenceUpdate.queryOf(call.sql())
        : null;
  }

  private void write(
      Request request,
      Execute execute,
      Plan plan,
      ClientTraits traits,
      boolean foreignKeys,
      boolean mayBlock)
      throws RefusedException {
    if (execute.session().isNone()) {
      database.requireLeader();
      throw new RefusedException(Failures.sessionRequired());
    }
    Outcomes.requireSequence(execute.sequence());
    check(plan);
    List<StatementCommand> statements = traits.commands(plan, execute.maxRows());
    statements.forEach(each -> draws.serialKeys().returnSpareKeys(each.call().sql()));
    SchemaStamp schema = database.replica().access().schema();
    ExecuteCommand command =
        command(execute, plan, statements, foreignKeys, false)
            .withTriggerDigest(schema.triggerDigest());
    ExecuteCommand screened = screening.ifShort(request, plan, command, schema, mayBlock);
    boolean isShort = screened != null;
    if (plan.usesNamedLocks()) {
      RefusedException.throwIfAny(isShort ? null : NamedLockRequest.TAKES_LONG);
      ViewGuard views = new ViewGuard(plan, schema);
      request.park(why -> outcomes.notDone(request, why));
      new NamedLockRequest(
              database,
              proposals,
              lockWaits,
              request,
              outcomes,
              views,
              waits -> command(execute, plan, statements, foreignKeys, waits))
          .tryAgain();
      return;
    }
    List<KeyFloors.Insert> inserts =
        isShort ? screening.countKeys(plan, command, floors.find(plan, mayBlock)) : null;
    request.claim();
    if (inserts == null) {
      longWrites.tryFirst(request, command, plan, outcomes);
      return;
    }
    PendingWrite.Proposer proposer =
        longWrites.proposerOf(command, plan, outcomes, () -> floors.settle(inserts));
    if (inserts.isEmpty()) {
      proposals.propose(request, screened, proposer);
      return;
    }
    synchronized (drawing) {
      proposals.propose(request, floors.apply(inserts, screened), proposer);
    }
  }

  /**
   * Rejects statements that would grow a full database, or that need a newer log format than the
   * cluster has agreed on.
   */
  public void check(Plan plan) throws RefusedException {
    Failure full = size.refusal();
    if (full != null && plan.mayGrow()) {
      throw new RefusedException(full);
    }
    for (Plan.Statement each : plan.statements()) {
      String feature = FormatGate.newFeatureIn(each.call().sql(), database.replica().format());
      if (feature != null) {
        throw new RefusedException(
            Failures.formatNotAgreed(
                feature + " is available when all members run a version that has it"));
      }
    }
  }

  /**
   * Builds the log command for an autocommit write.
   *
   * @param waits whether the request waits if another session holds a named lock that it needs
   */
  private ExecuteCommand command(
      Execute execute,
      Plan plan,
      List<StatementCommand> statements,
      boolean foreignKeys,
      boolean waits) {
    return new ExecuteCommand(
        database.name(),
        execute.session(),
        execute.sequence(),
        database.statementClock(),
        database.nextSeed(),
        plan.usesSession(),
        waits,
        0,
        foreignKeys,
        statements,
        0,
        execute.locks());
  }

  /** Opens, renews or closes a session. */
  public void session(Request request) throws RefusedException {
    String name = database.name();
    long now = database.clockMillis();
    ClientMessage message = request.message();
    if (message instanceof SessionRequest.OpenSession open) {
      propose(request, new OpenSession(name, given(open.session()), now));
    } else if (message instanceof SessionRequest.RenewSession renew) {
      propose(request, new RenewSession(name, given(renew.session()), now));
    } else {
      propose(
          request,
          new CloseSession(name, given(((SessionRequest.CloseSession) message).session()), now));
    }
  }

  private static SessionId given(SessionId session) throws RefusedException {
    if (session.isNone()) {
      throw new RefusedException(Failures.protocol("the session has no id"));
    }
    return session;
  }

  /** Proposes a command that contains no SQL, such as a session command. */
  public void propose(Request request, Command command) throws RefusedException {
    request.claim();
    proposals.propose(request, command, outcomes);
  }

  /**
   * Closes a session that an operator has terminated, in order to release its named locks. Only the
   * leader can do that. On any other node the call does nothing, and the locks stay held until
   * their lease expires.
   */
  public void closeSession(SessionId session) {
    LogStatus status = database.log().status();
    if (session.isNone() || !status.leads()) {
      return;
    }
    CommandProposal proposal =
        CommandProposal.of(
            new CloseSession(database.name(), session, database.clockMillis()),
            (result, index) -> {},
            failure -> LOG.info("session {} was not closed: {}", session, failure));
    database.log().propose(status.term(), proposal);
  }

  /**
   * Checks for conditions that prevent writes: a full disk, a database at its size limit, and a
   * failed replica on the leader. Call periodically, on one thread.
   */
  public void sweep(long nanoTime) {
    room.sweep(nanoTime);
    size.sweep();
    indexes.sweep(nanoTime);
    faultyLeader.sweep(nanoTime);
  }

  /** Adds the counts of pending writes and lock waiters to the node's status. */
  public void describe(Map<String, String> values) {
    values.put("writes.inFlight", String.valueOf(admission.count()));
    values.put("writes.inFlightBytes", String.valueOf(admission.bytes()));
    indexes.describe(values);
    values.put("locks.waiting", String.valueOf(lockWaits.count()));
  }

  @Override
  public void close() {
    longWrites.close();
    indexes.close();
  }
}
