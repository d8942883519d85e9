package dev.lockstep.server.client;

import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.crash.CrashRecord;
import dev.lockstep.server.crash.CrashReports;
import dev.lockstep.server.crash.Run;
import dev.lockstep.server.crash.Verdict;
import dev.lockstep.server.query.StatementStatistics;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.NodeStatuses;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Refuses the statements that have killed nodes. Owns one database's {@link CrashRecord}, and
 * fetches those of the others on a short-lived thread {@code lockstep-ask-crashes}. Thread-safe.
 */
final class CrashGuard implements ReplicaListener, AutoCloseable {
  /** The shortest interval of polls, however many requests wait. */
  private static final long POLL_MILLIS = 100;

  private final ServedDatabase database;
  private final NodeStatuses others;
  private final CrashRecord record;
  private final CrashReports reports;

  /** Completes when the latest poll has ended. Guarded by {@code this}, as are the next fields. */
  private CompletableFuture<Void> poll = CompletableFuture.completedFuture(null);

  private long nextPollNanos = System.nanoTime();
  private Thread poller;
  private boolean closed;

  private CrashGuard(ServedDatabase database, NodeStatuses others) {
    String node = database.options().nodeId();
    this.database = database;
    this.others = others;
    this.reports = new CrashReports(node, System.nanoTime());
    this.record =
        new CrashRecord(
            database.options().crashRecord(),
            node,
            StatementStatistics::withoutLiterals,
            System::currentTimeMillis);
  }

  static CrashGuard open(ServedDatabase database, NodeStatuses others) {
    CrashGuard guard = new CrashGuard(database, others);
    guard.reports.leaderIs(database.log().status().leader(), System.nanoTime());
    database.replica().addListener(guard);
    return guard;
  }

  @Override
  public void leadershipGained(long term) {
    leaderChanged(database.options().nodeId(), term);
  }

  @Override
  public void leaderChanged(String leader, long term) {
    reports.leaderIs(leader, System.nanoTime());
  }

  /**
   * Gives the request its {@link Request#run run}. Blocks while a missing crash record could change
   * the verdict.
   *
   * @throws RefusedException if the statement is fatal, or the request is aborted while it waits
   */
  void admit(Request request) throws RefusedException {
    Run run = record.runOf(request.message());
    if (reports.isUninformed() || run.verdict().kind() != Verdict.Kind.CLEAR) {
      awaitReports(request, run);
      Verdict verdict = run.verdict();
      if (verdict.kind() == Verdict.Kind.FATAL) {
        throw new RefusedException(
            Failures.statement(
                SqlState.STATEMENT_TOO_COMPLEX,
                "the statement probably needs too much memory or stack. It is refused for up to"
                    + " ten minutes, because "
                    + verdict.reason()));
      }
    }
    request.setRun(run);
  }

  private void awaitReports(Request request, Run run) throws RefusedException {
    long since = System.nanoTime();
    while (reports.mustWait(run, database.leads(), since, System.nanoTime())) {
      request.await(poll(), POLL_MILLIS);
      request.check();
      RefusedException.throwIfAny(database.unavailable());
    }
  }

  /**
   * Starts a poll, unless one is running or it is too early. Returns a future for the poll's end,
   * which never completes if it was too early.
   */
  private synchronized CompletableFuture<Void> poll() {
    if (poll.isDone()) {
      long now = System.nanoTime();
      if (closed || now - nextPollNanos < 0) {
        return new CompletableFuture<>();
      }
      nextPollNanos = now + TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS);
      CompletableFuture<Void> ended = new CompletableFuture<>();
      poller = DaemonThreads.create("lockstep-ask-crashes", () -> askOthers(ended));
      poller.start();
      poll = ended;
    }
    return poll.copy();
  }

  private void askOthers(CompletableFuture<Void> ended) {
    try {
      long begun = System.nanoTime();
      Map<String, Map<String, String>> statuses = new HashMap<>();
      others.ask().forEach((node, status) -> statuses.put(node, status.values()));
      // Merge first, or a waiting request would go on without the suspects that it waited for.
      record.merge(statuses.values());
      reports.polled(begun, statuses, database.membership().members().size());
    } finally {
      ended.complete(null);
    }
  }

  /** Forgets old crashes, and asks for new ones. Call periodically; does not block. */
  void sweep(long nanoTime) {
    // No election announces a follower's crash, but this node may have finished its suspects. The
    // comparison of clocks fetches the statuses within about a minute of a restart.
    record.merge(others.latest().values().stream().map(PeerStatus::values).toList());
    reports.expire(nanoTime);
    if (reports.isPollDue(record.hasSuspects(), nanoTime)) {
      poll();
    }
  }

  void describe(Map<String, String> values) {
    reports.describe(values);
    record.describe(values);
  }

  /** Deletes the record, and waits for a running poll, which takes a second at most. */
  @Override
  public void close() {
    record.close();
    Thread last;
    synchronized (this) {
      closed = true;
      last = poller;
    }
    try {
      if (last != null) {
        last.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
