package dev.lockstep.protocol;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;

/** Explains why a certificate was rejected, in plainer words than the JDK's messages. */
public final class CertificateFailure {
  private CertificateFailure() {}

  /**
   * Returns the reason for the rejection.
   *
   * @param failure the exception from the certificate check or the TLS handshake
   */
  public static String reason(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateExpiredException) {
        return "the certificate has expired: " + cause.getMessage();
      }
      if (cause instanceof CertificateNotYetValidException) {
        return "the certificate is not valid yet: " + cause.getMessage();
      }
      if (cause instanceof CertPathBuilderException) {
        return "the certificate is not signed by an authority that is trusted here";
      }
    }
    return String.valueOf(failure.getMessage());
  }
}
