package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.ScramPassword;
import dev.lockstep.protocol.ScramVerifier;
import java.util.List;

/**
 * The settings with which client and node authenticate each other.
 *
 * @param password the user's password, which is never sent
 * @param nodeSecret the secret that an embedded node requires instead while it has no users; never
 *     sent either
 * @param tls the TLS settings
 */
public record Credentials(ScramPassword password, ScramPassword nodeSecret, TlsClient tls) {
  /**
   * Returns the node secret if the node asks for it, otherwise the user's password.
   *
   * @param offer the mechanism names that the node sent
   */
  ScramPassword askedFor(List<String> offer) {
    return nodeSecret != null && offer.contains(ScramVerifier.NODE_SECRET) ? nodeSecret : password;
  }
}
