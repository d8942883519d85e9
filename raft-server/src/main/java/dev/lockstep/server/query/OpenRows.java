package dev.lockstep.server.query;

/** What has the rest of a result, from which a client fetches. */
public interface OpenRows extends AutoCloseable {
  /** Gives back all that it holds. Idempotent; may block. */
  @Override
  void close();
}
