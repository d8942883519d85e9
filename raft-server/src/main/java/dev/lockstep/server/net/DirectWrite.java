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
 * Lends a client's socket to the worker that has its answer, which saves the way back through the
 * event loop. What the event loop wants to write meanwhile follows that answer. Safe for use by
 * several threads.
 */
final class DirectWrite {
  /** The socket beneath the event loop's queue. */
  interface Socket {
    /** Whether a direct write is safe: no output is queued, and TLS is not in use. */
    boolean isClear();

    /** Writes what the socket takes without waiting. */
    void write(ByteBuffer bytes) throws IOException;
  }

  private final Socket socket;

  /** The event loop's writes since the socket was lent; null while it is not. */
  private List<Runnable> deferred;

  DirectWrite(Socket socket) {
    this.socket = socket;
  }

  /** The JDK's socket, unlike Netty's native one, may be written while another thread closes it. */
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

  /** Whether the socket could be borrowed at the moment. */
  synchronized boolean isFree() {
    return deferred == null && socket.isClear();
  }

  /** Tries to borrow the socket. On success the caller must call {@link #write}. */
  synchronized boolean borrow() {
    if (!isFree()) {
      return false;
    }
    deferred = new ArrayList<>(0);
    return true;
  }

  /**
   * Writes what the socket takes of a frame.
   *
   * @return whether that was all; else the event loop must write the rest and then {@link
   *     #takeBack}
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

  /** Ends the loan and runs the deferred writes. Call on the event loop. */
  synchronized void takeBack() {
    List<Runnable> writes = deferred;
    deferred = null;
    writes.forEach(Runnable::run);
  }

  /** Does a write of the event loop, now or as soon as the socket is back. */
  synchronized void inTurn(Runnable write) {
    if (deferred == null) {
      write.run();
    } else {
      deferred.add(write);
    }
  }
}
