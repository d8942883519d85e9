package dev.lockstep.server.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.PublicKey;
import java.util.Arrays;

/**
 * Converts keys from PKCS#1 (RSA, RFC 8017) and SEC 1 (elliptic curves, RFC 5915), the formats that
 * OpenSSL and cert-manager write.
 */
final class KeyConverter {
  private static final byte[] VERSION_0 = {0x02, 1, 0};
  private static final int OCTET_STRING = 0x04;
  private static final int SEQUENCE = 0x30;

  private KeyConverter() {}

  /**
   * Wraps a key in PKCS#8 (RFC 5208), the format that Java reads.
   *
   * @param publicKey the certificate's key, which supplies the algorithm
   */
  static byte[] toPkcs8(byte[] key, PublicKey publicKey) {
    return der(SEQUENCE, VERSION_0, kind(publicKey), der(OCTET_STRING, key));
  }

  /**
   * Returns the AlgorithmIdentifier, which is the first part of an encoded public key (RFC 5280).
   */
  private static byte[] kind(PublicKey publicKey) {
    ByteBuffer encoded = ByteBuffer.wrap(publicKey.getEncoded());
    enter(encoded);
    int start = encoded.position();
    int length = enter(encoded);
    return Arrays.copyOfRange(encoded.array(), start, encoded.position() + length);
  }

  /** Reads a DER tag and length, and returns the length. */
  private static int enter(ByteBuffer encoded) {
    encoded.get();
    int length = encoded.get() & 0xff;
    if (length < 0x80) {
      return length;
    }
    byte[] bytes = new byte[length & 0x7f];
    encoded.get(bytes);
    return new BigInteger(1, bytes).intValueExact();
  }

  /** Encodes a DER value: tag, length and content. */
  private static byte[] der(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (content.size() < 0x80) {
      out.write(content.size());
    } else {
      byte[] length = BigInteger.valueOf(content.size()).toByteArray();
      int zeros = length[0] == 0 ? 1 : 0;
      out.write(0x80 | (length.length - zeros));
      out.write(length, zeros, length.length - zeros);
    }
    out.writeBytes(content.toByteArray());
    return out.toByteArray();
  }
}
