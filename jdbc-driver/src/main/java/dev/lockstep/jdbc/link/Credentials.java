package dev.lockstep.jdbc.link;

import dev.lockstep.protocol.scram.ScramPassword;
import dev.lockstep.protocol.scram.ScramVerifier;
import java.util.List;

/**
 * The settings with which client and node authenticate each other. Neither the password nor the
 * secret is ever sent over the network.
 *
 * @param password the user's password
 * @param nodeSecret the secret that replaces the password when logging in to an embedded node that
 *     has no user accounts
 * @param tls the TLS settings
 */
public record Credentials(ScramPassword password, ScramPassword nodeSecret, TlsClient tls) {
  Credentials with(ScramPassword other) {
    return new Credentials(other, nodeSecret, tls);
  }

  /**
   * Returns the password to log in with: the embedded node's secret if the node asks for that,
   * otherwise the user's password.
   *
   * @param offer the authentication mechanisms that the node offered
   */
  ScramPassword askedFor(List<String> offer) {
    return nodeSecret != null && offer.contains(ScramVerifier.NODE_SECRET) ? nodeSecret : password;
  }
}
