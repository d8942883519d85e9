package dev.lockstep.web.console;

import dev.lockstep.protocol.Topology;
import dev.lockstep.server.health.MemberStatus;
import dev.lockstep.server.health.StatusProbe;
import dev.lockstep.server.history.HistoryReport;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Polls the status of one cluster member for a {@link StatusPoller}, whose lock guards all calls.
 * At most one request is in flight, and only that request uses the connection.
 */
final class PolledNode implements AutoCloseable {
  private final String id;
  private final StatusProbe probe;
  private CompletableFuture<Status> request = CompletableFuture.completedFuture(null);

  /** The node's most recent status; null until the first status request completes. */
  private volatile Status latest;

  /**
   * The result of a status request.
   *
   * @param members the cluster members known to the node; empty if the node did not respond
   */
  record Status(MemberStatus report, long membersVersion, List<Topology.Member> members) {}

  PolledNode(String id, StatusProbe probe) {
    this.id = id;
    this.probe = probe;
  }

  /**
   * Requests the node's status. If no response arrives within {@code waitMillis} and a previous
   * status exists, the future completes with the previous status.
   */
  CompletableFuture<Status> ask(Executor threads, long waitMillis) {
    Status previous = latest;
    if (request.isDone()) {
      request = CompletableFuture.supplyAsync(this::fetch, threads);
    }
    return previous == null
        ? request
        : request.copy().completeOnTimeout(previous, waitMillis, TimeUnit.MILLISECONDS);
  }

  /** Requests the cluster's history, as soon as the connection is free. */
  CompletableFuture<HistoryReport> askHistory(Executor threads, long afterMillis) {
    CompletableFuture<HistoryReport> history =
        request.thenApplyAsync(
            status -> {
              try {
                return probe.history(afterMillis);
              } catch (IOException e) {
                throw new CompletionException(e);
              }
            },
            threads);
    // A status request that arrives meanwhile shares this future, and needs fresh counters.
    request = history.handleAsync((report, failure) -> fetch(), threads);
    return history;
  }

  private Status fetch() {
    MemberStatus report = probe.report(id);
    long version = report.number("members.version");
    latest = new Status(report, version, report.answers() ? members(version) : List.of());
    return latest;
  }

  private List<Topology.Member> members(long version) {
    if (latest == null || latest.membersVersion() != version) {
      // Reconnect to refresh the member list, which a node sends in the connection handshake.
      probe.close();
    }
    try {
      return probe.members();
    } catch (IOException e) {
      // Ignore the error: the next status request reports why the node does not answer.
      return List.of();
    }
  }

  /** Closes the connection as soon as no request uses it. Does not block. */
  @Override
  public void close() {
    request = request.whenComplete((status, failure) -> probe.close());
  }
}
