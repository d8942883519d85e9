package dev.lockstep.cli.init;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;

/** Encodes the ASN.1 values of a certificate by the Distinguished Encoding Rules (ITU-T X.690). */
final class Der {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'", Locale.ROOT);

  private Der() {}

  static byte[] bool(boolean value) {
    return value(0x01, new byte[] {(byte) (value ? 0xFF : 0)});
  }

  static byte[] integer(BigInteger value) {
    return value(0x02, value.toByteArray());
  }

  /** Encodes the bytes without the given number of bits at their end. */
  static byte[] bitString(byte[] bytes, int unusedBits) {
    return value(0x03, new byte[] {(byte) unusedBits}, bytes);
  }

  static byte[] octetString(byte[] bytes) {
    return value(0x04, bytes);
  }

  static byte[] objectIdentifier(int first, int second, int... others) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    content.write(40 * first + second);
    for (int arc : others) {
      // Seven bits go into each byte, and all bytes but the last have the highest bit set.
      for (int shift = 28; shift > 0; shift -= 7) {
        if ((arc >> shift) != 0) {
          content.write(0x80 | (arc >> shift));
        }
      }
      content.write(arc & 0x7F);
    }
    return value(0x06, content.toByteArray());
  }

  static byte[] utf8String(String text) {
    return value(0x0C, text.getBytes(UTF_8));
  }

  /** Encodes whole seconds. RFC 5280 demands a UTCTime until 2049, and a GeneralizedTime later. */
  static byte[] time(Instant instant) {
    OffsetDateTime time = instant.atOffset(ZoneOffset.UTC);
    String text = TIME.format(time);
    return time.getYear() < 2050
        ? value(0x17, text.substring(2).getBytes(US_ASCII))
        : value(0x18, text.getBytes(US_ASCII));
  }

  static byte[] sequence(byte[]... elements) {
    return value(0x30, elements);
  }

  static byte[] setOf(byte[] element) {
    return value(0x31, element);
  }

  /** Encodes {@code [tag] EXPLICIT}, which wraps an encoded value. */
  static byte[] explicit(int tag, byte[] element) {
    return value(0xA0 | tag, element);
  }

  /** Encodes {@code [tag] IMPLICIT} of a string. */
  static byte[] implicit(int tag, byte[] content) {
    return value(0x80 | tag, content);
  }

  private static byte[] value(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length < 0x80) {
      out.write(length);
    } else {
      int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
      out.write(0x80 | lengthBytes);
      for (int i = lengthBytes - 1; i >= 0; i--) {
        out.write(length >> (i * Byte.SIZE));
      }
    }
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
