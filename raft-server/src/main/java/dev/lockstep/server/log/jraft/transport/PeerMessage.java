package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import com.google.protobuf.Any;
import com.google.protobuf.BytesValue;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * The message types that members may exchange. A frame consists of the length of the remainder (4
 * bytes), the type code (1 byte), a number that matches responses to requests (4 bytes), and the
 * protobuf-encoded message.
 */
enum PeerMessage {
  APPEND(1, true, AppendEntriesRequest.getDefaultInstance()),
  APPENDED(2, false, AppendEntriesResponse.getDefaultInstance()),
  VOTE(3, true, RequestVoteRequest.getDefaultInstance()),
  VOTED(4, false, RequestVoteResponse.getDefaultInstance()),
  INSTALL_SNAPSHOT(5, true, InstallSnapshotRequest.getDefaultInstance()),
  SNAPSHOT_INSTALLED(6, false, InstallSnapshotResponse.getDefaultInstance()),
  GET_FILE(7, true, GetFileRequest.getDefaultInstance()),
  FILE(8, false, GetFileResponse.getDefaultInstance()),
  STAND_NOW(9, true, TimeoutNowRequest.getDefaultInstance()),
  STANDING(10, false, TimeoutNowResponse.getDefaultInstance()),
  READ_INDEX(11, true, ReadIndexRequest.getDefaultInstance()),
  INDEX_READ(12, false, ReadIndexResponse.getDefaultInstance()),
  PING(13, true, PingRequest.getDefaultInstance()),
  /** A response that carries only a status. It answers a ping, and also any request that failed. */
  STATUS(14, false, ErrorResponse.getDefaultInstance()),
  /** Bytes from one state machine to another. Members before format 4 do not know this message. */
  QUESTION(15, true, BytesValue.getDefaultInstance()),
  ANSWER(16, false, Any.getDefaultInstance());

  /** A flag in the message code: a CRC-32C follows the message. */
  static final int CHECKED = 0x40;

  static final int CHECKSUM_BYTES = 4;
  static final int LENGTH_BYTES = 4;

  /** The size of the message code and request number. */
  static final int HEAD_BYTES = 5;

  /**
   * The maximum frame size. SOFAJRaft stops adding entries to a request once it exceeds half a MiB,
   * and the last entry can have up to 35 MiB.
   */
  static final int FRAME_BYTES_MAX = 40 << 20;

  private static final Map<Class<?>, PeerMessage> OF_CLASS = new HashMap<>();
  private static final PeerMessage[] OF_CODE = new PeerMessage[values().length + 1];

  static {
    for (PeerMessage message : values()) {
      OF_CLASS.put(message.prototype.getClass(), message);
      OF_CODE[message.code] = message;
    }
  }

  private final int code;
  private final boolean request;
  private final Message prototype;

  PeerMessage(int code, boolean request, Message prototype) {
    this.code = code;
    this.request = request;
    this.prototype = prototype;
  }

  int code() {
    return code;
  }

  boolean isRequest() {
    return request;
  }

  /**
   * Returns the message type with the given code.
   *
   * @throws PeerProtocolException if the code is unknown
   */
  static PeerMessage of(int code) throws PeerProtocolException {
    if (code <= 0 || code >= OF_CODE.length) {
      throw new PeerProtocolException("sends an unknown message, " + code);
    }
    return OF_CODE[code];
  }

  /** Encodes a frame. Copies the data, because SOFAJRaft reuses its buffers after the response. */
  static ByteBuf encode(ByteBufAllocator allocator, int number, Message message) {
    return encode(allocator, number, message, false);
  }

  /**
   * Encodes a frame.
   *
   * @param checked whether to append a checksum, which older versions cannot read
   */
  static ByteBuf encode(ByteBufAllocator allocator, int number, Message message, boolean checked) {
    PeerMessage type = OF_CLASS.get(message.getClass());
    if (type == null) {
      throw new IllegalArgumentException("members do not exchange " + message.getClass());
    }
    int length = message.getSerializedSize();
    if (length > FRAME_BYTES_MAX - HEAD_BYTES - CHECKSUM_BYTES) {
      throw new IllegalArgumentException(type + " of " + length + " bytes is too large to be sent");
    }
    int head = LENGTH_BYTES + HEAD_BYTES;
    int tail = checked ? CHECKSUM_BYTES : 0;
    ByteBuf frame = allocator.directBuffer(head + length + tail, head + length + tail);
    try {
      frame.writeInt(HEAD_BYTES + length + tail);
      frame.writeByte(checked ? type.code | CHECKED : type.code).writeInt(number);
      CodedOutputStream out = CodedOutputStream.newInstance(frame.nioBuffer(head, length));
      message.writeTo(out);
      out.flush();
      frame.writerIndex(head + length);
      return checked ? frame.writeInt(checksum(frame, head, length)) : frame;
    } catch (IOException | RuntimeException e) {
      frame.release();
      throw new IllegalStateException(type + " cannot be encoded", e);
    }
  }

  private static int checksum(ByteBuf frame, int from, int length) {
    CRC32C crc = new CRC32C();
    crc.update(frame.nioBuffer(from, length));
    return (int) crc.getValue();
  }

  /**
   * Verifies the message at the buffer's reader index against the checksum that follows it.
   *
   * @throws PeerProtocolException if the checksum does not match
   */
  static void check(ByteBuf in, int length) throws PeerProtocolException {
    if (length < 0
        || checksum(in, in.readerIndex(), length) != in.getInt(in.readerIndex() + length)) {
      throw new PeerProtocolException("sends a message that was damaged on the way");
    }
  }

  /**
   * Decodes a message body without retaining the buffer.
   *
   * @param length the size of the body, which must be fully readable
   * @throws PeerProtocolException if the body is malformed
   */
  Message decode(ByteBuf in, int length) throws PeerProtocolException {
    try {
      CodedInputStream bytes = CodedInputStream.newInstance(in.nioBuffer(in.readerIndex(), length));
      Message message = prototype.getParserForType().parseFrom(bytes);
      bytes.checkLastTagWas(0);
      in.skipBytes(length);
      return message;
    } catch (InvalidProtocolBufferException e) {
      throw new PeerProtocolException("sends a damaged " + this + ": " + e.getMessage());
    }
  }
}
