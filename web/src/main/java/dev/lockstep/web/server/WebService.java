package dev.lockstep.web.server;

/**
 * A part of the web server that handles a group of HTTP routes and owns the state that they share.
 * Its handlers run on many threads at once.
 */
public interface WebService extends AutoCloseable {
  /** Registers this service's routes. Called once, before the first request. */
  void addRoutes(Routes routes);

  /**
   * Releases this service's resources whose idle timeout has expired. A single thread calls this
   * method every second.
   */
  default void expire(long nanoTime) {}

  /**
   * Ends open-ended requests, such as event streams. Called at the start of shutdown, because the
   * server then waits for all requests to finish.
   */
  default void beginShutdown() {}

  @Override
  default void close() {}
}
