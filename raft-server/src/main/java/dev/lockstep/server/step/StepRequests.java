package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Describe;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ScriptStep;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.TransactionRequest.Resume;
import dev.lockstep.server.query.ClientTraits;
import dev.lockstep.server.query.Descriptions;
import dev.lockstep.server.query.Freshness;
import dev.lockstep.server.query.Permissions;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.query.SystemQuery;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.QueryMemoryGuard;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.sequence.SequenceSteps;
import dev.lockstep.server.step.StepPlanner.EarlyPlan;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.state.Conflict;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.write.Writes;
import dev.lockstep.sql.facts.rows.RowAccess;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.connection.QueryMemory;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.system.SystemContent;
import java.sql.SQLException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the steps (individual requests) of read-write transactions on worker threads. Provides
 * what each attempt of the {@link StepAttempts} needs: sequence values, memory, lock waits and
 * cancellation. Thread-safe.
 */
public final class StepRequests {
  private static final Logger LOG = LoggerFactory.getLogger(StepRequests.class);

  private final ServedDatabase database;
  private final SystemContent system;
  private final Freshness freshness;
  private final Writes writes;
  private final Permissions permissions;
  private final ClientTraits traits;
  private final StepPlanner planner;
  private final StepAttempts attempts;

  public StepRequests(
      ServedDatabase database,
      SystemContent system,
      Freshness freshness,
      Writes writes,
      Permissions permissions,
      ClientTraits traits) {
    this.database = database;
    this.system = system;
    this.freshness = freshness;
    this.writes = writes;
    this.permissions = permissions;
    this.traits = traits;
    this.planner = new StepPlanner(database, permissions, traits);
    this.attempts = new StepAttempts(database, planner, freshness, writes, traits);
  }

  /** Returns the runner for the statements of a SECURITY DEFINER routine with this owner. */
  StepRequests asDefiner(String owner) {
    return new StepRequests(
        database, system, freshness, writes, permissions.asDefiner(owner), traits);
  }

  Permissions permissions() {
    return permissions;
  }

  /**
   * Runs one request of a transaction, and retries it if it runs out of reserved sequence values.
   */
  ServerMessage run(Request request, Execute execute, OpenTransaction transaction)
      throws RefusedException {
    ActiveTransaction active = transaction.active();
    EarlyPlan earlyPlan = planner.planEarly(request, execute, active);
    SequenceSteps sequences =
        new SequenceSteps(
            database, writes.draws(), request, execute, attempts.sequencesOf(transaction), active);
    sequences.adopt(transaction.numbersOfCall);
    try {
      ServerMessage answer =
          earlyPlan == null ? null : reserve(earlyPlan, sequences, active.isLong());
      if (answer != null) {
        return answer;
      }

      do {
        answer = run(request, execute, sequences, earlyPlan, transaction);
      } while (sequences.prepareRetry());
      return answer;
    } catch (SQLException e) {
      return analysisFailed(e);
    } finally {
      sequences.end();
      if (transaction.isInCall) {
        transaction.numbersOfCall = sequences.ranges();
      }
    }
  }

  /**
   * Reserves the sequence values that a statement is known to need, before it runs. Without them
   * the statement would fail and have to be retried.
   *
   * @return null if the statement must still be run. A statement that only asks for a sequence's
   *     next value is answered here, and its response is returned
   */
  private ServerMessage reserve(EarlyPlan earlyPlan, SequenceSteps sequences, boolean isLong)
      throws RefusedException, SQLException {
    Plan plan = earlyPlan.plan();
    if (!plan.writes()) {
      return null;
    }
    Plan.Statement only = plan.statements().get(0);
    SequenceUpdate.Query query = SequenceUpdate.queryOf(only.call().sql());
    if (query != null && query.counter() != null) {
      // A counter's next number depends on the transaction's rows.
      return null;
    }
    // Find out which sequences the statement uses. In a long transaction, use only a cached
    // analysis of the statement; access is null if there is none.
    StatementAnalyzer analyzer = database.analyzer();
    RowAccess access =
        isLong ? analyzer.rowAccessIfKnown(only.analyzed()) : analyzer.rowAccess(only.analyzed());
    if (query == null && (access == null || access.numbers().isEmpty())) {
      return null;
    }
    permissions.check(List.of(earlyPlan.analysis()), plan.settings(), null);
    writes.check(plan);
    if (query != null) {
      return sequences.answer(query);
    }
    sequences.reserve(access.numbers(), only.call().parameterRows().size());
    return null;
  }

