package dev.lockstep.web.server;

/** A group of routes with their state. Handlers of a service run on many threads at once. */
public interface WebService extends AutoCloseable {
  /** Registers this service's routes. Called once, before the first request. */
  void addRoutes(Routes routes);

  /** Releases what has been idle for too long. Called every second by a single thread. */
  default void expire(long nanoTime) {}

  /** Ends requests that never finish by themselves, before the server waits for all requests. */
  default void beginShutdown() {}

  @Override
  default void close() {}
}
