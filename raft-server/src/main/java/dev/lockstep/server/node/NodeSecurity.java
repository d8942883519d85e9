package dev.lockstep.server.node;

import dev.lockstep.protocol.scram.ScramVerifier;
import dev.lockstep.server.access.LoginOptions;
import dev.lockstep.server.log.jraft.transport.PeerAccess;
import dev.lockstep.server.log.jraft.transport.PeerFilter;
import dev.lockstep.server.log.jraft.transport.PeerSecret;
import dev.lockstep.server.tls.NodeTls;

/**
 * A node's TLS and authentication settings.
 *
 * @param tls the certificates for the client port and the Raft port; null to disable TLS
 * @param clusterSecret the secret with which nodes authenticate each other on both ports when TLS
 *     is off; null for none
 * @param adminPassword the password of the user {@code admin}, which is created if the cluster has
 *     no administrator; null for none
 * @param loginRequired whether clients must log in even if the cluster has no users yet
 * @param secretRequired whether clients must know {@code clusterSecret} while the cluster has no
 *     users; meant for a node that is private to one process
 */
public record NodeSecurity(
    NodeTls tls,
    Secret clusterSecret,
    Secret adminPassword,
    boolean loginRequired,
    boolean secretRequired) {
  /** Settings without TLS, under which clients need no password until the cluster has users. */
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

  /**
   * Returns the settings for a node that is private to one process. TLS is off, and connections to
   * both the client port and the Raft port must prove that they know {@code secret}.
   */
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
      // Without TLS or a cluster secret no other node can authenticate, so reject every peer
      // connection.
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
