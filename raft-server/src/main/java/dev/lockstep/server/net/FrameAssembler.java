package dev.lockstep.server.net;

import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.server.request.MemoryBudget;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/**
 * Splits a byte stream into frames. A small frame's buffer grows as bytes arrive, whatever length
 * was announced. A large frame reserves all its memory up front or is refused, so that partial
 * frames cannot starve each other. Not thread-safe; does not take ownership of input buffers.
 */
final class FrameAssembler {
  /** The result of {@link #read}. */
  enum Progress {
    /** A frame is not complete yet. */
    MORE,
    /** A frame is complete, and can be obtained from {@link #takeContent}. */
    FRAME,
    /** A frame was discarded for lack of memory. Call {@link #refusedRequestId} next. */
    REFUSED
  }

  /**
   * The number of heap copies of a pending large request: the frame, its log entry, and one working
   * copy for encoding, the disk write or SQLite.
   */
  private static final int COPIES = 3;

  private static final byte[] NONE = new byte[0];

  private MemoryBudget memory;
  private int frameBytesMax = Limits.HELLO_BYTES_MAX;
  private int lengthBytesRead;
  private int length;
  private byte[] content = NONE;
  private int contentRead;

  /**
   * The bytes reserved from {@link #memory} for the frame that is being read or was just completed.
   */
  private long heldBytes;

  /**
   * Whether the remaining bytes of the current frame are being discarded, because there was not
   * enough memory for the frame.
   */
  private boolean refusing;

  FrameAssembler(MemoryBudget memory) {
    this.memory = memory;
  }

  /** Raises the frame size limit to the maximum. Call once the peer has logged in. */
  void allowLargeFrames(MemoryBudget budget) {
    memory = budget;
    frameBytesMax = Limits.FRAME_BYTES_MAX;
  }

  /**
   * Reads until a frame is complete or the buffer is empty.
   *
   * @throws ProtocolException if a frame length is out of range, after which no more frames can be
   *     read
   */
  Progress read(ByteBuf in) {
    while (lengthBytesRead < Frame.LENGTH_BYTES) {
      if (!in.isReadable()) {
        return Progress.MORE;
      }
      length = length << 8 | in.readUnsignedByte();
      if (++lengthBytesRead == Frame.LENGTH_BYTES) {
        Frame.checkLength(length, frameBytesMax);
      }
    }
    while (contentRead < length) {
      int available = Math.min(in.readableBytes(), length - contentRead);
      if (available == 0) {
        return Progress.MORE;
      }
      if (refusing || !ensure(contentRead + available)) {
        refuse(in, available);
      } else {
        in.readBytes(content, contentRead, available);
        contentRead += available;
      }
    }
    return refusing ? Progress.REFUSED : Progress.FRAME;
  }

  /**
   * Returns the completed frame, whose array the caller then owns. The caller must also call {@link
   * #takeHeldBytes} to take over the frame's memory reservation.
   */
  byte[] takeContent() {
    byte[] taken = content.length == length ? content : Arrays.copyOf(content, length);
    restart();
    return taken;
  }

  /** Returns the bytes reserved for the last frame. The caller must release them to the budget. */
  long takeHeldBytes() {
    long taken = heldBytes;
    heldBytes = 0;
    return taken;
  }

  /** Returns the discarded frame's request id, and prepares for reading the next frame. */
  int refusedRequestId() {
    int id = 0;
    for (int i = 1; i < Frame.HEADER_BYTES; i++) {
      id = id << 8 | (content[i] & 0xFF);
    }
    restart();
    return id;
  }

  /** Returns whether memory is reserved from the budget for the frame that is being read. */
  boolean holdsMemory() {
    return heldBytes > 0;
  }

  /** Discards any partial frame and releases its memory. */
  void close() {
    restart();
    memory.release(takeHeldBytes());
  }

  private void restart() {
    lengthBytesRead = 0;
    length = 0;
    content = NONE;
    contentRead = 0;
    refusing = false;
  }

  private boolean ensure(int needed) {
    if (needed <= content.length) {
      return true;
    }
    // Allocate a large frame's announced length at once. That is safe because only authenticated
    // clients may exceed HELLO_BYTES_MAX. For smaller frames, grow the buffer as bytes arrive.
    int capacity =
        length > Limits.HELLO_BYTES_MAX
            ? length
            : (int) Math.min(length, Math.max(needed, 2L * content.length));
    long toHold = capacity <= MemoryBudget.SMALL_BYTES ? 0 : (long) COPIES * capacity;
    if (!memory.tryGrow(heldBytes, toHold)) {
      return false;
    }
    heldBytes = toHold;
    try {
      content = Arrays.copyOf(content, capacity);
      return true;
    } catch (OutOfMemoryError e) {
      return false;
    }
  }

  private void refuse(ByteBuf in, int available) {
    if (!refusing) {
      refusing = true;
      content = Arrays.copyOf(content, Frame.HEADER_BYTES);
      memory.release(takeHeldBytes());
    }
    for (int i = contentRead; i < Frame.HEADER_BYTES && i < contentRead + available; i++) {
      content[i] = in.getByte(in.readerIndex() + i - contentRead);
    }
    in.skipBytes(available);
    contentRead += available;
  }
}
