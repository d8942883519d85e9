package dev.lockstep.server.net;

import dev.lockstep.server.tls.NodeTls;

/**
 * The address and limits of the client listener.
 *
 * @param host address to bind
 * @param port port to bind, 0 for any free one
 * @param connectionsMax client connections
 * @param requestsPerConnectionMax requests of a connection without an answer; while there are so
 *     many, its socket is not read
 * @param handshakeTimeoutMillis time for the first message of a client
 * @param frameBytesMax memory for large requests and what is made of them, of all connections
 *     together
 * @param tls certificates; null for plain text
 */
public record ListenerOptions(
    String host,
    int port,
    int connectionsMax,
    int requestsPerConnectionMax,
    long handshakeTimeoutMillis,
    long frameBytesMax,
    NodeTls tls) {
  /** A quarter of the heap. */
  public static long defaultFrameBytesMax() {
    return Runtime.getRuntime().maxMemory() / 4;
  }
}
