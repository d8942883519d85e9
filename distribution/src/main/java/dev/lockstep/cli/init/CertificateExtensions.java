package dev.lockstep.cli.init;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.net.InetAddresses;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;

/** Encodes the extensions of an authority's and of a node's certificate (RFC 5280, 4.2.1). */
final class CertificateExtensions {
  // Each extension has the object identifier 2.5.29.N.
  private static final int SUBJECT_KEY_IDENTIFIER = 14;
  private static final int KEY_USAGE = 15;
  private static final int SUBJECT_ALTERNATIVE_NAME = 17;
  private static final int BASIC_CONSTRAINTS = 19;
  private static final int AUTHORITY_KEY_IDENTIFIER = 35;
  private static final int EXTENDED_KEY_USAGE = 37;

  private static final byte[] DIGITAL_SIGNATURE = Der.bitString(new byte[] {(byte) 0x80}, 7);
  private static final byte[] KEY_CERT_SIGN = Der.bitString(new byte[] {0x04}, 2);
  private static final byte[] SERVER_AUTH = Der.objectIdentifier(1, 3, 6, 1, 5, 5, 7, 3, 1);
  private static final byte[] CLIENT_AUTH = Der.objectIdentifier(1, 3, 6, 1, 5, 5, 7, 3, 2);
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;
  private static final int KEY_IDENTIFIER_BYTES = 20;

  private CertificateExtensions() {}

  /** An authority may sign certificates, but not those of further authorities. */
  static byte[] ofAuthority(PublicKey key) throws NoSuchAlgorithmException {
    return Der.sequence(
        subjectKeyIdentifier(key),
        critical(BASIC_CONSTRAINTS, Der.sequence(Der.bool(true), Der.integer(BigInteger.ZERO))),
        critical(KEY_USAGE, KEY_CERT_SIGN));
  }

  /** A node is at both ends of TLS, because it is also the other nodes' client. */
  static byte[] ofNode(String host, PublicKey key, X509Certificate authority)
      throws NoSuchAlgorithmException, CertificateException {
    byte[] name =
        InetAddresses.isInetAddress(host)
            ? Der.implicit(IP_ADDRESS, InetAddresses.forString(host).getAddress())
            : Der.implicit(DNS_NAME, host.getBytes(US_ASCII));
    return Der.sequence(
        subjectKeyIdentifier(key),
        critical(BASIC_CONSTRAINTS, Der.sequence()),
        critical(KEY_USAGE, DIGITAL_SIGNATURE),
        nonCritical(EXTENDED_KEY_USAGE, Der.sequence(SERVER_AUTH, CLIENT_AUTH)),
        nonCritical(SUBJECT_ALTERNATIVE_NAME, Der.sequence(name)),
        authorityKeyIdentifier(authority));
  }

  /** Identifies a key by the beginning of its hash (RFC 7093). */
  private static byte[] subjectKeyIdentifier(PublicKey key) throws NoSuchAlgorithmException {
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
    return nonCritical(
        SUBJECT_KEY_IDENTIFIER, Der.octetString(Arrays.copyOf(hash, KEY_IDENTIFIER_BYTES)));
  }

  private static byte[] authorityKeyIdentifier(X509Certificate authority)
      throws CertificateException {
    byte[] wrapped = authority.getExtensionValue("2.5.29." + SUBJECT_KEY_IDENTIFIER);
    if (wrapped == null) {
      throw new CertificateException("the authority's certificate has no key identifier");
    }
    // The identifier lies in two octet strings, whose headers have two bytes each.
    byte[] identifier = Arrays.copyOfRange(wrapped, 4, wrapped.length);
    return nonCritical(AUTHORITY_KEY_IDENTIFIER, Der.sequence(Der.implicit(0, identifier)));
  }

  private static byte[] critical(int id, byte[] value) {
    return Der.sequence(Der.objectIdentifier(2, 5, 29, id), Der.bool(true), Der.octetString(value));
  }

  private static byte[] nonCritical(int id, byte[] value) {
    return Der.sequence(Der.objectIdentifier(2, 5, 29, id), Der.octetString(value));
  }
}
