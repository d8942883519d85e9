package dev.lockstep.server.cli.start;

import dev.lockstep.server.cli.common.Range;
import dev.lockstep.server.metrics.MetricsCollector;
import dev.lockstep.server.monitor.ClusterWatch;
import dev.lockstep.server.monitor.MonitorServer;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.NodeStartException.Reason;
import dev.lockstep.server.node.runtime.HostedDatabase;
import java.io.IOException;
import java.net.BindException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The options for the HTTP port that serves the node's metrics and health checks. */
final class MonitorFlags {
  private static final int PORT_MAX = 65_535;

  @Option(
      names = "--http-port",
      defaultValue = "0",
      paramLabel = "PORT",
      description =
          "Port for /metrics (Prometheus) and the checks below /health; 0 for none."
              + " Default: ${DEFAULT-VALUE}.")
  private int port;

  @Option(
      names = "--http-bind",
      defaultValue = "127.0.0.1",
      paramLabel = "ADDRESS",
      description =
          "Address for the HTTP port. It has no password: everybody who reaches it can read the"
              + " metrics. Default: ${DEFAULT-VALUE}.")
  private String bind;

  /**
   * Opens the monitoring port, unless {@code --http-port} is 0.
   *
   * @throws IllegalArgumentException if the port number is out of range; the message names the
   *     option
   * @throws NodeStartException if the port cannot be bound
   */
  Opening open(Optional<MetricsCollector> metrics) throws NodeStartException {
    if (Range.check("--http-port", port, 0, PORT_MAX) == 0) {
      return new Opening(null, metrics);
    }
    try {
      return new Opening(MonitorServer.open(bind, port, metrics), metrics);
    } catch (BindException e) {
      throw new NodeStartException(Reason.ADDRESS_NOT_AVAILABLE, e.getMessage(), e);
    } catch (IOException e) {
      throw new NodeStartException(
          Reason.FAILED, "HTTP port " + port + " at " + bind + ": " + e.getMessage(), e);
    }
  }

  /** Holds the monitoring port during startup, and closes it if the node fails to start. */
  static final class Opening implements AutoCloseable {
    private final MonitorServer server;
    private final Optional<MetricsCollector> metrics;
    private boolean served;

    private Opening(MonitorServer server, Optional<MetricsCollector> metrics) {
      this.server = server;
      this.metrics = metrics;
    }

    /**
     * Starts serving the started node's metrics and health. The port then stays open until the
     * process exits.
     */
    void serve(LockstepNode node) {
      served = true;
      metrics.ifPresent(found -> found.of(() -> node.status().values()));
      metrics.ifPresent(found -> found.ofOtherDatabases(() -> otherStatuses(node)));
      if (server != null) {
        ClusterWatch watch = new ClusterWatch(node);
        metrics.ifPresent(found -> found.ofProblems(watch::problems));
        server.serve(watch);
      }
    }

    private static Map<String, Supplier<Map<String, String>>> otherStatuses(LockstepNode node) {
      Map<String, Supplier<Map<String, String>>> statuses = new HashMap<>();
      for (HostedDatabase hosted : node.databases().all()) {
        if (!hosted.isFirst()) {
          statuses.put(
              hosted.name(),
              () -> hosted.current().map(open -> open.status().values()).orElse(Map.of()));
        }
      }
      return statuses;
    }

    @Override
    public void close() {
      if (server != null && !served) {
        server.close();
      }
    }
  }
}
