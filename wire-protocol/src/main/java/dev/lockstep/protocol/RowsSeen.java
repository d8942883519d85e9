package dev.lockstep.protocol;

/**
 * Identifies the rows of a result that a client has already received.
 *
 * @param count the number of rows
 * @param digest the rows' {@link RowsDigest}; meaningless if {@code count} is 0
 */
public record RowsSeen(long count, Fingerprint digest) {
  public static final RowsSeen NONE = new RowsSeen(0, Fingerprint.ZERO);

  void encode(WireWriter out) {
    out.writeVarLong(count);
    if (count > 0) {
      digest.encode(out);
    }
  }

  static RowsSeen decode(WireReader in) {
    long count = in.readNonNegativeLong("number of rows");
    return count == 0 ? NONE : new RowsSeen(count, Fingerprint.decode(in));
  }
}
