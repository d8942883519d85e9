package dev.lockstep.server.log.jraft.transport;

import dev.lockstep.server.tls.NodeTls;
import java.net.InetSocketAddress;

/**
 * The settings for connections between members. If groups share an address, the first group's
 * {@code tls} and {@code listener} apply.
 *
 * @param tls this node's certificate and the authority for its peers; null for plain text
 * @param secret the shared secret for mutual authentication; null on all members or on none
 * @param filter decides whose requests are accepted
 * @param listener the bind address, for example behind NAT; null for the advertised address
 * @param identityCheck recognizes the members of this cluster
 * @param incarnations recognizes the former members of this cluster
 */
public record PeerAccess(
    NodeTls tls,
    PeerSecret secret,
    PeerFilter filter,
    InetSocketAddress listener,
    ClusterIdentityCheck identityCheck,
    IncarnationCheck incarnations) {
  /** Accepts all members of the cluster, in plain text and without authentication. */
  public static final PeerAccess OPEN = new PeerAccess(null, null, PeerFilter.ALL);

  public PeerAccess(NodeTls tls, PeerSecret secret, PeerFilter filter) {
    this(tls, secret, filter, null, ClusterIdentityCheck.ANYBODY, IncarnationCheck.ANYBODY);
  }

  public PeerAccess listeningAt(InetSocketAddress newListener) {
    return new PeerAccess(tls, secret, filter, newListener, identityCheck, incarnations);
  }

  public PeerAccess among(ClusterIdentityCheck cluster, IncarnationCheck members) {
    return new PeerAccess(tls, secret, filter, listener, cluster, members);
  }
}
