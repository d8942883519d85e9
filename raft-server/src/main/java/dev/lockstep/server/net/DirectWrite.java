package dev.lockstep.server.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.nio.AbstractNioChannel.NioUnsafe;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets a worker thread borrow a client's socket to write an answer directly, which saves a handoff
 * to the event loop. The event loop's own writes are deferred until that answer is sent.
 * Thread-safe.
 */
final class DirectWrite {
  /** The raw socket, which bypasses Netty's outbound queue. */
  interface Socket {
    /** Whether a direct write is safe: no output is queued, and TLS is not in use. */
    boolean isClear();

    /** Writes as many bytes as the socket accepts without blocking. */
    void write(ByteBuffer bytes) throws IOException;
  }

  private final Socket socket;

  /**
   * The writes that the event loop has postponed because a worker thread is using the socket. Null
   * if no worker is using it.
   */
  private List<Runnable> deferred;

  DirectWrite(Socket socket) {
    this.socket = socket;
  }

  /**
   * Creates an instance for an NIO channel. NIO is required because the JDK's socket, unlike
   * Netty's native socket, may safely be written while another thread closes it.
   */
  static DirectWrite of(Channel channel) {
    WritableByteChannel plain = (WritableByteChannel) ((NioUnsafe) channel.unsafe()).ch();
    return new DirectWrite(
        new Socket() {
          @Override
          public boolean isClear() {
            ChannelOutboundBuffer queue = channel.unsafe().outboundBuffer();
            return queue != null
                && queue.totalPendingWriteBytes() == 0
                && channel.pipeline().get(SslHandler.class) == null;
          }

          @Override
          public void write(ByteBuffer bytes) throws IOException {
            plain.write(bytes);
          }
        });
  }

  /** Returns whether a worker thread could write directly to the socket at the moment. */
  synchronized boolean isFree() {
    return deferred == null && socket.isClear();
  }

  /**
   * Tries to reserve the socket for the calling worker thread. On success the caller must call
   * {@link #write}; otherwise the event loop's writes stay deferred forever.
   */
  synchronized boolean borrow() {
    if (!isFree()) {
      return false;
    }
    deferred = new ArrayList<>(0);
    return true;
  }

  /**
   * Writes as much of a frame as the socket accepts without blocking.
   *
   * @return true if nothing remains to be written; otherwise the event loop must write the rest and
   *     then call {@link #takeBack}
   */
  boolean write(ByteBuffer frame) throws IOException {
    socket.write(frame);
    synchronized (this) {
      if (frame.hasRemaining() || !deferred.isEmpty()) {
        return false;
      }
      deferred = null;
      return true;
    }
  }

  /** Takes the socket back from the worker and runs the deferred writes. Call on the event loop. */
  synchronized void takeBack() {
    List<Runnable> writes = deferred;
    deferred = null;
    writes.forEach(Runnable::run);
  }

  /** Runs a write for the event loop, or defers the write while a worker is using the socket. */
  synchronized void runOrDefer(Runnable write) {
    if (deferred == null) {
      write.run();
    } else {
      deferred.add(write);
    }
  }
}
