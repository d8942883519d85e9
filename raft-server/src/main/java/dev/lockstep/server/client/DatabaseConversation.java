package dev.lockstep.server.client;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ClientMessage.Fetch;
import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.ClientMessage.Ping;
import dev.lockstep.protocol.OpenConnection;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerPush;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.Topology;
import dev.lockstep.protocol.TransactionRequest.Resume;
import dev.lockstep.server.access.LoginOptions;
import dev.lockstep.server.query.Caller;
import dev.lockstep.server.query.OutdatedDump;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.query.StatementStatistics;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.RequestOutcome;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one connection's requests in order. Each request starts after the previous one is answered,
 * except that autocommit writes with cached plans are pipelined. Confined to the connection's event
 * loop, except where noted.
 */
final class DatabaseConversation implements Conversation {
  private static final Logger LOG = LoggerFactory.getLogger(DatabaseConversation.class);
  private static final Failure ENDED =
      Failures.statement(
          SqlState.ADMIN_SHUTDOWN, "terminating connection due to an operator's request");

  private final SharedComponents shared;
  private final Calls calls;
  private final ClientConnection connection;
  private final Hello hello;
  private final Caller caller;
  private final Supplier<ServerPush.FeedMoved> feed;
  private final long id;
  private final long cancelKey;
  private final long connectedMillis = System.currentTimeMillis();

  private final Deque<Request> waiting = new ArrayDeque<>();

  /** The request being executed, which all later requests wait for; null if there is none. */
  private volatile Request running;

  /**
   * The number of this connection's writes that were proposed to the Raft log and are not answered
   * yet.
   */
  private int proposed;

  /** The action to run once all proposed writes are answered, or null. */
  private Runnable whenQuiet;

  /** The most recent request other than a Ping, or null once that request is answered. */
  private volatile Request latest;

  /** The SQL of the last Execute, or null. */
  private volatile String latestSql;

  private volatile SessionId latestSession = SessionId.NONE;

  /** When the last request came, or was answered. */
  private volatile long stateSinceNanos = System.nanoTime();

  /** Whether an operator has terminated the connection, so that all further requests fail. */
  private volatile boolean ended;

  private volatile boolean gone;

  DatabaseConversation(
      SharedComponents shared,
      Calls calls,
      ClientConnection connection,
      Hello hello,
      Caller caller,
      Supplier<ServerPush.FeedMoved> feed,
      long id,
      long cancelKey) {
    this.shared = shared;
    this.calls = calls;
    this.connection = connection;
    this.hello = hello;
    this.caller = caller;
    this.feed = feed;
    this.id = id;
    this.cancelKey = cancelKey;
  }

  long id() {
    return id;
  }

  boolean isOfApplication() {
    return !(connection instanceof InternalClient)
        && !LoginOptions.NODE.equals(hello.properties().get("driver"));
  }

  @Override
  public boolean keepsApplicationWaiting() {
    return isOfApplication() && (running != null || proposed > 0);
  }

  Calls calls() {
    return calls;
  }

  @Override
  public void receive(Request request) {
    if (request.message() instanceof Ping ping) {
      // Answer a ping immediately instead of queueing it. Clients send pings during long requests,
      // and would otherwise get no reply until the request ends.
      request.answer(ended ? ENDED : calls.ping(ping));
      return;
    }
    // Set the abort handler before other threads can see the request. The request may be a retry of
    // a write that was already applied. Without the handler, a cancellation would report that write
    // as failed.
    request.outcome().await(why -> calls.endedBeforeCall(request, why));
    shared.conversations().requestBegan();
    latest = request;
    stateSinceNanos = request.arrivedNanos();
    if (request.message() instanceof Execute execute && !execute.calls().isEmpty()) {
      String sql = execute.calls().get(0).sql();
      latestSql =
          sql.length() <= StatementStatistics.TEXT_CHARACTERS_MAX
              ? sql
              : sql.substring(0, StatementStatistics.TEXT_CHARACTERS_MAX);
      latestSession = execute.session();
    }
    waiting.add(request);
    advance();
  }

