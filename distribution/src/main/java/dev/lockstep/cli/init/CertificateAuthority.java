package dev.lockstep.cli.init;

import com.google.common.net.InetAddresses;
import dev.lockstep.server.node.NodeConfig.Member;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * The authority that signs the certificates of one cluster's nodes. Bouncy Castle only encodes the
 * certificates; the JDK generates the keys and the signatures.
 */
record CertificateAuthority(X509Certificate certificate, PrivateKey key) {
  /** Long, because a new authority has to reach every node and every application. */
  private static final Duration LIFETIME = Duration.ofDays(20 * 365);

  /** Certificates are backdated by this, so that a machine whose clock is behind accepts them. */
  private static final Duration CLOCK_SKEW = Duration.ofDays(1);

  private static final int SERIAL_NUMBER_BITS = 128;

  static CertificateAuthority create(String cluster, Instant now)
      throws IOException, GeneralSecurityException {
    KeyPair keys = newKeys();
    X500Name name = new X500Name("OU=" + cluster + ",CN=Lockstep nodes");
    X509v3CertificateBuilder unsigned =
        builder(name, name, keys.getPublic(), now, LIFETIME)
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
    return new CertificateAuthority(sign(unsigned, keys.getPrivate()), keys.getPrivate());
  }

  static KeyPair newKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  /** Issues a certificate for both ends of TLS, because a node is also the others' client. */
  X509Certificate issue(Member node, PublicKey nodeKey, Instant now, Duration lifetime)
      throws IOException, GeneralSecurityException {
    Instant end = certificate.getNotAfter().toInstant();
    if (now.plus(lifetime).isAfter(end)) {
      throw new CertificateException(
          "the authority expires at " + end + "; give fewer --days, or replace the authority");
    }
    X500Name issuer = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    int nameType =
        InetAddresses.isInetAddress(node.host()) ? GeneralName.iPAddress : GeneralName.dNSName;
    GeneralNames names = new GeneralNames(new GeneralName(nameType, node.host()));
    KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
    X509v3CertificateBuilder unsigned =
        builder(issuer, new X500Name("CN=" + node.id()), nodeKey, now, lifetime)
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
            .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
            .addExtension(Extension.subjectAlternativeName, false, names)
            .addExtension(
                Extension.authorityKeyIdentifier,
                false,
                new JcaX509ExtensionUtils()
                    .createAuthorityKeyIdentifier(certificate.getPublicKey()));
    X509Certificate issued = sign(unsigned, key);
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

  private static X509v3CertificateBuilder builder(
      X500Name issuer, X500Name subject, PublicKey subjectKey, Instant now, Duration lifetime)
      throws IOException, GeneralSecurityException {
    return new JcaX509v3CertificateBuilder(
            issuer,
            new BigInteger(SERIAL_NUMBER_BITS, new SecureRandom()),
            Date.from(now.minus(CLOCK_SKEW)),
            Date.from(now.plus(lifetime)),
            subject,
            subjectKey)
        .addExtension(
            Extension.subjectKeyIdentifier,
            false,
            new JcaX509ExtensionUtils().createSubjectKeyIdentifier(subjectKey));
  }

  private static X509Certificate sign(X509v3CertificateBuilder unsigned, PrivateKey key)
      throws GeneralSecurityException {
    try {
      return new JcaX509CertificateConverter()
          .getCertificate(
              unsigned.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
    } catch (OperatorCreationException e) {
      throw new SignatureException("cannot sign with the authority's key: " + e.getMessage(), e);
    }
  }
}
