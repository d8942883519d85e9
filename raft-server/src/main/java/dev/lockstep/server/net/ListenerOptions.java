package dev.lockstep.server.net;

import dev.lockstep.server.tls.NodeTls;

/**
 * The address and limits of the client listener.
 *
 * @param host the address to bind
 * @param port the port to bind, or 0 for any free port
 * @param connectionsMax the maximum number of client connections
 * @param requestsPerConnectionMax the number of unanswered requests at which reading from a
 *     connection pauses
 * @param handshakeTimeoutMillis the timeout for a client's handshake
 * @param frameBytesMax the memory for large requests and their copies, across all connections
 * @param tls the TLS contexts, or null for plain text
 */
public record ListenerOptions(
    String host,
    int port,
    int connectionsMax,
    int requestsPerConnectionMax,
    long handshakeTimeoutMillis,
    long frameBytesMax,
    NodeTls tls) {
  /** Returns the default memory limit for large requests: a quarter of the heap. */
  public static long defaultFrameBytesMax() {
    return Runtime.getRuntime().maxMemory() / 4;
  }
}
