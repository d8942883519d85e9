package dev.lockstep.protocol;

import java.util.Arrays;

/** The response to a {@link StateRequest} that reads a database. */
public sealed interface StateResponse extends ServerMessage {

  /**
   * A chunk of a copy of the node's state.
   *
   * @param appliedIndex the index of the last log entry in the copy
   * @param appliedTerm the term of that entry
   * @param clockMillis the latest clock value of all commands up to that entry
   * @param digest the running digest after that entry, 16 bytes
   * @param totalBytes the size of the whole copy
   * @param checksum the 128-bit murmur3 hash of the whole copy
   * @param offset the chunk's offset in the copy
   * @param bytes the chunk; empty past the end of the copy
   */
  record StatePart(
      long appliedIndex,
      long appliedTerm,
      long clockMillis,
      byte[] digest,
      long totalBytes,
      byte[] checksum,
      long offset,
      byte[] bytes)
      implements StateResponse {
    /** The length of {@code digest} and of {@code checksum}. */
    public static final int DIGEST_BYTES = 16;

    public StatePart {
      checkLength(digest);
      checkLength(checksum);
    }

    static void checkLength(byte[] digest) {
      if (digest.length != DIGEST_BYTES) {
        throw new ProtocolException("digest of " + digest.length + " bytes");
      }
    }

    @Override
    public MessageType type() {
      return MessageType.STATE_PART;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarLong(appliedIndex);
      out.writeVarLong(appliedTerm);
      out.writeVarLong(clockMillis);
      out.writeBytes(digest);
      out.writeVarLong(totalBytes);
      out.writeBytes(checksum);
      out.writeVarLong(offset);
      out.writeBytes(bytes);
    }

    static StatePart decode(WireReader in) {
      return new StatePart(
          in.readNonNegativeLong("log index"),
          in.readNonNegativeLong("term"),
          in.readNonNegativeLong("clock"),
          in.readBytes(DIGEST_BYTES, "bytes of a digest"),
          in.readNonNegativeLong("size of a state"),
          in.readBytes(DIGEST_BYTES, "bytes of a checksum"),
          in.readNonNegativeLong("offset"),
          in.readBytes(Limits.STATE_PART_BYTES_MAX, "bytes of a part"));
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof StatePart that
          && appliedIndex == that.appliedIndex
          && appliedTerm == that.appliedTerm
          && clockMillis == that.clockMillis
          && Arrays.equals(digest, that.digest)
          && totalBytes == that.totalBytes
          && Arrays.equals(checksum, that.checksum)
          && offset == that.offset
          && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(checksum) * 31 + Long.hashCode(offset);
    }
  }

  /**
   * The hash of a range of rows, used to compare replicas. The rows come from the database snapshot
   * that the node took for {@link StateRequest.FixState}.
   *
   * @param table the rows' table; a range never spans two tables
   * @param rows the number of rows in the range
   * @param digest a 16-byte hash of all names and values in the range
   * @param next the start of the next range; empty if this range is the last
   * @param text the last row of the range, if it was requested and exists
   */
  record Content(String table, int rows, byte[] digest, byte[] next, String text)
      implements StateResponse {
    public Content {
      StatePart.checkLength(digest);
    }

    @Override
    public MessageType type() {
      return MessageType.CONTENT;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeString(table);
      out.writeVarInt(rows);
      out.writeBytes(digest);
      out.writeBytes(next);
      out.writeString(text);
    }

    static Content decode(WireReader in) {
      return new Content(
          in.readString(Limits.SQL_BYTES_MAX, "bytes of a table name"),
          in.readNonNegativeInt(Limits.ROWS_MAX, "rows"),
          in.readBytes(StatePart.DIGEST_BYTES, "bytes of a digest"),
          in.readBytes(Limits.PLACE_BYTES_MAX, "bytes of a place"),
          in.readString(Limits.ERROR_MESSAGE_BYTES_MAX, "bytes of a row's text"));
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Content that
          && table.equals(that.table)
          && rows == that.rows
          && Arrays.equals(digest, that.digest)
          && Arrays.equals(next, that.next)
          && text.equals(that.text);
    }

    @Override
    public int hashCode() {
      return table.hashCode() * 31 + Arrays.hashCode(digest);
    }
  }
}
