package dev.lockstep.web.server;

import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.server.web.WebOptions;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP server, which owns the listening socket, threads and services. The {@code
 * lockstep-web-net} thread does non-blocking network I/O. Each request gets its own {@code
 * lockstep-web} thread, so that a COMMIT is never queued after requests that are waiting for its
 * locks. The {@code lockstep-web-timer} thread releases idle resources.
 */
public final class WebServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);
  private static final int STOP_SECONDS = 5;
  private static final int WORKER_IDLE_SECONDS = 30;

  private final WebOptions options;
  private final WebLimits limits;
  private final MemoryBudget memory;
  private final List<WebService> services;
  private final Dispatcher dispatcher;
  private final ExecutorService workers;
  private final EventLoopGroup eventLoop =
      new MultiThreadIoEventLoopGroup(1, threads("lockstep-web-net"), NioIoHandler.newFactory());
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(threads("lockstep-web-timer"));
  private final AtomicBoolean closed = new AtomicBoolean();
  private URI uri;

  /** The number of open HTTP connections. Accessed only by the event loop. */
  private int openSockets;

  private WebServer(
      WebOptions options, WebLimits limits, ClusterAddress cluster, List<WebService> given) {
    this.options = options;
    this.limits = limits;
    this.memory = new MemoryBudget(limits.memoryBytes());
    Authenticator authenticator =
        new Authenticator(
            new Accounts(cluster, options.requiresUsers(), limits.loginLifetime()),
            options.behindProxy());
    this.services = Stream.concat(Stream.of(authenticator), given.stream()).toList();
    Routes routes = new Routes();
    services.forEach(service -> service.addRoutes(routes));
    this.dispatcher = new Dispatcher(new SiteGuard(options), routes, authenticator);
    // One thread per socket is not enough. A request may keep its thread after the client has
    // disconnected, and cancelling that request takes another thread.
    this.workers =
        new ThreadPoolExecutor(
            0,
            2 * (limits.socketsMax() + limits.connectionsMax()),
            WORKER_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            threads("lockstep-web"));
  }

  /**
   * Starts the server, which takes ownership of the services and closes them even if startup fails.
   */
  public static WebServer start(
      WebOptions options, WebLimits limits, ClusterAddress cluster, List<WebService> services)
      throws IOException {
    WebServer server = new WebServer(options, limits, cluster, services);
    try {
      server.listen();
      return server;
    } catch (IOException | RuntimeException e) {
      server.close();
      throw e;
    }
  }

  private void listen() throws IOException {
    InetSocketAddress address = new InetSocketAddress(options.bind(), options.port());
    ChannelFuture bound =
        new ServerBootstrap()
            .group(eventLoop)
            .channel(NioServerSocketChannel.class)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    accept(channel);
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new BindException(
          "the web port "
              + options.port()
              + " at "
              + options.bind()
              + " cannot be opened: "
              + bound.cause().getMessage());
    }
    int port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
    String host = address.getAddress().isAnyLocalAddress() ? "localhost" : options.bind();
    uri =
        URI.create(
            (options.certificate() == null ? "http://" : "https://")
                + NetUtil.toSocketAddressString(host, port)
                + "/");
    timer.scheduleWithFixedDelay(this::expire, 1, 1, TimeUnit.SECONDS);
  }

  private void accept(SocketChannel channel) {
    if (openSockets >= limits.socketsMax()) {
      refuse(channel);
      return;
    }
    openSockets++;
    channel.closeFuture().addListener(done -> openSockets--);
    channel
        .config()
        .setRecvByteBufAllocator(
            new FixedRecvByteBufAllocator(RequestBody.READ_AHEAD_BYTES).maxMessagesPerRead(1));
    if (options.certificate() != null) {
      SslHandler tls = options.certificate().context().newHandler(channel.alloc(), workers);
      tls.setHandshakeTimeoutMillis(limits.headerTimeout().toMillis());
      channel.pipeline().addLast(tls);
    }
    HttpDecoderConfig sizes =
        new HttpDecoderConfig()
            .setMaxInitialLineLength(WebLimits.HEADER_BYTES_MAX)
            .setMaxHeaderSize(WebLimits.HEADER_BYTES_MAX);
    channel
        .pipeline()
        .addLast(
            new HttpServerCodec(sizes),
            new HttpConnection(channel, limits, memory, workers, dispatcher));
  }

  /**
   * Closes a socket that exceeds the connection limit. An error response is sent only without TLS,
   * to avoid the cost of a handshake.
   */
  private void refuse(SocketChannel channel) {
    if (options.certificate() == null) {
      channel.pipeline().addLast(new HttpServerCodec());
      channel.writeAndFlush(
          ResponseStream.refusal(
              channel,
              HttpException.unavailable(
                  "all " + limits.socketsMax() + " sockets of the web port are in use")));
    }
    channel.close();
  }

  private void expire() {
    try {
      services.forEach(service -> service.expire(System.nanoTime()));
      if (options.certificate() != null) {
        options.certificate().readIfChanged();
      }
    } catch (RuntimeException e) {
      // Only log the exception; rethrowing would cancel this periodic task.
      LOG.error("the web port could not release idle resources", e);
    }
  }

  public URI uri() {
    return uri;
  }

  /** Refuses new requests, and gives the running ones a few seconds to be answered. */
  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    timer.shutdown();
    workers.shutdown();
    services.forEach(WebService::beginShutdown);
    try {
      workers.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
      timer.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
      // Wait for the event loop to send its queued responses before the sockets are closed.
      eventLoop.submit(() -> {}).await(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    eventLoop.shutdownGracefully(0, STOP_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
    workers.shutdownNow();
    services.forEach(WebService::close);
  }

  private static ThreadFactory threads(String name) {
    return new DefaultThreadFactory(name, true);
  }
}
