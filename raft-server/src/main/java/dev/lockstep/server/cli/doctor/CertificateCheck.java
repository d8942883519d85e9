package dev.lockstep.server.cli.doctor;

import dev.lockstep.server.cli.common.Findings;
import dev.lockstep.server.tls.NodeTls;
import dev.lockstep.server.tls.TlsException;
import dev.lockstep.server.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/** Checks nodes' TLS certificates, both in files and as presented by running nodes. */
final class CertificateCheck {
  private static final String SUBJECT = "certificate";
  private static final Set<PosixFilePermission> OF_OTHERS =
      Set.of(PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE);

  private final Findings findings;
  private final Instant now;

  CertificateCheck(Findings findings, Instant now) {
    this.findings = findings;
    this.now = now;
  }

  /**
   * Checks that the TLS files are usable, and when the certificate expires.
   *
   * @param host the node's advertised host name; empty if unknown
   */
  void files(TlsFiles files, String host) {
    try {
      shown(SUBJECT, host, NodeTls.open(files).certificate());
    } catch (TlsException e) {
      findings.bad(
          SUBJECT,
          e.getMessage(),
          "a node cannot start with these files, and a running one keeps the old ones until they"
              + " expire; docs/INSTALL.md shows how to renew them");
    }
  }

  /** Checks that only the owner and the group can access a secret file. */
  void secret(Path file) {
    try {
      Set<PosixFilePermission> allowed = Files.getPosixFilePermissions(file);
      if (allowed.stream().anyMatch(OF_OTHERS::contains)) {
        findings.bad(
            "secret",
            file + " can be read by everybody on this machine",
            "chmod o= " + file + ", and replace the file if somebody may have read it");
      } else {
        findings.good("secret", file + " cannot be read by others");
      }
    } catch (UnsupportedOperationException e) {
      // Windows uses access control lists, which are not checked.
    } catch (IOException e) {
      findings.bad("secret", file + " cannot be read: " + e, "the node must be able to read it");
    }
  }

  /**
   * Checks a certificate's expiry and host name.
   *
   * @param subject the label for the printed findings, such as a node id
   * @param host the host name that clients use for the node; empty if unknown
   */
  void shown(String subject, String host, X509Certificate certificate) {
    Instant end = certificate.getNotAfter().toInstant();
    String text = "its certificate expires at " + end;
    if (end.isBefore(now)) {
      findings.bad(subject, text, "other nodes refuse it: replace the file");
    } else if (end.isBefore(now.plus(NodeTls.WARN_BEFORE))) {
      findings.warning(
          subject,
          text + ", in " + Duration.between(now, end).toDays() + " days",
          "replace the files: the node reads them again automatically");
    } else {
      findings.good(subject, text);
    }
    if (!host.isEmpty() && !CertificateNames.isFor(certificate, host)) {
      findings.warning(
          subject,
          "its certificate is for " + CertificateNames.of(certificate) + ", and not for " + host,
          "clients with sslmode=verify-full refuse it: add " + host + " to subjectAltName");
    }
  }
}
