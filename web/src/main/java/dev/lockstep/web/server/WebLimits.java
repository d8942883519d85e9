package dev.lockstep.web.server;

import java.time.Duration;

/**
 * The limits of a web port.
 *
 * @param socketsMax open HTTP connections
 * @param connectionsMax connections to the cluster that run SQL
 * @param memoryBytes for all request bodies and results together
 * @param headerTimeout for the headers of a client that has not logged in
 * @param connectionTimeout how long a request waits for a free connection to the cluster
 * @param transferTimeout for a client to send a whole body, or to take a part of a response
 * @param streamTimeout how long a stream with state, such as a transaction, may be idle
 * @param loginLifetime after this time the cluster checks a password again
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
  /** The size of a request body, and of the results of a pipeline. */
  public static final int MESSAGE_BYTES_MAX = 16 << 20;

  static final int HEADER_BYTES_MAX = 16 << 10;
  static final int JSON_DEPTH_MAX = 32;

  /** Takes only an eighth of the heap, because a node may live in the same process. */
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
