package dev.lockstep.server.client;

import javax.net.ssl.SSLSession;

/**
 * A client's network connection, as seen by the service. Thread-safe.
 *
 * <p>All methods of the connection's {@link Conversation} are called on the connection's event
 * loop. Other threads use {@link #execute} to run code there.
 */
public interface ClientConnection {
  /** The client's address and port, for status and logs. */
  String peer();

  /** Returns the client's address without the port. */
  String address();

  /** The TLS session; null if the connection is in plain text. */
  SSLSession tls();

  /** Runs a task on the connection's event loop, or drops it if the loop has shut down. */
  void execute(Runnable task);

  /**
   * Runs a task that passes a request to another thread, as soon as that thread could answer. Call
   * while the connection delivers a request or an answer.
   */
  default void handOff(Runnable task) {
    task.run();
  }
}
