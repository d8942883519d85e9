package dev.lockstep.protocol;

/**
 * The envelope in which a message is sent. A frame consists of the length of the remaining bytes
 * (four bytes), the message type (one byte), the request id (four bytes) and the message. The
 * client chooses the request id, and the response repeats it.
 */
public record Frame(int requestId, Message message) {
  /** The size of the length field. */
  public static final int LENGTH_BYTES = 4;

  /** The size of the message type and request id, which is the minimum frame length. */
  public static final int HEADER_BYTES = 5;

  /** The newest version of the protocol that this code speaks. */
  public static final int VERSION = 7;

  /** The oldest protocol version that this code supports. */
  public static final int OLDEST_VERSION = 6;

  /** The greatest number that a version of the protocol can have. */
  static final int VERSION_MAX = 0xFFFF;

  /** The request id of a message that a node sends without a request. */
  public static final int UNASKED = 0;

  /**
   * Appends the message to {@code out} as a complete frame, including the length prefix.
   *
   * @throws ProtocolException if the message is larger than the writer allows; nothing is appended
   */
  public static void encode(WireWriter out, int requestId, Message message) {
    int start = out.size();
    try {
      out.writeInt(0);
      out.writeByte(message.type().code());
      out.writeInt(requestId);
      out.forgetSharedSql();
      message.encode(out);
    } catch (RuntimeException e) {
      out.truncate(start);
      throw e;
    }
    out.setInt(start, out.size() - start - LENGTH_BYTES);
  }

  /**
   * Validates and returns a frame's length field. Call this before allocating the frame's buffer.
   *
   * @param bytesMax {@link Limits#HELLO_BYTES_MAX} for the first frame of a client, else {@link
   *     Limits#FRAME_BYTES_MAX}
   */
  public static int checkLength(int length, int bytesMax) {
    if (length < HEADER_BYTES || length > bytesMax) {
      throw new ProtocolException(
          "frame of "
              + Integer.toUnsignedString(length)
              + " bytes; from "
              + HEADER_BYTES
              + " to "
              + bytesMax
              + " are allowed");
    }
    return length;
  }

  /** Decodes a client's frame, given without its length field. Takes ownership of the array. */
  public static Frame decodeFromClient(byte[] content) {
    WireReader in = new WireReader(content);
    MessageType type = MessageType.ofCode(in.readByte());
    return new Frame(in.readInt(), ClientMessage.decode(type, in));
  }

  /** Returns a frame's request id without decoding the message, which may be malformed. */
  public static int requestId(byte[] content) {
    WireReader in = new WireReader(content);
    in.readByte();
    return in.readInt();
  }

  /** Decodes a node's frame, given without its length field. Takes ownership of the array. */
  public static Frame decodeFromServer(byte[] content) {
    WireReader in = new WireReader(content);
    MessageType type = MessageType.ofCode(in.readByte());
    return new Frame(in.readInt(), ServerMessage.decode(type, in));
  }
}
