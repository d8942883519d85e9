package dev.lockstep.cli.init;

import dev.lockstep.server.node.NodeConfig.Member;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;

/**
 * The authority that signs the certificates of one cluster's nodes. The JDK generates the keys and
 * the signatures, but cannot encode a certificate (RFC 5280, 4.1). A library for that would be a
 * sixth of the archive.
 */
record CertificateAuthority(X509Certificate certificate, PrivateKey key) {
  /** Long, because a new authority has to reach every node and every application. */
  private static final Duration LIFETIME = Duration.ofDays(20 * 365);

  /** Certificates are backdated by this, so that a machine whose clock is behind accepts them. */
  private static final Duration CLOCK_SKEW = Duration.ofDays(1);

  private static final int SERIAL_NUMBER_BITS = 128;
  private static final byte[] VERSION_3 = Der.explicit(0, Der.integer(BigInteger.TWO));
  private static final byte[] COMMON_NAME = Der.objectIdentifier(2, 5, 4, 3);
  private static final byte[] ORGANIZATIONAL_UNIT = Der.objectIdentifier(2, 5, 4, 11);
  private static final byte[] SHA256_WITH_ECDSA =
      Der.sequence(Der.objectIdentifier(1, 2, 840, 10045, 4, 3, 2));

  static CertificateAuthority create(String cluster, Instant now) throws GeneralSecurityException {
    KeyPair keys = newKeys();
    byte[] name =
        Der.sequence(
            attribute(ORGANIZATIONAL_UNIT, cluster), attribute(COMMON_NAME, "Lockstep nodes"));
    byte[] extensions = CertificateExtensions.ofAuthority(keys.getPublic());
    byte[] unsigned = unsigned(name, name, keys.getPublic(), now, LIFETIME, extensions);
    return new CertificateAuthority(sign(unsigned, keys.getPrivate()), keys.getPrivate());
  }

  static KeyPair newKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  X509Certificate issue(Member node, PublicKey nodeKey, Instant now, Duration lifetime)
      throws GeneralSecurityException {
    Instant end = certificate.getNotAfter().toInstant();
    if (now.plus(lifetime).isAfter(end)) {
      throw new CertificateException(
          "the authority expires at " + end + "; give fewer --days, or replace the authority");
    }
    byte[] issuer = certificate.getSubjectX500Principal().getEncoded();
    byte[] subject = Der.sequence(attribute(COMMON_NAME, node.id()));
    byte[] extensions = CertificateExtensions.ofNode(node.host(), nodeKey, certificate);
    X509Certificate issued =
        sign(unsigned(issuer, subject, nodeKey, now, lifetime, extensions), key);
    if (!hasSigned(issued)) {
      throw new CertificateException("the authority's key does not belong to its certificate");
    }
    return issued;
  }

  boolean hasSigned(X509Certificate other) {
    try {
      other.verify(certificate.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static byte[] attribute(byte[] type, String value) {
    return Der.setOf(Der.sequence(type, Der.utf8String(value)));
  }

  private static byte[] unsigned(
      byte[] issuer,
      byte[] subject,
      PublicKey subjectKey,
      Instant now,
      Duration lifetime,
      byte[] extensions) {
    return Der.sequence(
        VERSION_3,
        Der.integer(new BigInteger(SERIAL_NUMBER_BITS, new SecureRandom())),
        SHA256_WITH_ECDSA,
        issuer,
        Der.sequence(Der.time(now.minus(CLOCK_SKEW)), Der.time(now.plus(lifetime))),
        subject,
        subjectKey.getEncoded(),
        Der.explicit(3, extensions));
  }

  private static X509Certificate sign(byte[] unsigned, PrivateKey key)
      throws GeneralSecurityException {
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(key);
    signature.update(unsigned);
    byte[] signed = Der.sequence(unsigned, SHA256_WITH_ECDSA, Der.bitString(signature.sign(), 0));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(signed));
  }
}
