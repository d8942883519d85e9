package dev.lockstep.protocol.scram;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Locale;

/**
 * Binds a login to its TLS connection through the node's certificate ({@code tls-server-end-point},
 * RFC 5929). A man in the middle presents a different certificate, so a relayed login fails.
 */
public final class ChannelBinding {
  static final String TYPE = "tls-server-end-point";

  private ChannelBinding() {}

  /**
   * Returns the certificate's hash for channel binding. Uses SHA-384 or SHA-512 if the
   * certificate's signature does, and otherwise SHA-256.
   */
  public static byte[] of(Certificate certificate) {
    String signature =
        certificate instanceof X509Certificate x509
            ? x509.getSigAlgName().toUpperCase(Locale.ROOT)
            : "";
    String hash =
        signature.startsWith("SHA384")
            ? "SHA-384"
            : signature.startsWith("SHA512") ? "SHA-512" : "SHA-256";
    try {
      return MessageDigest.getInstance(hash).digest(certificate.getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