  private void advance() {
    while (running == null && !gone && !waiting.isEmpty()) {
      running = waiting.poll();
      begin(running);
    }
  }

  private void begin(Request request) {
    if (ended) {
      shared.writes().outcomes().refuse(request, ENDED);
      return;
    }
    Failure refusal = calls.refusal(request.message());
    if (refusal == null && request.message() instanceof Execute execute) {
      refusal = OutdatedDump.refusal(hello, execute);
    }
    if (refusal != null) {
      calls.refused(request.message());
      request.answer(refusal);
      return;
    }
    Plan known = calls.knownPlan(request.message());
    if (known != null && !known.writes()) {
      // The request only reads, so remove the abort handler that checks whether a write was
      // applied. A cancelled read can fail at once.
      request.outcome().await();
    }
    limit(request);
    switch (calls.wayOf(request.message(), known)) {
      case PROPOSED -> {
        running = null;
        proposed++;
        call(request, known);
      }
      case DIRECT -> whenQuiet(() -> call(request, known));
      case BLOCKING -> whenQuiet(() -> onWorker(request, () -> call(request, known)));
    }
  }

  /** Runs the action after all earlier writes are answered, since it may depend on them. */
  private void whenQuiet(Runnable next) {
    if (proposed == 0) {
      next.run();
    } else {
      whenQuiet = next;
    }
  }

  private void onWorker(Request request, Runnable task) {
    connection.handOff(() -> {
      if (!shared.workers().execute(task)) {
        request.answer(Failures.busy("too many requests wait for a thread of this node"));
      }
    });
  }

  /** Executes a request, and ensures that it is answered even if execution throws. */
  private void call(Request request, Plan known) {
    try {
      ServerMessage answer = request.start() ? calls.answer(request, known) : null;
      if (answer != null) {
        if (shared.workers().hasBacklog()) {
          request.leaveSending();
        }
        request.answer(answer);
      }
    } catch (RefusedException e) {
      request.answer(e.failure());
    } catch (RuntimeException e) {
      failed(request, Failures.statement(SqlState.INTERNAL_ERROR, "internal error: " + e), e);
    } catch (OutOfMemoryError e) {
      failed(request, Failures.MEMORY_LOST, e);
    } catch (Error e) {
      failed(request, Failures.unavailable("this node failed: " + e), e);
      throw e;
    } finally {
      if (gone || ended) {
        // The connection has been closed or terminated. Release its resources again, because this
        // request may have begun a transaction after the first release.
        calls.release();
      }
    }
  }

  /**
   * Reports an unexpected exception to the client, and then logs it. Logging comes last because it
   * may run out of memory, which would leave the client without an answer.
   */
  private static void failed(Request request, Failure why, Throwable cause) {
    if (!request.answer(why)) {
      // The code that threw may have claimed the exclusive right to answer, which makes answer()
      // fail. Answer on its behalf, or the client would wait forever.
      request
          .outcome()
          .decide(
              cause instanceof OutOfMemoryError
                  ? Failures.UNANSWERED
                  : Failures.outcomeUnknown(cause.toString(), Topology.UNKNOWN));
    }
    LOG.error("request of type {} failed", request.message().type(), cause);
  }

