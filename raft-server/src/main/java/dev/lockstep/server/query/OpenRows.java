package dev.lockstep.server.query;

/** The remaining rows of a result, which a client can fetch. */
public interface OpenRows extends AutoCloseable {
  /** Releases all resources. Idempotent; may block. */
  @Override
  void close();
}
