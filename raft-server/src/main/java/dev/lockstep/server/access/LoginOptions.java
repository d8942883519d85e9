package dev.lockstep.server.access;

import dev.lockstep.protocol.scram.ScramVerifier;
import dev.lockstep.server.tls.NodeTls;

/**
 * The authentication settings for clients and nodes.
 *
 * @param tls the TLS contexts, or null for plain text
 * @param clusterSecret the verifier of the secret that authenticates nodes without certificates, or
 *     null
 * @param administrator the password verifier for the user {@code admin}, who is created if the
 *     cluster has no administrator; null for none
 * @param required whether login is required even while there are no users
 * @param secretRequired whether clients must know {@code clusterSecret} while there are no users
 */
public record LoginOptions(
    NodeTls tls,
    ScramVerifier clusterSecret,
    ScramVerifier administrator,
    boolean required,
    boolean secretRequired) {

  /** The name by which nodes log in with the cluster's secret. */
  public static final String NODE = "lockstep-node";
}
