package dev.lockstep.testkit;

import dev.lockstep.server.tls.TlsFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A throwaway certificate authority, so that tests need no stored certificates, which would expire.
 * Its certificates are valid for {@code localhost} and 127.0.0.1.
 */
public final class TestAuthority {
  private static final int INTEGER = 0x02;
  private static final int BIT_STRING = 0x03;
  private static final int OCTET_STRING = 0x04;
  private static final int UTF8_STRING = 0x0C;
  private static final int UTC_TIME = 0x17;
  private static final int SEQUENCE = 0x30;
  private static final int SET = 0x31;
  private static final int VERSION = 0xA0;
  private static final int EXTENSIONS = 0xA3;
  private static final int DNS_NAME = 0x82;
  private static final int IP_ADDRESS = 0x87;

  private static final byte[] TRUE = {0x01, 0x01, (byte) 0xFF};

  /**
   * The DER-encoded identifier of the signature algorithm ecdsa-with-SHA256 (OID
   * 1.2.840.10045.4.3.2).
   */
  private static final byte[] ALGORITHM =
      der(SEQUENCE, new byte[] {6, 8, 0x2A, (byte) 0x86, 0x48, (byte) 0xCE, 0x3D, 4, 3, 2});

  private static final byte[] COMMON_NAME = {6, 3, 0x55, 4, 3};
  private static final byte[] BASIC_CONSTRAINTS = {6, 3, 0x55, 0x1D, 0x13};
  private static final byte[] ALTERNATIVE_NAMES = {6, 3, 0x55, 0x1D, 0x11};
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

  private final AtomicLong serial = new AtomicLong(System.nanoTime());
  private final String name;
  private final KeyPair keys = newKeys();
  private final byte[] certificate;

  /** Makes an authority with this common name. */
  public TestAuthority(String name) {
    this.name = name;
    this.certificate =
        sign(
            name,
            keys,
            Instant.now().plus(Duration.ofDays(2)),
            der(
                SEQUENCE,
                BASIC_CONSTRAINTS,
                TRUE,
                der(OCTET_STRING, der(SEQUENCE, new byte[][] {TRUE}))));
  }

  /** Writes the node's {@code .crt} and {@code .key} files, valid for a day, and {@code ca.crt}. */
  public TlsFiles node(Path directory, String node) {
    return node(directory, node, Instant.now().plus(Duration.ofDays(1)));
  }

  /** Like {@link #node(Path, String)}, with the given expiry time. */
  public TlsFiles node(Path directory, String node, Instant notAfter) {
    try {
      KeyPair own = newKeys();
      byte[] names =
          der(
              SEQUENCE,
              der(DNS_NAME, "localhost".getBytes(StandardCharsets.US_ASCII)),
              der(IP_ADDRESS, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}).getAddress()));
      byte[] signed =
          sign(node, own, notAfter, der(SEQUENCE, ALTERNATIVE_NAMES, der(OCTET_STRING, names)));
      return new TlsFiles(
          write(directory.resolve(node + ".crt"), "CERTIFICATE", signed),
          write(directory.resolve(node + ".key"), "PRIVATE KEY", own.getPrivate().getEncoded()),
          write(directory.resolve("ca.crt"), "CERTIFICATE", certificate));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Issues a DER-encoded X.509 version 3 certificate (RFC 5280). */
  private byte[] sign(String subject, KeyPair subjectKeys, Instant notAfter, byte[] extension) {
    Instant now = Instant.now();
    Instant notBefore = (notAfter.isBefore(now) ? notAfter : now).minus(Duration.ofDays(1));
    byte[] content =
        der(
            SEQUENCE,
            der(VERSION, new byte[] {INTEGER, 1, 2}),
            der(
                INTEGER,
                BigInteger.valueOf(serial.incrementAndGet() & Long.MAX_VALUE).toByteArray()),
            ALGORITHM,
            distinguished(name),
            der(SEQUENCE, time(notBefore), time(notAfter)),
            distinguished(subject),
            subjectKeys.getPublic().getEncoded(),
            der(EXTENSIONS, der(SEQUENCE, new byte[][] {extension})));
    return der(SEQUENCE, content, ALGORITHM, der(BIT_STRING, new byte[1], signature(content)));
  }

  private byte[] signature(byte[] content) {
    try {
      PrivateKey key = keys.getPrivate();
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(key);
      signature.update(content);
      return signature.sign();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static KeyPair newKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static byte[] distinguished(String commonName) {
    byte[] text = der(UTF8_STRING, commonName.getBytes(StandardCharsets.UTF_8));
    return der(SEQUENCE, der(SET, der(SEQUENCE, COMMON_NAME, text)));
  }

  private static byte[] time(Instant time) {
    return der(UTC_TIME, TIME.format(time).getBytes(StandardCharsets.US_ASCII));
  }

  /** Encodes a DER element: tag, length and content. */
  private static byte[] der(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    int length = content.size();
    if (length > 0xFF) {
      out.write(0x82);
      out.write(length >>> 8);
    } else if (length > 0x7F) {
      out.write(0x81);
    }
    out.write(length);
    out.writeBytes(content.toByteArray());
    return out.toByteArray();
  }

  private static Path write(Path file, String label, byte[] content) throws IOException {
    String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return Files.writeString(
        file, "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n");
  }
}
