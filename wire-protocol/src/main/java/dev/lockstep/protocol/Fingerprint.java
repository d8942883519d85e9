package dev.lockstep.protocol;

import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * A 128-bit hash of data that a client has received: either the result of one request in a
 * transaction, or the rows of a query. {@link RowsDigest} computes the hash of rows. All other
 * fingerprints come from the node and are opaque to clients.
 */
public record Fingerprint(long high, long low) {
  public static final int BYTES = 16;
  public static final Fingerprint ZERO = new Fingerprint(0, 0);

  /** Parses the result of {@link #toString}. Returns null for any other text, and for null. */
  public static Fingerprint parse(String text) {
    return text != null
            && text.length() == 2 * BYTES
            && text.chars().allMatch(HexFormat::isHexDigit)
        ? ofFirstBytes(HexFormat.of().parseHex(text))
        : null;
  }

  static Fingerprint ofFirstBytes(byte[] hash) {
    ByteBuffer bytes = ByteBuffer.wrap(hash);
    return new Fingerprint(bytes.getLong(), bytes.getLong());
  }

  void encode(WireWriter out) {
    out.writeLong(high);
    out.writeLong(low);
  }

  static Fingerprint decode(WireReader in) {
    return new Fingerprint(in.readLong(), in.readLong());
  }

  @Override
  public String toString() {
    return String.format("%016x%016x", high, low);
  }
}
