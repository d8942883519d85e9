package dev.lockstep.server.access;

import dev.lockstep.protocol.ScramVerifier;
import dev.lockstep.server.tls.NodeTls;

/**
 * The authentication settings for clients and nodes.
 *
 * @param tls certificates; null for plain text
 * @param clusterSecret by which nodes without certificates are known; null if there is none
 * @param administrator verifier of the user {@code admin}, who is made if the cluster has no
 *     administrator; null for none
 * @param required whether all must log in, although there are no users yet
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
