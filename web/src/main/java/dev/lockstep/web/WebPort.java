package dev.lockstep.web;

import dev.lockstep.server.web.WebOptions;
import dev.lockstep.server.web.WebProvider;
import dev.lockstep.web.console.Console;
import dev.lockstep.web.demo.FailoverDemo;
import dev.lockstep.web.demo.NodeControl;
import dev.lockstep.web.events.EventRoutes;
import dev.lockstep.web.hrana.Hrana;
import dev.lockstep.web.hrana.TimestampFormat;
import dev.lockstep.web.server.ClusterAddress;
import dev.lockstep.web.server.WaitingConnections;
import dev.lockstep.web.server.WebLimits;
import dev.lockstep.web.server.WebServer;
import dev.lockstep.web.server.WebService;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/**
 * A running HTTP server (the web port) that serves the browser console, SQL over HTTP and
 * server-sent events. Thread-safe.
 */
public final class WebPort implements WebProvider.OpenPort {
  private final WebServer server;

  private WebPort(WebServer server) {
    this.server = server;
  }

  /**
   * Opens the port. The cluster need not run yet.
   *
   * @throws java.net.BindException if the port is in use, or the address is not this machine's
   */
  public static WebPort open(WebOptions options, ClusterAddress cluster) throws IOException {
    return open(options, cluster, WebLimits.DEFAULT);
  }

  static WebPort open(WebOptions options, ClusterAddress cluster, WebLimits limits)
      throws IOException {
    return start(options, cluster, limits, new Console(cluster, null));
  }

  /** Opens a port whose console can also send sample traffic, and stop and start the nodes. */
  public static WebPort openForDevelopment(
      WebOptions options, ClusterAddress cluster, NodeControl nodes) throws IOException {
    return start(
        options, cluster, WebLimits.DEFAULT, new Console(cluster, new FailoverDemo(nodes)));
  }

  private static WebPort start(
      WebOptions options, ClusterAddress cluster, WebLimits limits, Console console)
      throws IOException {
    WaitingConnections waiting = new WaitingConnections(limits);
    TimestampFormat timestamps =
        options.zonedTimestamps() ? TimestampFormat.ZONED : TimestampFormat.PLAIN;
    List<WebService> services =
        List.of(
            new Hrana(limits, waiting, timestamps), new EventRoutes(waiting, timestamps), console);
    return new WebPort(WebServer.start(options, limits, cluster, services));
  }

  @Override
  public URI uri() {
    return server.uri();
  }

  public int port() {
    return uri().getPort();
  }

  @Override
  public void close() {
    server.close();
  }

  /** Opens the port for {@code lockstep start} and {@code lockstep web}. */
  public static final class Provider implements WebProvider {
    @Override
    public OpenPort open(WebOptions options, List<String> nodes, Path authority)
        throws IOException {
      return WebPort.open(options, new ClusterAddress(nodes, authority));
    }
  }
}
