package dev.lockstep.server.client;

import javax.net.ssl.SSLSession;

/**
 * A client's connection as the service sees it. Safe for use by several threads.
 *
 * <p>All methods of one connection's {@link Conversation} are called on one thread, the
 * connection's event loop; {@link #execute} leads back to it.
 */
public interface ClientConnection {
  /** The client's address and port, for status and logs. */
  String peer();

  /** The client's address alone. */
  String address();

  /** The TLS session; null if the connection is in plain text. */
  SSLSession tls();

  /** Runs a task on the connection's event loop, or drops it if the loop has shut down. */
  void execute(Runnable task);
}
