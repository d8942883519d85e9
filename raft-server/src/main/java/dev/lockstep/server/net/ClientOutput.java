package dev.lockstep.server.net;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.request.MemoryBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;

/**
 * Writes messages to one client, and accounts for their memory. Confined to the connection's event
 * loop, except where noted.
 */
final class ClientOutput {
  private final ChannelHandlerContext context;
  private final ReplyEncoder encoder;
  private MemoryBudget results;
  private final StalledClientDetector watch;
  private final Executor eventLoop;
  private final DirectWrite direct;
  private boolean unflushed;

  ClientOutput(
      ChannelHandlerContext context,
      ReplyEncoder encoder,
      MemoryBudget results,
      StalledClientDetector watch,
      Executor eventLoop) {
    this.eventLoop = eventLoop;
    this.context = context;
    this.encoder = encoder;
    this.results = results;
    this.watch = watch;
    this.direct = DirectWrite.of(context.channel());
  }

  /** Replaces the memory budget. Call before the first request. */
  void chargeTo(MemoryBudget budget) {
    results = budget;
  }

  /** Charges a large answer to the memory budget, and returns the bytes charged. Thread-safe. */
  long account(ServerMessage answer) {
    long bytes = ReplyEncoder.sizeOf(answer);
    if (bytes <= MemoryBudget.SMALL_BYTES) {
      return 0;
    }
    results.take(bytes);
    return bytes;
  }

  void send(int requestId, ServerMessage message) {
    write(requestId, message, 0);
    context.flush();
  }

  /**
   * Encodes and writes a message without flushing.
   *
   * @param heldBytes the bytes charged to the result budget, released when sending completes or
   *     fails
   */
  void write(int requestId, ServerMessage message, long heldBytes) {
    if (!context.channel().isActive()) {
      results.release(heldBytes);
      return;
    }
    ByteBuf frame;
    try {
      frame = encoder.encode(context.alloc(), requestId, message);
    } catch (RuntimeException | Error e) {
      results.release(heldBytes);
      throw e;
    }
    direct.runOrDefer(() -> write(frame, heldBytes));
  }

  private void write(ByteBuf frame, long heldBytes) {
    if (heldBytes == 0) {
      context.write(frame, context.voidPromise());
    } else {
      context.write(frame).addListener(sent -> results.release(heldBytes));
      watch.begin();
    }
  }

  /**
   * Encodes a small answer and reserves the socket for it. Any thread may call this method.
   *
   * @return the frame to pass to {@link #sendDirectly}, or null if the event loop must write the
   *     answer
   */
  ByteBuffer prepareDirectly(int requestId, ServerMessage answer) {
    ByteBuffer frame = direct.isFree() ? ReplyEncoder.encodeSmall(requestId, answer) : null;
    return frame != null && direct.borrow() ? frame : null;
  }

  /**
   * Sends a frame from {@link #prepareDirectly}, and hands the socket back to the event loop. May
   * be called on any thread, and does not block.
   */
  void sendDirectly(ByteBuffer frame) {
    boolean givenBack = false;
    try {
      givenBack = direct.write(frame);
    } catch (IOException e) {
      context.close();
    } finally {
      if (!givenBack) {
        eventLoop.execute(() -> sendRest(frame));
      }
    }
  }

  private void sendRest(ByteBuffer frame) {
    if (frame.hasRemaining()) {
      write(Unpooled.wrappedBuffer(frame), 0);
    }
    direct.takeBack();
    context.flush();
  }

  /** Marks the output as needing a flush. Returns false if it was already marked. */
  boolean markUnflushed() {
    if (unflushed) {
      return false;
    }
    unflushed = true;
    return true;
  }

  void flush() {
    unflushed = false;
    context.flush();
  }

  /** Sends a final message, and then shuts down the connection's output. */
  void sendLast(int requestId, ServerMessage last) {
    ByteBuf frame = encoder.encode(context.alloc(), requestId, last);
    direct.runOrDefer(() -> sendLast(frame));
  }

  private void sendLast(ByteBuf frame) {
    ChannelFuture written = context.writeAndFlush(frame);
    if (!(context.channel() instanceof DuplexChannel duplex)) {
      written.addListener(ChannelFutureListener.CLOSE);
      return;
    }
    // Keep reading: closing a socket with unread input resets the connection, and the client would
    // lose the message.
    duplex.config().setAutoRead(true);
    SslHandler tls = context.pipeline().get(SslHandler.class);
    written.addListener(sent -> {
      if (tls == null) {
        duplex.shutdownOutput();
      } else {
        tls.closeOutbound();
      }
    });
  }
}
