package dev.lockstep.server.log.jraft.transport;

import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.Set;

/**
 * Splits the bytes received from a peer into frames: first the handshake frames, then messages.
 * Memory is allocated only for bytes that have arrived, never for a frame's declared length.
 */
abstract class PeerFrames extends ByteToMessageDecoder {
  /**
   * The first two bytes of a TLS handshake record and of a TLS alert record. No valid frame starts
   * with these bytes, so they reveal a peer that uses TLS unexpectedly.
   */
  private static final Set<Integer> TLS = Set.of(0x1603, 0x1503);

  private boolean greeted;

  /**
   * Handles a handshake frame, whose length prefix has been removed.
   *
   * @return whether this was the last frame of the handshake
   */
  abstract boolean greeting(ChannelHandlerContext context, ByteBuf content)
      throws PeerProtocolException;

  /** Handles a message received after the handshake. */
  abstract void message(
      ChannelHandlerContext context, PeerMessage type, int number, Message message)
      throws PeerProtocolException;

  /**
   * Called each time more bytes of a still incomplete frame arrive, with the frame's total length.
   */
  void arriving(int length) {}

  @Override
  protected final void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws PeerProtocolException {
    if (!context.channel().isActive()) {
      // An earlier frame has closed the connection.
      in.skipBytes(in.readableBytes());
      return;
    }
    if (in.readableBytes() < PeerMessage.LENGTH_BYTES) {
      return;
    }
    int length = in.getInt(in.readerIndex());
    int lengthMax = greeted ? PeerMessage.FRAME_BYTES_MAX : PeerGreeting.FRAME_BYTES_MAX;
    if (!greeted && TLS.contains(length >>> Short.SIZE)) {
      throw new PeerProtocolException("speaks TLS, for which this member has no certificate");
    }
    if (length < (greeted ? PeerMessage.HEAD_BYTES : 0) || length > lengthMax) {
      throw new PeerProtocolException(
          "sends a frame of " + Integer.toUnsignedString(length) + " bytes");
    }
    if (in.readableBytes() < PeerMessage.LENGTH_BYTES + length) {
      arriving(length);
      return;
    }
    in.skipBytes(PeerMessage.LENGTH_BYTES);
    if (greeted) {
      int code = in.readUnsignedByte();
      boolean checked = (code & PeerMessage.CHECKED) != 0;
      PeerMessage type = PeerMessage.of(code & ~PeerMessage.CHECKED);
      int number = in.readInt();
      int bytes = length - PeerMessage.HEAD_BYTES - (checked ? PeerMessage.CHECKSUM_BYTES : 0);
      if (checked) {
        PeerMessage.check(in, bytes);
      }
      Message message = type.decode(in, bytes);
      in.skipBytes(checked ? PeerMessage.CHECKSUM_BYTES : 0);
      message(context, type, number, message);
    } else {
      greeted = greeting(context, in.readSlice(length));
    }
  }
}
