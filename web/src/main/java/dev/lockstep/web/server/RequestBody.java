package dev.lockstep.web.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.time.Duration;

/**
 * Buffers the body of an HTTP request. The event loop fills the buffer, and the request's thread
 * reads it. Only the first few kilobytes are received until a handler asks for the body. Handlers
 * run only after the login check.
 */
final class RequestBody {
  static final int READ_AHEAD_BYTES = 8 << 10;

  /**
   * The heap bytes to reserve per body byte. The body is copied several times: by the JSON parser,
   * into strings, and by the driver.
   */
  private static final int HEAP_PER_BYTE = 6;

  private final MemoryLease memory;

  /** The body received so far; null once the body has been consumed or discarded. */
  private ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  /** The body's size limit; zero until a handler asks for the body. */
  private int bytesMax;

  private int chargedBytes;
  private boolean complete;
  private HttpException failure;

  RequestBody(MemoryLease memory) {
    this.memory = memory;
  }

  synchronized void add(ByteBuf part, boolean last) {
    if (bytes != null) {
      bytes.writeBytes(ByteBufUtil.getBytes(part));
      charge();
    }
    if (last) {
      complete = true;
      notifyAll();
    }
  }

  synchronized boolean isComplete() {
    return complete;
  }

  /**
   * Whether reading from the socket should pause, because the read-ahead buffer is full and no
   * handler has asked for the body.
   */
  synchronized boolean isPaused() {
    return !complete && bytesMax == 0 && bytes != null && bytes.size() >= READ_AHEAD_BYTES;
  }

  /**
   * Sets the body's size limit, and so allows the rest of the body to be received. Throws if the
   * announced size is already too large.
   *
   * @param announcedBytes the request's Content-Length, or 0
   */
  synchronized void admit(long announcedBytes, int limitBytes) throws HttpException {
    bytesMax = limitBytes;
    checkSize(announcedBytes);
    memory.checkPossible(announcedBytes * HEAP_PER_BYTE);
    charge();
  }

  private void charge() {
    if (bytesMax == 0 || bytes == null) {
      return;
    }
    try {
      checkSize(bytes.size());
      memory.take((long) (bytes.size() - chargedBytes) * HEAP_PER_BYTE);
      chargedBytes = bytes.size();
    } catch (HttpException e) {
      fail(e);
    }
  }

  private void checkSize(long size) throws HttpException {
    if (size > bytesMax) {
      throw HttpException.tooLarge("the body is larger than " + bytesMax + " bytes");
    }
  }

  /** Waits for the whole body. */
  synchronized byte[] take(Duration timeout) throws HttpException {
    if (!Monitors.await(this, () -> complete || failure != null, timeout)) {
      throw new HttpException(
          408, "TIMEOUT", "the body has not arrived within " + timeout.toSeconds() + " s");
    }
    if (failure != null) {
      throw failure;
    }
    byte[] body = bytes.toByteArray();
    discard();
    return body;
  }

  synchronized void fail(HttpException reason) {
    failure = reason;
    discard();
    notifyAll();
  }

  /** Discards the buffered body and any parts that arrive later. No further memory is reserved. */
  synchronized void discard() {
    bytes = null;
  }
}
