package dev.lockstep.server.net;

import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.server.request.MemoryBudget;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/**
 * Cuts a stream of bytes into frames. A small frame's array grows with the bytes that arrive, not
 * with those that were announced. A large one gets all its memory when it begins, or is refused:
 * several that take it by and by would only be in each other's way. Used by one thread; does not
 * take over the buffers it reads from.
 */
final class FrameAssembler {
  /** What came of the bytes so far. */
  enum Progress {
    /** A frame is not complete yet. */
    MORE,
    /** A frame is complete: {@link #takeContent}. */
    FRAME,
    /** A frame has passed for which there was no memory: {@link #refusedRequestId}. */
    REFUSED
  }

  /**
   * How often a large request is in the heap until it is answered: as it came, as its entry in the
   * log, and as what is being made of it, which is that entry in the making, its copy on the way to
   * the disk, or the values for SQLite.
   */
  private static final int COPIES = 3;

  private static final byte[] NONE = new byte[0];

  private final MemoryBudget memory;
  private int frameBytesMax = Limits.HELLO_BYTES_MAX;
  private int lengthBytesRead;
  private int length;
  private byte[] content = NONE;
  private int contentRead;

  /** Bytes of {@link #memory} that the frame in progress, or the one just completed, holds. */
  private long heldBytes;

  /** Whether the rest of the frame in progress is thrown away, for want of memory. */
  private boolean refusing;

  FrameAssembler(MemoryBudget memory) {
    this.memory = memory;
  }

  /** The peer is known: frames of full size are allowed. */
  void allowLargeFrames() {
    frameBytesMax = Limits.FRAME_BYTES_MAX;
  }

  /**
   * Reads until a frame is complete or the buffer is empty.
   *
   * @throws ProtocolException if a length is not allowed; nothing more can be read then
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

  /** The complete frame; the caller takes over the array and {@link #takeHeldBytes}. */
  byte[] takeContent() {
    byte[] taken = content.length == length ? content : Arrays.copyOf(content, length);
    restart();
    return taken;
  }

  /** The bytes of memory held by the frame just taken: the caller's to give back. */
  long takeHeldBytes() {
    long taken = heldBytes;
    heldBytes = 0;
    return taken;
  }

  /** The request id of the refused frame; the next one is read then. */
  int refusedRequestId() {
    int id = 0;
    for (int i = 1; i < Frame.HEADER_BYTES; i++) {
      id = id << 8 | (content[i] & 0xFF);
    }
    restart();
    return id;
  }

  /** Whether a frame in progress holds memory. */
  boolean holdsMemory() {
    return heldBytes > 0;
  }

  /** Gives back what a frame in progress holds. */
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
    // Only who has logged in may send more than that.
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
