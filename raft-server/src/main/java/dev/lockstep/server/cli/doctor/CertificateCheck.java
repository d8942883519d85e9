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
  private static final String EXPIRES = "its certificate expires at ";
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
      X509Certificate certificate = NodeTls.open(files).certificate();
      expiry(certificate);
      names(SUBJECT, host, certificate);
    } catch (TlsException e) {
      findings.bad(
          SUBJECT,
          e.getMessage(),
          "a node cannot start with these files, and a running one keeps the old ones until they"
              + " expire; docs/operations/INSTALL.md shows how to renew them");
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

  private void expiry(X509Certificate certificate) {
    Instant end = certificate.getNotAfter().toInstant();
    if (lasts(end)) {
      findings.good(SUBJECT, EXPIRES + end);
    } else {
      findings.warning(
          SUBJECT,
          EXPIRES + end + ", in " + Duration.between(now, end).toDays() + " days",
          "replace the files: the node reads them again automatically");
    }
  }

  private boolean lasts(Instant end) {
    return !end.isBefore(now.plus(NodeTls.WARN_BEFORE));
  }

  /**
   * Checks the certificate of a running node. If it expires soon, that is among the cluster's
   * problems already.
   *
   * @param host the host name that clients use for the node
   */
  void shown(String node, String host, X509Certificate certificate) {
    Instant end = certificate.getNotAfter().toInstant();
    if (lasts(end)) {
      findings.good(node, EXPIRES + end);
    }
    names(node, host, certificate);
  }

  private void names(String subject, String host, X509Certificate certificate) {
    if (!host.isEmpty() && !CertificateNames.isFor(certificate, host)) {
      findings.warning(
          subject,
          "its certificate is for " + CertificateNames.of(certificate) + ", and not for " + host,
          "clients with sslmode=verify-full refuse it: add " + host + " to subjectAltName");
    }
  }
}
