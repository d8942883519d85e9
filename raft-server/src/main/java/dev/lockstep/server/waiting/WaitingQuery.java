package dev.lockstep.server.waiting;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.thread.ProcessorTime;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A query with a WAIT clause, which is rerun until its result ends the wait. Between runs it holds
 * neither a worker thread nor a SQLite connection. Thread-safe; at most one thread runs the query
 * at a time.
 */
final class WaitingQuery {
  private static final Logger LOG = LoggerFactory.getLogger(WaitingQuery.class);

  /**
   * The life cycle of a waiting query. It goes from RUNNING to PARKED (waiting for a write), to
   * WOKEN (waiting to be rerun), and back to RUNNING. Any state can lead to ENDED.
   */
  private enum State {
    RUNNING,
    PARKED,
    WOKEN,
    ENDED
  }

  private final WaitingQueries owner;
  private final ServedDatabase database;
  private final WaitingQueries.Client client;
  private final Request request;
  private final Execute execute;
  private final WaitCondition condition;
  private final long arrivedNanos;
  private final long deadlineNanos;

  /** The query's execution plan. Confined to the thread that runs the query. */
  private Plan plan;

  // The query's current state. This field and the following fields are guarded by this object's
  // lock.
  private State state = State.RUNNING;
  private boolean wokenWhileRunning;

  /**
   * Whether the next run must first wait until this node's data is as recent as the client's read
   * consistency requires. The first run always does. Most reruns need not, because their data is at
   * least as recent as the first run's.
   */
  private boolean needsFreshness = true;

  private long parkedNanos;

  /** The processor time of the last rerun; 0 before the first. */
  private long rerunCostNanos;

  /** The task that wakes the query at its deadline; null until the query is first parked. */
  private Future<?> expiry;

  private Future<?> backoff;

  WaitingQuery(
      WaitingQueries owner,
      ServedDatabase database,
      WaitingQueries.Client client,
      Request request,
      Plan plan)
      throws RefusedException {
    this.owner = owner;
    this.database = database;
    this.client = client;
    this.request = request;
    this.execute = (Execute) request.message();
    this.plan = plan;
    this.condition =
        new WaitCondition(plan.waitClause(), execute.calls().get(0).parameterRows().get(0));
    this.arrivedNanos = request.arrivedNanos();
    this.deadlineNanos = arrivedNanos + condition.nanos();
  }

  /**
   * Runs the query once. Returns the response for the client, or null if the query has to keep
   * waiting for a write.
   */
  ServerMessage run() throws RefusedException {
    boolean parked = false;
    try {
      long startNanos = ProcessorTime.nanos();
      ServerMessage answer = read();
      if (answer == null) {
        updateTimeout(false);
        request.leaveSending();
        request.park(this::aborted);
        park(ProcessorTime.nanos() - startNanos);
        parked = true;
      }
      return answer;
    } finally {
      if (!parked) {
        end();
      }
    }
  }

  private ServerMessage read() throws RefusedException {
    if (plan.schemaVersion() != database.analyzer().schemaVersion()) {
      plan = client.statements().plan(request, execute, Plan.Purpose.AUTOCOMMIT);
    }
    boolean expired = System.nanoTime() - deadlineNanos >= 0;
    if (!expired) {
      owner.watch(this, plan);
    }
    RefusedException.throwIfAny(client.permissions().refusal(execute));
    // When the wait times out, check again that this node is up to date. A node that is partitioned
    // from the cluster could otherwise wrongly report that nothing has changed.
    boolean fresh = takeNeedsFreshness() || expired;
    return client
        .reads()
        .read(
            request,
            execute,
            plan,
            fresh,
            (executed, results) -> condition.answer(executed, results, expired));
  }

  private synchronized boolean takeNeedsFreshness() {
    boolean needed = needsFreshness;
    needsFreshness = false;
    return needed;
  }

  private synchronized void park(long costNanos) {
    if (state == State.ENDED) {
      return;
    }
    state = State.PARKED;
    parkedNanos = System.nanoTime();
    if (expiry == null) {
      expiry =
          database.timer().schedule(this::wake, deadlineNanos - parkedNanos, TimeUnit.NANOSECONDS);
    } else {
      rerunCostNanos = costNanos;
    }
    if (wokenWhileRunning) {
      wokenWhileRunning = false;
      wake();
    }
  }

  /** Makes the query run again. Does not block. */
  synchronized void wake() {
    if (state == State.RUNNING) {
      wokenWhileRunning = true;
    } else if (state == State.PARKED) {
      state = State.WOKEN;
      long dueNanos = parkedNanos + RerunScheduler.backoffNanos(rerunCostNanos, owner.enterWoken());
      long now = System.nanoTime();
      backoff = owner.schedule(this::rerun, Math.min(dueNanos - now, deadlineNanos - now));
    }
  }

  /**
   * Reruns the query, first checking that this node is as up to date as the client's read
   * consistency requires. The check fails if this node is partitioned from the cluster.
   */
  synchronized void checkFreshness() {
    needsFreshness = true;
    wake();
  }

  private void rerun() {
    if (!request.start()) {
      end();
      return;
    }
    try {
      moveTo(State.RUNNING);
      request.restartTimings();
      updateTimeout(true);
      ServerMessage answer = run();
      if (answer != null) {
        request.answer(answer);
      }
    } catch (RefusedException e) {
      request.answer(e.failure());
    } catch (OutOfMemoryError e) {
      failed(Failures.MEMORY_LOST, e);
    } catch (RuntimeException | Error e) {
      failed(Failures.statement(SqlState.INTERNAL_ERROR, "internal error: " + e), e);
    }
  }

  private void failed(Failure why, Throwable cause) {
    end();
    request.answer(why);
    LOG.error("a waiting query failed", cause);
  }

  /**
   * Reschedules the request's timeout when a run starts or ends. The client's timeout covers the
   * whole request, including the waiting. The node's statement timeout applies to each run
   * separately.
   */
  private void updateTimeout(boolean running) {
    int nodeMillis = database.limits().statementMillisMax();
    if (nodeMillis == 0) {
      return;
    }
    long millis = running ? nodeMillis : Long.MAX_VALUE;
    if (execute.timeoutMillis() > 0) {
      long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - arrivedNanos);
      millis = Math.min(millis, execute.timeoutMillis() - elapsedMillis);
    }
    Runnable timeOut = () -> abort(Failures.TIMED_OUT);
    request
        .outcome()
        .limitedBy(
            millis == Long.MAX_VALUE
                ? null
                : database.timer().schedule(timeOut, millis, TimeUnit.MILLISECONDS));
  }

  void abort(Failure why) {
    request.outcome().end(why);
  }

  /**
   * Fails the request when it is cancelled, times out or loses its client between two runs of the
   * query.
   */
  private void aborted(Failure why) {
    end();
    request.restartTimings();
    request.outcome().decide(why);
  }

  /** Whether the query is between two runs. */
  synchronized boolean isParked() {
    return state == State.PARKED || state == State.WOKEN;
  }

  /** Ends the query: stops watching its tables for writes, and cancels its timers. Idempotent. */
  private synchronized void end() {
    moveTo(State.ENDED);
    owner.remove(this);
    if (expiry != null) {
      expiry.cancel(false);
    }
    if (backoff != null) {
      backoff.cancel(false);
    }
  }

  private synchronized void moveTo(State next) {
    if (state == State.WOKEN) {
      owner.leaveWoken();
    }
    state = next;
  }
}
