package dev.lockstep.server.net;

import dev.lockstep.server.tls.NodeTls;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;

/**
 * Looks at a client's first byte: a TLS handshake is begun; plain text goes through to {@link
 * ClientChannel}, which tells the client that TLS is needed.
 */
final class TlsDetector extends ChannelInboundHandlerAdapter {
  /** The type of a TLS record. No plain frame begins so: its length would be 352 MiB. */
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
    // To the handler that was just added, or to the client's channel.
    context.fireChannelRead(message);
    context.pipeline().remove(this);
  }
}
