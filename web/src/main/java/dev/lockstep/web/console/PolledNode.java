package dev.lockstep.web.console;

import dev.lockstep.protocol.Topology;
import dev.lockstep.server.cli.admin.ClusterReport;
import dev.lockstep.server.cli.admin.StatusProbe;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * One member of a {@link StatusPoller}, whose lock guards all calls. At most one request is under
 * way, and only that request uses the probe.
 */
final class PolledNode implements AutoCloseable {
  private final String id;
  private final StatusProbe probe;
  private CompletableFuture<Status> request = CompletableFuture.completedFuture(null);

  /** Null until the first request has ended. */
  private volatile Status latest;

  /**
   * The outcome of a request.
   *
   * @param members as the node knows them; empty if it does not answer
   */
  record Status(ClusterReport.Member report, long membersVersion, List<Topology.Member> members) {}

  PolledNode(String id, StatusProbe probe) {
    this.id = id;
    this.probe = probe;
  }

  /** Completes with a new status, or after the wait with the previous one if there is any. */
  CompletableFuture<Status> ask(Executor threads, long waitMillis) {
    Status previous = latest;
    if (request.isDone()) {
      request = CompletableFuture.supplyAsync(this::fetch, threads);
    }
    return previous == null
        ? request
        : request.copy().completeOnTimeout(previous, waitMillis, TimeUnit.MILLISECONDS);
  }

  private Status fetch() {
    ClusterReport.Member report = probe.report(id);
    long version = report.number("members.version");
    latest = new Status(report, version, report.answers() ? members(version) : List.of());
    return latest;
  }

  private List<Topology.Member> members(long version) {
    if (latest == null || latest.membersVersion() != version) {
      // A node lists the members when it greets a new connection.
      probe.close();
    }
    try {
      return probe.members();
    } catch (IOException e) {
      // The next request reports why the node does not answer.
      return List.of();
    }
  }

  /** Closes the connection as soon as no request uses it. Does not block. */
  @Override
  public void close() {
    request = request.whenComplete((status, failure) -> probe.close());
  }
}