  /**
   * Runs the request once, with the given reserved sequence values.
   *
   * @param earlyPlan null if the request has none
   */
  private ServerMessage run(
      Request request,
      Execute execute,
      SequenceSteps sequences,
      EarlyPlan earlyPlan,
      OpenTransaction transaction)
      throws RefusedException {
    Plan read = earlyPlan == null || earlyPlan.plan().writes() ? null : earlyPlan.plan();
    SystemQuery query = new SystemQuery(database, system, traits);
    Runnable interrupt =
        () -> {
          transaction.active().cancel();
          query.interrupt();
        };
    OpenTransaction.Locking<ServerMessage> step =
        () -> attempts.step(request, interrupt, execute, earlyPlan, sequences, transaction, query);
    return inRequest(
        request,
        transaction,
        interrupt,
        () ->
            read == null
                ? watchedWrite(request, step)
                : watched(request, read, transaction.active(), interrupt, step));
  }

  private ServerMessage watchedWrite(Request request, OpenTransaction.Locking<ServerMessage> work)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    QueryMemoryGuard.Query write = database.queries().beginWrite(request);
    try {
      return work.run();
    } finally {
      write.end();
    }
  }

  private ServerMessage watched(
      Request request,
      Plan read,
      ActiveTransaction active,
      Runnable interrupt,
      OpenTransaction.Locking<ServerMessage> work)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    QueryMemoryGuard.Query query = database.queries().begin(request);
    try {
      query.enter(interrupt);
      query.capValues(read.largeValues());
      active.setRoom(query.room());
      return work.run();
    } finally {
      active.setRoom(QueryMemory.UNCOUNTED);
      query.end();
    }
  }

  /**
   * Describes a statement under the schema that the transaction sees. Nothing is recorded in the
   * transaction.
   */
  public ServerMessage describe(Request request, Describe describe, OpenTransaction transaction)
      throws RefusedException {
    ActiveTransaction active = transaction.active();
    return inRequest(
        request,
        transaction,
        active::cancel,
        () -> {
          try {
            return Descriptions.of(
                active
                    .schema()
                    .describe(
                        traits.analyzer(describe.settings()),
                        describe.sql(),
                        describe.statement()));
          } catch (StatementException e) {
            return Failures.statement(e.error(), 0);
          }
        });
  }

  /**
   * Replays some of the requests that the transaction ran on another node, and rolls back if any
   * result differs.
   *
   * @param end the position after the last of them
   */
  ServerMessage replay(
      Request request, Resume resume, int begin, int end, OpenTransaction transaction)
      throws RefusedException {
    ActiveTransaction active = transaction.active();
    return inRequest(
        request,
        transaction,
        active::cancel,
        () -> {
          active.allow(resume.timeoutMillis());
          active.resume();
          attempts.refresh(request, active::cancel, NodeValueRule.PLACEHOLDER, active);
          for (int i = begin; i < end; i++) {
            ScriptStep step = resume.steps().get(i);
            transaction.results().setPosition(i);
            if (request.isOver()
                || !attempts.replaysIdentically(executeOf(resume, step), step, transaction)) {
              Conflict conflict = active.statements().conflictAt(i);
              transaction.rollback();
              return ConflictReports.ofResumption(
                  request,
                  step.calls().get(0).sql(),
                  conflict == null ? List.of() : conflict.tables());
            }
          }
          if (active.hasWritten()
              || resume.steps().stream().anyMatch(step -> !step.numbers().isEmpty())) {
            active.numbers().noteReplayed();
          }
          return database.done();
        });
  }

  /** Runs work as a request of the transaction, and repeats it after each wait for a lock. */
  ServerMessage inRequest(
      Request request,
      OpenTransaction transaction,
      Runnable interrupt,
      OpenTransaction.Locking<ServerMessage> work)
      throws RefusedException {
    try {
      transaction.beginRequest(request);
      ServerMessage answer = transaction.withLocks(request, interrupt, work);
      Failure ended = request.leave();
      // An aborted request normally gets the abort's error. But a Stepped answer means that its
      // statements are already part of the transaction, so the client must get their result.
      return ended == null || answer instanceof ServerMessage.Stepped ? answer : ended;
    } catch (TransactionLostException e) {
      transaction.ended();
      return ConflictReports.of(request, e, transaction.active(), database.topology());
    } catch (SQLException e) {
      return analysisFailed(e);
    } finally {
      request.leave();
      transaction.endRequest();
    }
  }

  private Failure analysisFailed(SQLException e) {
    LOG.error("the analysis of a statement failed", e);
    database.replica().readFailed(e);
    return Failures.unavailable("the analysis failed on this node: " + e.getMessage());
  }

  /**
   * Rebuilds the client's original request so that it can be replayed after a failover. Only the
   * fields that affect the result are restored.
   */
  static Execute executeOf(Resume resume, ScriptStep step) {
    return new Execute(
        resume.session(),
        0,
        resume.transaction(),
        null,
        resume.readOnly(),
        Expectation.ANY,
        step.keys(),
        step.fetchSize(),
        step.maxRows(),
        0,
        resume.consistency(),
        resume.appliedIndexMin(),
        resume.maxStalenessMillis(),
        RowsSeen.NONE,
        step.calls(),
        false,
        false,
        step.settings());
  }
}