  /**
   * Schedules the timeout of a request that runs statements, using the shorter of the client's and
   * the node's limits.
   */
  private void limit(Request request) {
    int wanted;
    if (request.message() instanceof Execute execute) {
      wanted = execute.timeoutMillis();
    } else if (request.message() instanceof Resume resume) {
      wanted = resume.timeoutMillis();
    } else if (request.message() instanceof Fetch) {
      wanted = 0;
    } else {
      return;
    }
    int own = shared.database().limits().statementMillisMax();
    int millis = wanted > 0 && own > 0 ? Math.min(wanted, own) : Math.max(wanted, own);
    if (millis > 0) {
      RequestOutcome outcome = request.outcome();
      outcome.limitedBy(
          shared
              .database()
              .timer()
              .schedule(() -> outcome.end(Failures.TIMED_OUT), millis, TimeUnit.MILLISECONDS));
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public void answered(Request request) {
    if (request.message() instanceof Ping) {
      return;
    }
    if (request == latest) {
      latest = null;
      stateSinceNanos = System.nanoTime();
    }
    shared.conversations().requestEnded();
    shared
        .answered()
        .answered(request, id, hello, calls.traits(), connection instanceof InternalClient);
    if (request == running) {
      running = null;
    } else {
      proposed--;
      if (proposed == 0 && whenQuiet != null) {
        Runnable next = whenQuiet;
        whenQuiet = null;
        next.run();
      }
    }
    advance();
  }

  @Override
  public ServerPush.FeedMoved feedMoved() {
    return feed.get();
  }

  @Override
  public ServerMessage tooLarge(Request request, String why) {
    return calls.tooLarge(request, why);
  }

  @Override
  public void disconnected() {
    gone = true;
    shared.conversations().ended(this);
    int unanswered = waiting.size() + proposed + (running == null ? 0 : 1);
    for (int i = 0; i < unanswered; i++) {
      shared.conversations().requestEnded();
    }
    whenQuiet = null;
    Failure why = Failures.unavailable("the client is gone");
    // The client is gone, but answer its queued requests anyway: a request frees its memory only
    // when it is answered.
    waiting.forEach(request -> request.answer(why));
    waiting.clear();
    Request present = present();
    if (present != null) {
      // Abort only this connection's request, not other attempts of the same write. The client may
      // already have resent the write on a new connection to learn its result.
      present.outcome().end(why);
    }
    calls.release();
  }

  // ---- from any thread

  /**
   * Returns the client if the cancel key matches, or else null. A login does not outlast its
   * connection, so a connection that has none of its own passes none on.
   */
  Caller callerFor(long key) {
    return key == cancelKey && !ended && !caller.isBeside() ? caller : null;
  }

  /** Cancels the current request if the cancel key matches. */
  void cancel(long key) {
    if (key == cancelKey) {
      endPresent(
          Failures.statement(SqlState.QUERY_CANCELED, "canceling statement due to user request"));
    }
  }

  /** Aborts the current request, unless its outcome is already decided. */
  private void endPresent(Failure why) {
    Request request = present();
    if (request != null) {
      shared.writes().outcomes().end(request, why);
    }
  }

  /** The request that is being carried out, or null. */
  private Request present() {
    Request present = running;
    // A write that has been proposed to the Raft log no longer counts as running, so fall back to
    // the latest request. Aborting that write still matters if the replicas do not execute it, for
    // example because it is too costly.
    return present == null ? latest : present;
  }

  /** Describes the connection for monitoring. */
  OpenConnection connectionView(long nanoTime) {
    String sql = latestSql;
    return new OpenConnection(
        id,
        hello.properties().getOrDefault("ApplicationName", ""),
        hello.user(),
        connection.peer(),
        connectedMillis,
        latestSession,
        latest != null,
        sql == null ? null : StatementStatistics.withoutLiterals(sql),
        TimeUnit.NANOSECONDS.toMillis(nanoTime - stateSinceNanos));
  }

  /**
   * Cancels the current request at an operator's command.
   *
   * @param whole whether to also end the client's transaction and session, and fail all its further
   *     requests. The socket stays open, because the driver would simply reconnect if it were
   *     closed
   */
  void end(boolean whole) {
    if (!whole) {
      endPresent(
          Failures.statement(
              SqlState.QUERY_CANCELED, "canceling statement due to an operator's request"));
      return;
    }
    ended = true;
    endPresent(ENDED);
    connection.execute(calls::release);
    shared.writes().closeSession(latestSession);
  }

  /**
   * Enforces idle timeouts, and interrupts the current request again if it is still running after
   * an earlier interrupt. Call periodically.
   */
  void sweep(long nanoTime) {
    Request present = running;
    if (present != null) {
      present.outcome().interruptAgain();
      if (shared.database().transactions().isHanging()) {
        present.outcome().abandon();
      }
    }
    calls.sweep(nanoTime);
  }
}
