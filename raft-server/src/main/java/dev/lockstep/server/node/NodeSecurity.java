package dev.lockstep.server.node;

import dev.lockstep.protocol.ScramVerifier;
import dev.lockstep.server.access.LoginOptions;
import dev.lockstep.server.log.jraft.transport.PeerAccess;
import dev.lockstep.server.log.jraft.transport.PeerFilter;
import dev.lockstep.server.log.jraft.transport.PeerSecret;
import dev.lockstep.server.tls.NodeTls;

/**
 * How a node knows whom it talks to.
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

  /** For a node that serves its cluster's clients. */
  public NodeSecurity(
      NodeTls tls, Secret clusterSecret, Secret adminPassword, boolean loginRequired) {
    this(tls, clusterSecret, adminPassword, loginRequired, false);
  }

  /** For a node that serves, at both ports, only those who know its secret. */
  public static NodeSecurity ofProcess(Secret secret) {
    return new NodeSecurity(null, secret, null, false, true);
  }

  /** Whether the nodes have something to know each other by. */
  public boolean knowsNodes() {
    return tls != null || clusterSecret != null;
  }

  /** How this node makes itself known to the others, at their ports for clients. */
  public PeerLogin login() {
    if (tls != null) {
      return new PeerLogin("", null, tls.socketsToNodes());
    }
    return clusterSecret == null
        ? PeerLogin.NOBODY
        : new PeerLogin(LoginOptions.NODE, clusterSecret, null);
  }

  /**
   * How this node and the others know each other at the members' port.
   *
   * @param filter whose requests are heard
   */
  public PeerAccess peerAccess(PeerFilter filter) {
    PeerSecret secret = null;
    if (tls == null && clusterSecret != null) {
      secret = PeerSecret.of(clusterSecret.text());
    } else if (tls == null && loginRequired) {
      // No other node could log in here, so there are none, and whoever says to be one is not.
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

  /** TLS alone. */
  public static NodeSecurity of(NodeTls tls) {
    return new NodeSecurity(tls, null, null, false);
  }
}
