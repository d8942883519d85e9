package dev.lockstep.server.log.jraft.transport;

/**
 * Decides whose requests a member accepts, so that tests can simulate network partitions. Rejected
 * requests are dropped silently. Must be thread-safe.
 */
public interface PeerFilter {
  /** Accepts all requests. */
  PeerFilter ALL = (host, port) -> true;

  /**
   * @param host address of the member that sent the request
   * @param port its port for other members
   */
  boolean accepts(String host, int port);
}
