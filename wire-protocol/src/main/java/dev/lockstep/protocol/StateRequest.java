package dev.lockstep.protocol;

import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;

/** A request that copies, compares or replaces the whole content of a database. */
public sealed interface StateRequest extends ClientMessage {

  /**
   * Requests one chunk of the node's database, to build another replica from it. The request for
   * offset 0 makes the node copy its database, and later requests on the same connection read from
   * that copy. Answered by {@code StatePart}.
   *
   * @param appliedIndexMin the log index that the copy must include
   * @param offset the chunk's offset in the copy
   * @param bytesMax the maximum size of the chunk
   */
  record ReadState(long appliedIndexMin, long offset, int bytesMax) implements StateRequest {
    @Override
    public MessageType type() {
      return MessageType.READ_STATE;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarLong(appliedIndexMin);
      out.writeVarLong(offset);
      out.writeVarInt(bytesMax);
    }

    static ReadState decode(WireReader in) {
      ReadState request =
          new ReadState(
              in.readNonNegativeLong("log index"),
              in.readNonNegativeLong("offset"),
              in.readNonNegativeInt(Limits.STATE_PART_BYTES_MAX, "bytes of a part"));
      if (request.bytesMax() == 0) {
        throw new ProtocolException("a part of no bytes");
      }
      return request;
    }
  }

  /**
   * Makes every replica keep a snapshot of its database at the same log index, so that the replicas
   * can be compared with {@link ReadContent}. The leader answers {@code Done} with that index.
   */
  record FixState() implements StateRequest {
    @Override
    public MessageType type() {
      return MessageType.FIX_STATE;
    }

    @Override
    public void encode(WireWriter out) {}
  }

  /**
   * Requests a hash of a range of rows, in order to compare replicas. The rows are read from the
   * snapshot that {@link FixState} created. Answered by {@code Content}.
   *
   * @param fixedIndex the log index that {@code FixState} returned
   * @param place the start of the range, from the previous {@code Content}; empty for the first
   * @param rowsMax the maximum number of rows in the range, or 0 to let the node choose
   * @param text whether to return the last row of the range as text
   */
  record ReadContent(long fixedIndex, byte[] place, int rowsMax, boolean text)
      implements StateRequest {
    @Override
    public MessageType type() {
      return MessageType.READ_CONTENT;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarLong(fixedIndex);
      out.writeBytes(place);
      out.writeVarInt(rowsMax);
      out.writeBoolean(text);
    }

    static ReadContent decode(WireReader in) {
      return new ReadContent(
          in.readNonNegativeLong("log index"),
          in.readBytes(Limits.PLACE_BYTES_MAX, "bytes of a place"),
          in.readNonNegativeInt(Limits.ROWS_MAX, "row limit"),
          in.readBoolean());
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof ReadContent that
          && fixedIndex == that.fixedIndex
          && Arrays.equals(place, that.place)
          && rowsMax == that.rowsMax
          && text == that.text;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(fixedIndex) * 31 + Arrays.hashCode(place);
    }
  }

  /**
   * Sends the next part of a file from which a database is to be created. The node keeps the file
   * until the connection closes. Answered by {@code Done}.
   *
   * @param token the file's random name
   * @param checksum the CRC-32C of the file up to the end of this part
   */
  record Upload(UUID token, long totalBytes, long offset, byte[] bytes, int checksum)
      implements StateRequest {
    @Override
    public MessageType type() {
      return MessageType.UPLOAD;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeLong(token.getMostSignificantBits());
      out.writeLong(token.getLeastSignificantBits());
      out.writeVarLong(totalBytes);
      out.writeVarLong(offset);
      out.writeBytes(bytes);
      out.writeInt(checksum);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Upload part
          && token.equals(part.token)
          && totalBytes == part.totalBytes
          && offset == part.offset
          && Arrays.equals(bytes, part.bytes)
          && checksum == part.checksum;
    }

    @Override
    public int hashCode() {
      return Objects.hash(token, offset, checksum);
    }

    static Upload decode(WireReader in) {
      return new Upload(
          new UUID(in.readLong(), in.readLong()),
          in.readNonNegativeLong("size of a file"),
          in.readNonNegativeLong("offset"),
          in.readBytes(Limits.STATE_PART_BYTES_MAX, "part of a file"),
          in.readInt());
    }
  }

  /**
   * Replaces the content of the connection's database by the file that this connection has
   * uploaded. Only the leader does it. Answered by {@code Done}.
   *
   * @param setBack whether a database that is not empty may be replaced
   */
  record Restore(UUID token, boolean setBack) implements StateRequest {
    @Override
    public MessageType type() {
      return MessageType.RESTORE;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeLong(token.getMostSignificantBits());
      out.writeLong(token.getLeastSignificantBits());
      out.writeBoolean(setBack);
    }

    static Restore decode(WireReader in) {
      return new Restore(new UUID(in.readLong(), in.readLong()), in.readBoolean());
    }
  }
}
