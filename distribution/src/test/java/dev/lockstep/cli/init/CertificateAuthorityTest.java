package dev.lockstep.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.node.NodeConfig.Member;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXCertPathValidatorResult;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the certificates back with the JDK's parser and validator. */
class CertificateAuthorityTest {
  private static final Instant NOW = Instant.parse("2049-12-01T10:20:30Z");
  private static final Duration LIFETIME = Duration.ofDays(60);

  @Test
  void authorityMayOnlySignTheCertificatesOfNodes() throws Exception {
    X509Certificate certificate = CertificateAuthority.create("shop", NOW).certificate();

    assertThat(certificate.getVersion()).isEqualTo(3);
    assertThat(certificate.getSubjectX500Principal().getName())
        .isEqualTo("CN=Lockstep nodes,OU=shop");
    assertThat(certificate.getBasicConstraints()).isZero();
    assertThat(certificate.getKeyUsage())
        .containsExactly(false, false, false, false, false, true, false, false, false);
    assertThat(certificate.getCriticalExtensionOIDs()).containsOnly("2.5.29.15", "2.5.29.19");
  }

  @Test
  void nodeIsServerAndClientButNoAuthority() throws Exception {
    X509Certificate certificate = issue(CertificateAuthority.create("shop", NOW), "db1");

    assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=n1");
    assertThat(certificate.getBasicConstraints()).isEqualTo(-1);
    assertThat(certificate.getKeyUsage())
        .containsExactly(true, false, false, false, false, false, false, false, false);
    assertThat(certificate.getExtendedKeyUsage())
        .containsExactly("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
  }

  /** Times before and after 2050 are encoded differently. */
  @Test
  void validityIsExactOnBothSidesOf2050() throws Exception {
    X509Certificate certificate = issue(CertificateAuthority.create("shop", NOW), "db1");

    assertThat(certificate.getNotBefore().toInstant()).isEqualTo("2049-11-30T10:20:30Z");
    assertThat(certificate.getNotAfter().toInstant()).isEqualTo("2050-01-30T10:20:30Z");
  }

  /** A length takes one byte up to 127, two up to 255, and then three. */
  @ParameterizedTest
  @ValueSource(ints = {1, 62, 63, 64, 125, 126, 127})
  void certificateIsValidWhateverTheLengthOfItsHost(int labels) throws Exception {
    String host = "a.".repeat(labels - 1) + "a";
    CertificateAuthority authority = CertificateAuthority.create("shop", NOW);
    X509Certificate certificate = issue(authority, host);

    assertThat(certificate.getSubjectAlternativeNames()).containsExactly(List.of(2, host));
    assertThat(validate(certificate, authority).getPublicKey())
        .isEqualTo(certificate.getPublicKey());
  }

  private static X509Certificate issue(CertificateAuthority authority, String host)
      throws GeneralSecurityException {
    Member node = new Member("n1", host, 7410, 7400);
    return authority.issue(node, CertificateAuthority.newKeys().getPublic(), NOW, LIFETIME);
  }

  private static PKIXCertPathValidatorResult validate(
      X509Certificate certificate, CertificateAuthority authority) throws GeneralSecurityException {
    PKIXParameters parameters =
        new PKIXParameters(Set.of(new TrustAnchor(authority.certificate(), null)));
    parameters.setRevocationEnabled(false);
    parameters.setDate(Date.from(NOW));
    return (PKIXCertPathValidatorResult)
        CertPathValidator.getInstance("PKIX")
            .validate(
                CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate)),
                parameters);
  }
}
