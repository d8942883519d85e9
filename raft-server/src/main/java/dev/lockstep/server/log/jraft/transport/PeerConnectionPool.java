package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.util.Endpoint;
import dev.lockstep.server.log.RepeatedTask;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledFuture;

/**
 * Keeps one connection to each other member, opening it on first use and reopening it after a loss.
 * All connections share one event loop. Thread-safe.
 */
final class PeerConnectionPool {
  private final MemberOptions options;
  private final PeerConnection.Use use;
  private final EventLoop eventLoop;
  private final Opened whenOpen;
  private final Map<Endpoint, PeerConnection> connections = new ConcurrentHashMap<>();
  private final ScheduledFuture<?> timeoutCheck;
  private volatile boolean closed;

  /** Called on the event loop when a connection has opened. */
  interface Opened {
    void to(Endpoint member);
  }

  /**
   * Creates an empty pool and starts its periodic check for timed-out calls.
   *
   * @param checkMillis the interval between those checks
   */
  PeerConnectionPool(
      MemberOptions options, PeerConnection.Use use, int checkMillis, Opened whenOpen) {
    this.options = options;
    this.use = use;
    this.eventLoop = options.server().eventLoop();
    this.whenOpen = whenOpen;
    this.timeoutCheck =
        RepeatedTask.schedule(
            eventLoop, checkMillis, "the timeout check of requests to members", this::failLate);
  }

  EventLoop eventLoop() {
    return eventLoop;
  }

  private void failLate() {
    long now = System.nanoTime();
    connections.values().forEach(connection -> connection.failLate(now));
  }

  /** Returns the existing connection to a member, or null. */
  PeerConnection known(Endpoint to) {
    return connections.get(to);
  }

  /**
   * Returns the connection to a member, and starts connecting if necessary. The connection may not
   * be open yet.
   */
  PeerConnection to(Endpoint to) {
    PeerConnection known = connections.get(to);
    if (known != null && !known.isClosed()) {
      return known;
    }
    PeerConnection made =
        connections.compute(
            to, (key, other) -> other == null || other.isClosed() ? begin(to) : other);
    if (closed) {
      made.close("this member is closed");
    }
    return made;
  }

  private PeerConnection begin(Endpoint to) {
    return options
        .server()
        .connect(
            eventLoop,
            use,
            options.greeting(),
            to,
            options.getRpcConnectTimeoutMs(),
            () -> whenOpen.to(to));
  }

  List<PeerConnection> open() {
    return connections.values().stream().filter(PeerConnection::isOpen).toList();
  }

  /**
   * Checks again that each connected peer belongs to this member's cluster, and disconnects those
   * that do not. Called when this member's cluster identity has changed.
   */
  void verifyClusterIdentity() {
    connections.values().forEach(PeerConnection::verifyClusterIdentity);
  }

  void hangUp(Endpoint to) {
    PeerConnection connection = connections.remove(to);
    if (connection != null) {
      connection.close("this member has hung up");
    }
  }

  /** Closes all connections without blocking. */
  void close() {
    closed = true;
    timeoutCheck.cancel(false);
    connections.values().forEach(connection -> connection.close("this member is closed"));
  }
}
