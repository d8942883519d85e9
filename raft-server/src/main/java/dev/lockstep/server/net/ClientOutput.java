package dev.lockstep.server.net;

import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.request.MemoryBudget;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;

/** Writes messages to one client, and accounts for their memory. Lives on its event loop. */
final class ClientOutput {
  private final ChannelHandlerContext context;
  private final ReplyEncoder encoder;
  private final MemoryBudget results;
  private final ProgressWatch watch;
  private boolean unflushed;
  private int version = Frame.OLDEST_VERSION;

  ClientOutput(
      ChannelHandlerContext context,
      ReplyEncoder encoder,
      MemoryBudget results,
      ProgressWatch watch) {
    this.context = context;
    this.encoder = encoder;
    this.results = results;
    this.watch = watch;
  }

  /** Takes the memory of an answer, which is there already; returns its bytes. From any thread. */
  long account(ServerMessage answer) {
    long bytes = ReplyEncoder.sizeOf(answer);
    if (bytes <= MemoryBudget.SMALL_BYTES) {
      return 0;
    }
    results.take(bytes);
    return bytes;
  }

  /** This version of the protocol was agreed with the client. */
  void speak(int agreed) {
    version = agreed;
  }

  void send(int requestId, ServerMessage message) {
    write(requestId, message, 0);
    context.flush();
  }

  /**
   * @param heldBytes of the memory for answers; given back when the message is sent, or cannot be
   */
  void write(int requestId, ServerMessage message, long heldBytes) {
    if (!context.channel().isActive()) {
      results.release(heldBytes);
      return;
    }
    ByteBuf frame;
    try {
      frame = encoder.encode(context.alloc(), requestId, message, version);
    } catch (RuntimeException | Error e) {
      results.release(heldBytes);
      throw e;
    }
    if (heldBytes == 0) {
      context.write(frame, context.voidPromise());
    } else {
      context.write(frame).addListener(sent -> results.release(heldBytes));
      watch.begin();
    }
  }

  /** Whether this is the first write since the last flush. */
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

  /** Sends a message, and then ends this direction of the connection. */
  void sendLast(int requestId, ServerMessage last) {
    ChannelFuture written =
        context.writeAndFlush(encoder.encode(context.alloc(), requestId, last, version));
    if (!(context.channel() instanceof DuplexChannel duplex)) {
      written.addListener(ChannelFutureListener.CLOSE);
      return;
    }
    // A socket closed with unread input is reset, and the client would lose the message.
    duplex.config().setAutoRead(true);
    SslHandler tls = context.pipeline().get(SslHandler.class);
    written.addListener(
        sent -> {
          if (tls == null) {
            duplex.shutdownOutput();
          } else {
            tls.closeOutbound();
          }
        });
  }
}
