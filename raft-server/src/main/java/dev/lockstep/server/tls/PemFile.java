package dev.lockstep.server.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A PEM file (RFC 7468), which holds labelled blocks such as {@code -----BEGIN CERTIFICATE-----},
 * with optional text between them.
 */
record PemFile(Path path, String text) {
  private static final long BYTES_MAX = 1 << 20;
  private static final String BEGIN = "-----BEGIN ";
  private static final String END = "-----END ";
  private static final String DASHES = "-----";

  /** The header of a password-protected key in the legacy format (RFC 1421). */
  private static final String ENCRYPTED = "Proc-Type: 4,ENCRYPTED";

  private record Block(String label, String content) {}

  static PemFile read(Path path) throws TlsException {
    try {
      if (Files.size(path) > BYTES_MAX) {
        throw new TlsException(path, "is larger than " + BYTES_MAX + " bytes");
      }
      return new PemFile(path, Files.readString(path, StandardCharsets.ISO_8859_1));
    } catch (TlsException e) {
      throw e;
    } catch (NoSuchFileException e) {
      throw new TlsException(path, "does not exist", e);
    } catch (IOException e) {
      throw new TlsException(path, "cannot be read: " + e, e);
    }
  }

  /** Returns the complete blocks. Runs in linear time on any input. */
  private List<Block> blocks() {
    List<Block> blocks = new ArrayList<>();
    int begin = text.indexOf(BEGIN);
    while (begin >= 0) {
      int labelEnd = text.indexOf(DASHES, begin + BEGIN.length());
      int end = labelEnd < 0 ? -1 : text.indexOf(DASHES, labelEnd + DASHES.length());
      if (end < 0) {
        break;
      }
      String label = text.substring(begin + BEGIN.length(), labelEnd);
      if (text.startsWith(label + DASHES, end + END.length()) && text.startsWith(END, end)) {
        blocks.add(new Block(label, text.substring(labelEnd + DASHES.length(), end)));
      }
      begin = text.indexOf(BEGIN, end);
    }
    return blocks;
  }

  /** Parses all certificates in file order. Throws if the file has none. */
  List<X509Certificate> certificates() throws TlsException {
    List<X509Certificate> certificates = new ArrayList<>();
    for (Block block : blocks()) {
      if (block.label().endsWith("CERTIFICATE")) {
        certificates.add(certificate(bytes(block.content())));
      }
    }
    if (certificates.isEmpty()) {
      throw new TlsException(path, "has no certificate (-----BEGIN CERTIFICATE-----)");
    }
    return certificates;
  }

  /**
   * Parses the file's first private key, which must use the same algorithm as the given public key.
   */
  PrivateKey key(PublicKey publicKey) throws TlsException {
    String algorithm = publicKey.getAlgorithm();
    for (Block block : blocks()) {
      switch (block.label()) {
        case "PRIVATE KEY" -> {
          return key(algorithm, bytes(block.content()));
        }
        case "ENCRYPTED PRIVATE KEY" -> throw encrypted();
        case "RSA PRIVATE KEY", "EC PRIVATE KEY" -> {
          if (block.content().contains(ENCRYPTED)) {
            throw encrypted();
          }
          return key(algorithm, KeyConverter.toPkcs8(bytes(block.content()), publicKey));
        }
        default -> {}
      }
    }
    throw new TlsException(path, "has no private key (-----BEGIN PRIVATE KEY-----)");
  }

  private TlsException encrypted() {
    return new TlsException(
        path,
        "the key has a password; it must have none: openssl pkey -in " + path + " -out key.pem");
  }

  private X509Certificate certificate(byte[] encoded) throws TlsException {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(encoded));
    } catch (CertificateException e) {
      throw new TlsException(path, "has a certificate that cannot be read: " + e.getMessage(), e);
    }
  }

  private PrivateKey key(String algorithm, byte[] encoded) throws TlsException {
    try {
      return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
    } catch (GeneralSecurityException e) {
      // Omit the cause, whose message might reveal key material.
      throw new TlsException(path, "is not the " + algorithm + " key that the certificate needs");
    }
  }

  private byte[] bytes(String base64) throws TlsException {
    try {
      return Base64.getMimeDecoder().decode(base64);
    } catch (IllegalArgumentException e) {
      throw new TlsException(path, "is damaged: its content is not Base64");
    }
  }
}
