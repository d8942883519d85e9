package dev.lockstep.server.net;

import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.sql.runtime.error.SqlState;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Accepts client connections and passes them to the {@link ClientRouter}. Thread-safe. */
public final class ClientListener implements AutoCloseable {
  /** How many connections above the limit are accepted just to send them an error. */
  private static final int REFUSED_CONNECTIONS_MAX = 64;

  /** The number of event loop threads. It is low so that each wakeup handles several messages. */
  private static final int EVENT_LOOPS =
      Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

  private static final long CLOSE_MILLIS = 5_000;

  private final ListenerOptions options;
  private final ClientRouter router;
  private final EventLoops eventLoops;

  /** The budget of the connections that have not logged in yet. */
  private final MemoryBudget memory;

  private final ChannelGroup clients = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
  private final Map<EventExecutor, ReplyQueue> replyQueues = new IdentityHashMap<>();
  private final Map<EventExecutor, ReplyEncoder> encoders = new IdentityHashMap<>();
  private Channel server;

  private ClientListener(ListenerOptions options, ClientRouter router) {
    this.options = options;
    this.router = router;
    this.memory = new MemoryBudget(options.frameBytesMax());
    this.eventLoops = new EventLoops(EVENT_LOOPS);
    for (EventExecutor executor : eventLoops.clients()) {
      replyQueues.put(executor, new ReplyQueue((EventLoop) executor));
      encoders.put(executor, new ReplyEncoder());
    }
  }

  /**
   * Binds the port. Connections wait until {@link #startAccepting}.
   *
   * @throws BindException if the port is in use or the address is not local; the message says which
   */
  public static ClientListener open(ListenerOptions options, ClientRouter router)
      throws IOException {
    ClientListener door = new ClientListener(options, router);
    try {
      door.bind();
      return door;
    } catch (IOException | RuntimeException e) {
      door.close();
      throw e;
    }
  }

  public int port() {
    return ((InetSocketAddress) server.localAddress()).getPort();
  }

  ListenerOptions options() {
    return options;
  }

  int sockets() {
    return clients.size();
  }

  public void startAccepting() {
    server.config().setAutoRead(true);
  }

  /** Stops accepting new connections, and keeps the existing ones. Idempotent. */
  public void stopAccepting() {
    if (server != null) {
      server.close().awaitUninterruptibly(CLOSE_MILLIS);
    }
  }

  /** Sends what is ready to be sent, closes all connections, and ends the threads. Idempotent. */
  @Override
  public void close() {
    stopAccepting();
    disconnect(clients);
    eventLoops.close();
  }

  /** Sends the queued answers, closes the connections, and waits until they have released all. */
  void disconnect(ChannelGroup channels) {
    awaitEventLoops();
    channels.close().awaitUninterruptibly(CLOSE_MILLIS);
    // Netty reports a close in a task that it queues after it has completed the future.
    awaitEventLoops();
    awaitEventLoops();
  }

  private void awaitEventLoops() {
    for (EventExecutor executor : eventLoops.clients()) {
      if (!executor.isShuttingDown()) {
        executor.submit(() -> {}).awaitUninterruptibly(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
      }
    }
  }

  private void bind() throws IOException {
    InetSocketAddress address = new InetSocketAddress(options.host(), options.port());
    if (address.isUnresolved()) {
      throw new BindException("client address " + options.host() + ": unknown host");
    }
    ChannelFuture bound =
        new ServerBootstrap()
            .group(eventLoops.acceptor(), eventLoops.clients())
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, 1_024)
            .option(ChannelOption.SO_REUSEADDR, true)
            .option(ChannelOption.AUTO_READ, false)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, false)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    admit(channel);
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw bindFailure(bound.cause());
    }
    server = bound.channel();
  }

  private BindException bindFailure(Throwable cause) {
    String where = "port " + options.port() + " at " + options.host();
    boolean inUse = String.valueOf(cause.getMessage()).contains("in use");
    BindException failure =
        new BindException(
            inUse
                ? "client " + where + " is in use by another process"
                : "cannot accept clients at " + where + ": " + cause.getMessage());
    failure.initCause(cause);
    return failure;
  }

  private void admit(Channel channel) {
    int connections = clients.size();
    if (connections >= options.connectionsMax() + REFUSED_CONNECTIONS_MAX) {
      router.refused(SqlState.TOO_MANY_CONNECTIONS.code());
      channel.close();
      return;
    }
    clients.add(channel);
    if (options.tls() != null) {
      channel.pipeline().addLast(new TlsDetector(options.tls(), eventLoops.handshakes()));
    }
    channel
        .pipeline()
        .addLast(
            new ClientChannel(
                router,
                options,
                memory,
                to -> replyQueues.get(to.eventLoop()),
                encoders.get(channel.eventLoop()),
                connections >= options.connectionsMax()));
  }
}
