package dev.lockstep.server.net;

import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StateResponse;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.WireWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;

/** Encodes server messages as frames. Each event loop has its own instance. */
final class ReplyEncoder {
  /** The size above which the encoding buffer is discarded instead of being reused. */
  private static final int KEPT_BYTES_MAX = 1 << 20;

  /** The extra buffer space for data other than rows, such as column names and counts. */
  private static final int BESIDE_ROWS_BYTES = 64 << 10;

  private static final int SMALL_BYTES = 4_096;
  private static final int FRAME_BYTES_MAX = Limits.FRAME_BYTES_MAX + Frame.LENGTH_BYTES;

  private WireWriter writer = newWriter();

  /**
   * Estimates a response's encoded size in bytes. Counts only the bulk data, such as rows and
   * update counts, which encoding does not enlarge.
   */
  static long sizeOf(ServerMessage message) {
    if (message instanceof ServerMessage.Rows rows) {
      return rows.batch().byteCount();
    }
    if (message instanceof StateResponse.StatePart part) {
      return part.bytes().length;
    }
    ServerMessage.Executed executed =
        message instanceof ServerMessage.Stepped step
            ? step.executed()
            : message instanceof ServerMessage.Executed whole ? whole : null;
    long bytes = 0;
    if (executed != null) {
      for (StatementResult result : executed.results()) {
        bytes += (long) Long.BYTES * result.updateCounts().length;
        bytes += result.rows() == null ? 0 : result.rows().batch().byteCount();
      }
    }
    return bytes;
  }

  /**
   * Encodes a message into a new buffer, which the caller must release.
   *
   * @throws ProtocolException if the message does not fit a frame
   */
  ByteBuf encode(ByteBufAllocator allocator, int requestId, ServerMessage message) {
    writer.reset();
    long bytes = sizeOf(message);
    if (bytes > KEPT_BYTES_MAX) {
      // Presize the buffer: growing it would take up to three times the memory.
      writer = newWriter((int) Math.min(bytes + BESIDE_ROWS_BYTES, FRAME_BYTES_MAX));
    }
    try {
      Frame.encode(writer, requestId, message);
    } catch (ProtocolException e) {
      writer = newWriter();
      throw e;
    }
    try {
      ByteBuf frame = allocator.buffer(writer.size(), writer.size());
      return frame.writeBytes(writer.buffer(), 0, writer.size());
    } finally {
      if (writer.buffer().length > KEPT_BYTES_MAX) {
        writer = newWriter();
      }
    }
  }

  /** Encodes a small message, or returns null if it is too large. Thread-safe. */
  static ByteBuffer encodeSmall(int requestId, ServerMessage message) {
    WireWriter out = new WireWriter((int) sizeOf(message) + 256, 2 * BESIDE_ROWS_BYTES);
    try {
      Frame.encode(out, requestId, message);
      return ByteBuffer.wrap(out.buffer(), 0, out.size());
    } catch (ProtocolException tooLarge) {
      return null;
    }
  }

  private static WireWriter newWriter() {
    return newWriter(SMALL_BYTES);
  }

  private static WireWriter newWriter(int bytes) {
    return new WireWriter(bytes, FRAME_BYTES_MAX);
  }
}
