package dev.lockstep.web.demo;

import dev.lockstep.web.server.Account;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.WebExchange;
import java.io.IOException;

/** Handles the requests of the failover demonstration. The caller checks rights. Thread-safe. */
public final class FailoverDemo implements AutoCloseable {
  private final NodeControl nodes;

  /** Keeps two requests from stopping the last two nodes at once. */
  private final Object stopLock = new Object();

  /** The latest run, or null before the first. Replaced under this object's lock. */
  private volatile SampleTraffic traffic;

  public FailoverDemo(NodeControl nodes) {
    this.nodes = nodes;
  }

  /** Responds with the state of the nodes and of the traffic. */
  public void report(WebExchange exchange) throws IOException {
    SampleTraffic latest = traffic;
    exchange.respondJson(json -> {
      json.writeStartObject();
      json.writeObjectFieldStart("running");
      for (String id : nodes.ids()) {
        json.writeBooleanField(id, nodes.isRunning(id));
      }
      json.writeEndObject();
      if (latest != null) {
        json.writeFieldName("traffic");
        latest.writeTo(json);
      }
      json.writeEndObject();
    });
  }

  public void startTraffic(WebExchange exchange) throws IOException {
    startUnlessRunning(exchange.account());
    report(exchange);
  }

  private synchronized void startUnlessRunning(Account account) {
    if (traffic == null || !traffic.isRunning()) {
      traffic = SampleTraffic.start(account);
    }
  }

  public void stopTraffic(WebExchange exchange) throws IOException {
    if (traffic != null) {
      traffic.stop();
    }
    report(exchange);
  }

  public void startNode(WebExchange exchange) throws IOException, HttpException {
    nodes.start(requestedNode(exchange));
    report(exchange);
  }

  public void stopNode(WebExchange exchange) throws IOException, HttpException {
    String id = requestedNode(exchange);
    synchronized (stopLock) {
      if (nodes.ids().stream().noneMatch(other -> !other.equals(id) && nodes.isRunning(other))) {
        throw new HttpException(
            409,
            "LAST_NODE",
            "the last node keeps running, because the console needs it to check logins");
      }
      nodes.kill(id);
    }
    report(exchange);
  }

  private String requestedNode(WebExchange exchange) throws HttpException {
    String id = exchange.json().string("node");
    if (!nodes.ids().contains(id)) {
      throw new HttpException(400, "UNKNOWN_NODE", "this process has no such node");
    }
    return id;
  }

  @Override
  public void close() {
    if (traffic != null) {
      traffic.close();
    }
  }
}
