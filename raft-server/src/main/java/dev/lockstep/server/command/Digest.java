package dev.lockstep.server.command;

import com.google.common.hash.HashCode;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;

/** A 128-bit Murmur3 hash of data that must be identical on all replicas. */
public record Digest(long high, long low) {
  public static final int BYTES = 16;

  /** The digest of a database to which nothing was applied. */
  public static final Digest ZERO = new Digest(0, 0);

  // The hash function. Its seed must not change, because digests are persisted.
  private static final HashFunction MURMUR = Hashing.murmur3_128(0);

  /** The digest of some bytes. */
  public static Digest of(byte[] bytes, int offset, int length) {
    return ofHash(MURMUR.hashBytes(bytes, offset, length));
  }

  /**
   * Returns the next running digest: a hash of this digest, an entry's log index and that entry's
   * encoded result.
   */
  public Digest next(long index, byte[] result, int length) {
    return ofHash(
        MURMUR
            .newHasher(length + 24)
            .putLong(high)
            .putLong(low)
            .putLong(index)
            .putBytes(result, 0, length)
            .hash());
  }

  public void encode(WireWriter out) {
    out.writeLong(high);
    out.writeLong(low);
  }

  public static Digest decode(WireReader in) {
    return new Digest(in.readLong(), in.readLong());
  }

  /**
   * Reads what {@link #toString} writes.
   *
   * @throws IllegalArgumentException if the text is not a valid digest
   */
  public static Digest parse(String text) {
    if (text.length() != 2 * BYTES) {
      throw new IllegalArgumentException("digest " + text);
    }
    return new Digest(
        HexFormat.fromHexDigitsToLong(text, 0, BYTES),
        HexFormat.fromHexDigitsToLong(text, BYTES, 2 * BYTES));
  }

  private static Digest ofHash(HashCode hash) {
    ByteBuffer bytes = ByteBuffer.wrap(hash.asBytes()).order(ByteOrder.LITTLE_ENDIAN);
    return new Digest(bytes.getLong(), bytes.getLong());
  }

  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
  }
}
