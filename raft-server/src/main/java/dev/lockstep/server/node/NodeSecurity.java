package dev.lockstep.server.node;

import dev.lockstep.protocol.ScramVerifier;
import dev.lockstep.server.access.LoginOptions;
import dev.lockstep.server.log.jraft.transport.PeerAccess;
import dev.lockstep.server.log.jraft.transport.PeerFilter;
import dev.lockstep.server.log.jraft.transport.PeerSecret;
import dev.lockstep.server.tls.NodeTls;

/**
 * A node's TLS and authentication settings.
 *
 * @param tls certificates for both ports; null for plain text
 * @param clusterSecret by which nodes know each other, at both ports, where there is no TLS; null
 *     for none
 * @param adminPassword of the user {@code admin}, who is made if the cluster has no administrator;
 *     null for none
 * @param loginRequired whether clients must log in although the cluster has no users yet
 * @param secretRequired whether clients must know {@code clusterSecret} while the cluster has no
 *     users: for a node that belongs to one process
 */
public record NodeSecurity(
    NodeTls tls,
    Secret clusterSecret,
    Secret adminPassword,
    boolean loginRequired,
    boolean secretRequired) {
  /** Plain text; no passwords, until the cluster has users. */
  public static final NodeSecurity NONE = new NodeSecurity(null, null, null, false);

  public NodeSecurity {
    if (secretRequired && clusterSecret == null) {
      throw new IllegalArgumentException("clients cannot know a secret that there is not");
    }
  }

  /** Creates settings under which clients need not know the cluster secret. */
  public NodeSecurity(
      NodeTls tls, Secret clusterSecret, Secret adminPassword, boolean loginRequired) {
    this(tls, clusterSecret, adminPassword, loginRequired, false);
  }

  /** Returns settings that require the secret on both the client port and the Raft port. */
  public static NodeSecurity ofProcess(Secret secret) {
    return new NodeSecurity(null, secret, null, false, true);
  }

  /** Whether nodes can authenticate each other, by TLS or by the cluster secret. */
  public boolean knowsNodes() {
    return tls != null || clusterSecret != null;
  }

  /** Returns the credentials that this node uses on the client ports of other nodes. */
  public PeerLogin login() {
    if (tls != null) {
      return new PeerLogin("", null, tls.socketsToNodes());
    }
    return clusterSecret == null
        ? PeerLogin.NOBODY
        : new PeerLogin(LoginOptions.NODE, clusterSecret, null);
  }

  /**
   * Returns the authentication settings for the Raft port.
   *
   * @param filter decides whose requests are accepted
   */
  public PeerAccess peerAccess(PeerFilter filter) {
    PeerSecret secret = null;
    if (tls == null && clusterSecret != null) {
      secret = PeerSecret.of(clusterSecret.text());
    } else if (tls == null && loginRequired) {
      // No other node could log in, so reject every connection that claims to be a peer.
      secret = PeerSecret.ofNobody();
    }
    return new PeerAccess(tls, secret, filter);
  }

  public LoginOptions loginOptions() {
    return new LoginOptions(
        tls, verifier(clusterSecret), verifier(adminPassword), loginRequired, secretRequired);
  }

  private static ScramVerifier verifier(Secret secret) {
    return secret == null ? null : ScramVerifier.of(secret.text());
  }

  /** Returns settings with TLS and no passwords. */
  public static NodeSecurity of(NodeTls tls) {
    return new NodeSecurity(tls, null, null, false);
  }
}
