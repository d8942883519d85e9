package dev.lockstep.server.log.jraft.transport;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates the Netty event loops for peer connections, using epoll if it is available. */
final class PeerThreads {
  private static final int COUNT =
      Integer.getInteger(
          "lockstep.peer.threads", Math.max(2, Runtime.getRuntime().availableProcessors() / 2));

  private PeerThreads() {}

  static EventLoopGroup start() {
    AtomicInteger number = new AtomicInteger();
    return new MultiThreadIoEventLoopGroup(
        COUNT,
        task -> {
          Thread thread =
              new FastThreadLocalThread(task, "lockstep-peers-" + number.incrementAndGet());
          thread.setDaemon(true);
          return thread;
        },
        Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
  }

  static Class<? extends ServerChannel> serverChannel() {
    return Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
  }

  static Class<? extends SocketChannel> socketChannel() {
    return Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class;
  }
}
