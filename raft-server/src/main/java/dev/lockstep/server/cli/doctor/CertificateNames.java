package dev.lockstep.server.cli.doctor;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Matches a certificate's names against a host, as verifying clients do. */
final class CertificateNames {
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  private CertificateNames() {}

  /**
   * Returns the DNS names and IP addresses among the certificate's subject alternative names (RFC
   * 2818, section 3.1). The subject's common name is ignored.
   */
  static List<String> of(X509Certificate certificate) {
    try {
      return Optional.ofNullable(certificate.getSubjectAlternativeNames())
          .<Collection<List<?>>>map(names -> names)
          .orElse(List.of())
          .stream()
          .filter(name -> name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS))
          .map(name -> String.valueOf(name.get(1)))
          .toList();
    } catch (CertificateParsingException e) {
      return List.of();
    }
  }

  /** Whether the certificate passes host name verification for this host. */
  static boolean isFor(X509Certificate certificate, String host) {
    String wanted = host.toLowerCase(Locale.ROOT);
    int dot = wanted.indexOf('.');
    String anyInDomain = dot < 0 ? wanted : "*" + wanted.substring(dot);
    return of(certificate).stream()
        .map(name -> name.toLowerCase(Locale.ROOT))
        .anyMatch(name -> name.equals(wanted) || name.equals(anyInDomain));
  }
}
