package dev.lockstep.server.log.jraft.transport;

/**
 * Decides whose requests a member accepts, so that tests can simulate network partitions. Rejected
 * requests are dropped silently. Must be thread-safe.
 */
public interface PeerFilter {
  /** Accepts all requests. */
  PeerFilter ALL = (host, port) -> true;

  /**
   * Whether to accept a request from the given member.
   *
   * @param host the sender's host
   * @param port the sender's Raft port
   */
  boolean accepts(String host, int port);
}
