package dev.lockstep.server.net;

import dev.lockstep.server.tls.NodeTls;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;

/**
 * Detects TLS from a client's first byte, and installs the TLS handler. Plain text is passed on to
 * {@link ClientChannel}, which tells the client that TLS is required.
 */
final class TlsDetector extends ChannelInboundHandlerAdapter {
  /**
   * The first byte of a TLS handshake record. No plain frame starts with this byte, which would
   * imply a length of at least 352 MiB.
   */
  private static final int HANDSHAKE = 22;

  private final NodeTls tls;
  private final Executor handshakes;

  TlsDetector(NodeTls tls, Executor handshakes) {
    this.tls = tls;
    this.handshakes = handshakes;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (!bytes.isReadable()) {
      bytes.release();
      return;
    }
    if (bytes.getByte(bytes.readerIndex()) == HANDSHAKE) {
      SslHandler handler = tls.forClients().newHandler(context.alloc(), handshakes);
      // ClientChannel enforces the handshake timeout.
      handler.setHandshakeTimeoutMillis(0);
      context.pipeline().addAfter(context.name(), "tls", handler);
    }
    // Forward the bytes to the TLS handler if one was added, or else to ClientChannel.
    context.fireChannelRead(message);
    context.pipeline().remove(this);
  }
}
