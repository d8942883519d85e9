package dev.lockstep.server.tls;

import java.nio.file.Path;
import java.util.Objects;

/**
 * The PEM files of a node.
 *
 * @param certificate the node's certificate, followed by any intermediate certificates
 * @param key the certificate's unencrypted private key
 * @param authority the certificate authorities, which must sign only nodes' certificates: any peer
 *     with a certificate signed by one of them is trusted as a node
 */
public record TlsFiles(Path certificate, Path key, Path authority) {
  public TlsFiles {
    Objects.requireNonNull(certificate, "certificate");
    Objects.requireNonNull(key, "key");
    Objects.requireNonNull(authority, "authority");
  }
}
