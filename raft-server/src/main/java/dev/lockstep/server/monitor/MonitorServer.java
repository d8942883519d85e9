package dev.lockstep.server.monitor;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.lockstep.server.metrics.MetricsCollector;
import dev.lockstep.server.node.NodeHealth;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /metrics} and the checks below {@code /health} over HTTP, on its own threads. This
 * server starts before the rest of the node, so that monitoring can see that the node is still
 * starting. Thread-safe.
 */
public final class MonitorServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MonitorServer.class);
  private static final int THREADS = 4;

  /** The timeout for reading a request and for writing a response. */
  private static final String SECONDS_MAX = "10";

  private static final String CONNECTIONS_MAX = "64";

  /**
   * How long the readiness check waits for the node to catch up. The value is below Kubernetes'
   * probe timeout of one second.
   */
  private static final int LAG_MILLIS_MAX = 800;

  private final Optional<MetricsCollector> metrics;
  private final HttpServer server;
  private final ExecutorService threads;

  /** The node's health checks; null until the node has started. */
  private volatile ClusterWatch watch;

  private MonitorServer(HttpServer server, Optional<MetricsCollector> metrics) {
    this.server = server;
    this.metrics = metrics;
    AtomicInteger number = new AtomicInteger();
    this.threads =
        Executors.newFixedThreadPool(
            THREADS,
            task -> DaemonThreads.create("lockstep-http-" + number.incrementAndGet(), task));
  }

  /**
   * Starts the server, which reports "starting" until {@link #serve} is called.
   *
   * @param port the port to bind, or 0 for any free port
   * @throws BindException if the port is in use or the address is not local; the message says which
   */
  public static MonitorServer open(String host, int port, Optional<MetricsCollector> metrics)
      throws IOException {
    limit("sun.net.httpserver.maxReqTime", SECONDS_MAX);
    limit("sun.net.httpserver.maxRspTime", SECONDS_MAX);
    limit("jdk.httpserver.maxConnections", CONNECTIONS_MAX);
    InetSocketAddress address = new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw new BindException("HTTP address " + host + ": unknown host");
    }
    HttpServer server;
    try {
      server = HttpServer.create(address, 0);
    } catch (BindException e) {
      BindException failure =
          new BindException(
              "HTTP port " + port + " at " + host + " cannot be used: " + e.getMessage());
      failure.initCause(e);
      throw failure;
    }
    MonitorServer monitor = new MonitorServer(server, metrics);
    server.setExecutor(monitor.threads);
    server.createContext("/", exchange -> monitor.answer(exchange));
    server.start();
    LOG.info("metrics and health at http://{}:{}", host, monitor.port());
    return monitor;
  }

  /** Sets a limit of the JDK's HTTP server, unless the system property is already set. */
  private static void limit(String property, String value) {
    if (System.getProperty(property) == null) {
      System.setProperty(property, value);
    }
  }

  public int port() {
    return server.getAddress().getPort();
  }

  /** Starts reporting the node's health. */
  public void serve(ClusterWatch node) {
    watch = node;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      if (!exchange.getRequestMethod().matches("GET|HEAD")) {
        send(exchange, 405, "text/plain", "only GET and HEAD\n");
        return;
      }
      switch (path) {
        case "/metrics" -> {
          if (metrics.isPresent()) {
            send(exchange, 200, "text/plain; version=0.0.4", metrics.get().text());
          } else {
            send(exchange, 404, "text/plain", "lockstep-metrics is not on the class path\n");
          }
        }
        case "/health/live" -> {
          NodeHealth now = checkHealth(node -> node.health(0));
          send(exchange, now == null || now.live(), now);
        }
        case "/health/ready" -> {
          NodeHealth now = checkHealth(node -> node.health(LAG_MILLIS_MAX));
          send(exchange, now != null && now.ready(), now);
        }
        case "/health/caught-up" -> {
          NodeHealth now = checkHealth(node -> node.healthOfAllCopies(LAG_MILLIS_MAX));
          send(exchange, now != null && now.ready(), now);
        }
        default ->
            send(
                exchange,
                404,
                "text/plain",
                "/metrics, /health/live, /health/ready and /health/caught-up are here\n");
      }
    } catch (RuntimeException e) {
      LOG.warn("{} was not answered", exchange.getRequestURI(), e);
    }
  }

  /** Checks the node's health. Returns null while the node is starting. */
  private NodeHealth checkHealth(Function<ClusterWatch, NodeHealth> check) {
    ClusterWatch node = watch;
    try {
      return node == null ? null : check.apply(node);
    } catch (RuntimeException e) {
      LOG.debug("the node's status is not available", e);
      return new NodeHealth(true, false, List.of("the node's parts are being replaced"));
    }
  }

  private static void send(HttpExchange exchange, boolean good, NodeHealth now) throws IOException {
    List<String> reasons = now == null ? List.of("the node is starting") : now.reasons();
    StringBuilder json = new StringBuilder("{\"status\":\"");
    json.append(good ? reasons.isEmpty() ? "up" : "degraded" : "down").append("\",\"reasons\":[");
    for (int i = 0; i < reasons.size(); i++) {
      json.append(i == 0 ? "" : ",");
      quote(reasons.get(i), json);
    }
    send(exchange, good ? 200 : 503, "application/json", json.append("]}\n").toString());
  }

  private static void quote(String text, StringBuilder out) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (character == '"' || character == '\\') {
        out.append('\\').append(character);
      } else if (character < ' ') {
        out.append(String.format("\\u%04x", (int) character));
      } else {
        out.append(character);
      }
    }
    out.append('"');
  }

  private static void send(HttpExchange exchange, int code, String type, String text)
      throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(code, -1);
      return;
    }
    exchange.sendResponseHeaders(code, body.length);
    exchange.getResponseBody().write(body);
  }

  /** Closes the port and ends the threads. Idempotent. */
  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
