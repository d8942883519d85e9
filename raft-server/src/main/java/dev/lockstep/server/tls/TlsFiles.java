package dev.lockstep.server.tls;

import java.nio.file.Path;
import java.util.Objects;

/**
 * The PEM files of a node.
 *
 * @param certificate the node's own certificate first, then those between it and the authority
 * @param key the private key of the certificate, without a password
 * @param authority certificates of the authorities that sign nodes' certificates, and nobody
 *     else's: whoever presents a certificate signed by one of them <em>is</em> a node
 */
public record TlsFiles(Path certificate, Path key, Path authority) {
  public TlsFiles {
    Objects.requireNonNull(certificate, "certificate");
    Objects.requireNonNull(key, "key");
    Objects.requireNonNull(authority, "authority");
  }
}
