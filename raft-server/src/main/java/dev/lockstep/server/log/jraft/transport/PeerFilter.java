package dev.lockstep.server.log.jraft.transport;

/**
 * Which members' requests a member hears. Tests cut a cluster into parts with it: a request that is
 * not accepted is lost, as on a broken network, and its sender waits for nothing. May be called by
 * several threads.
 */
public interface PeerFilter {
  /** Hears everybody. */
  PeerFilter ALL = (host, port) -> true;

  /**
   * @param host address of the member that sent the request
   * @param port its port for other members
   */
  boolean accepts(String host, int port);
}
