package dev.lockstep.web.server;

import java.time.Duration;

/**
 * The resource limits and timeouts of the web server.
 *
 * @param socketsMax the maximum number of open HTTP connections
 * @param connectionsMax the maximum number of SQL connections to the cluster; event streams and
 *     queries with WAIT may hold twice as many in addition
 * @param memoryBytes the memory budget for all request bodies and results together
 * @param headerTimeout how long an unauthenticated client may take to send its headers
 * @param connectionTimeout how long a request waits for a free connection to the cluster
 * @param transferTimeout how long a client may take to send a whole body, or to read a chunk of a
 *     response
 * @param streamTimeout how long a client session with state, such as a transaction, may be idle
 * @param loginLifetime how long an accepted password is cached before the cluster checks it again
 */
public record WebLimits(
    int socketsMax,
    int connectionsMax,
    long memoryBytes,
    Duration headerTimeout,
    Duration connectionTimeout,
    Duration transferTimeout,
    Duration streamTimeout,
    Duration loginLifetime) {
  /** The maximum size of a request body, and of the buffered results of one pipeline request. */
  public static final int MESSAGE_BYTES_MAX = 16 << 20;

  static final int HEADER_BYTES_MAX = 16 << 10;
  static final int JSON_DEPTH_MAX = 32;

  /**
   * The default limits. The memory budget is only an eighth of the heap, because a node may run in
   * the same process.
   */
  public static final WebLimits DEFAULT =
      new WebLimits(
          1_000,
          100,
          Runtime.getRuntime().maxMemory() / 8,
          Duration.ofSeconds(10),
          Duration.ofSeconds(10),
          Duration.ofSeconds(30),
          Duration.ofSeconds(30),
          Duration.ofSeconds(30));
}
