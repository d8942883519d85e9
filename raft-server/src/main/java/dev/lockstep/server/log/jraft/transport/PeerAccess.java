package dev.lockstep.server.log.jraft.transport;

import dev.lockstep.server.tls.NodeTls;
import java.net.InetSocketAddress;

/**
 * How a member talks to the others of its cluster.
 *
 * @param tls certificates of this node, and of the authority that the others' must be signed by;
 *     null for connections in plain text. Of the groups that share an address the first one's
 *     counts
 * @param secret that the members prove to each other to know; null for none, which all must agree
 *     on
 * @param filter whose requests are heard
 * @param listener where the others are accepted, whose way may lead through a translation of
 *     addresses; null for where they know this member to be. Of the groups that share an address
 *     the first one's counts
 * @param kin who is of this member's cluster
 */
public record PeerAccess(
    NodeTls tls,
    PeerSecret secret,
    PeerFilter filter,
    InetSocketAddress listener,
    ClusterIdentityCheck kin) {
  /** All members of its cluster, in plain text. */
  public static final PeerAccess OPEN = new PeerAccess(null, null, PeerFilter.ALL);

  public PeerAccess(NodeTls tls, PeerSecret secret, PeerFilter filter) {
    this(tls, secret, filter, null, ClusterIdentityCheck.ANYBODY);
  }

  public PeerAccess listeningAt(InetSocketAddress newListener) {
    return new PeerAccess(tls, secret, filter, newListener, kin);
  }

  public PeerAccess among(ClusterIdentityCheck newKin) {
    return new PeerAccess(tls, secret, filter, listener, newKin);
  }
}
