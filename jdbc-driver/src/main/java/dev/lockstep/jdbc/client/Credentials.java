package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.ScramPassword;
import dev.lockstep.protocol.ScramVerifier;
import java.util.List;

/**
 * How a connection proves who it is, and finds out who answers.
 *
 * @param password of the user; never sent
 * @param nodeSecret what a node of this process asks for instead while it has no users; never sent
 *     either
 * @param tls how the connection is encrypted
 */
public record Credentials(ScramPassword password, ScramPassword nodeSecret, TlsClient tls) {
  /**
   * What a node asks for.
   *
   * @param offer names of mechanisms, as the node has sent them
   */
  ScramPassword askedFor(List<String> offer) {
    return nodeSecret != null && offer.contains(ScramVerifier.NODE_SECRET) ? nodeSecret : password;
  }
}
