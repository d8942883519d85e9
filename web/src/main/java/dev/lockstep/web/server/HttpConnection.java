package dev.lockstep.web.server;

import dev.lockstep.server.request.MemoryBudget;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.NetUtil;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one HTTP connection: passes its requests to worker threads one at a time, and closes the
 * socket after an idle timeout. The state is confined to the event loop; workers call only the
 * package-private methods.
 */
final class HttpConnection extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

  /**
   * The idle timeout. It exceeds the clients' own keep-alive timeouts, so that a new request does
   * not race with the server closing the socket.
   */
  private static final Duration KEEP_ALIVE = Duration.ofMinutes(11);

  private final SocketChannel channel;
  private final String peerAddress;
  private final WebLimits limits;
  private final MemoryBudget memory;
  private final Executor workers;
  private final Dispatcher dispatcher;

  /**
   * Received HTTP messages not yet processed, such as pipelined requests that must wait for the
   * current response.
   */
  private final Queue<HttpObject> backlog = new ArrayDeque<>();

  /** The request that is being answered, or null. */
  private WebExchange current;

  /** Whether all further input is dropped. */
  private boolean closing;

  /**
   * Whether the final response has been sent, and the socket stays open only to drain the rest of
   * the request.
   */
  private boolean lingering;

  /**
   * The scheduled task that closes the socket on timeout; null while a worker is handling a
   * request.
   */
  private Future<?> timeout;

  HttpConnection(
      SocketChannel channel,
      WebLimits limits,
      MemoryBudget memory,
      Executor workers,
      Dispatcher dispatcher) {
    this.channel = channel;
    this.peerAddress = NetUtil.toAddressString(channel.remoteAddress().getAddress());
    this.limits = limits;
    this.memory = memory;
    this.workers = workers;
    this.dispatcher = dispatcher;
  }

  Channel channel() {
    return channel;
  }

  String peerAddress() {
    return peerAddress;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    closeAfter(limits.headerTimeout());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (!closing && message instanceof HttpObject http) {
      backlog.add(http);
    } else {
      ReferenceCountUtil.release(message);
      if (lingering && message instanceof LastHttpContent) {
        channel.close();
      }
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    advance();
  }

  /**
   * Processes the queued HTTP messages (headers and body chunks) up to the end of the current
   * request. Hands a new request to a worker thread.
   */
  private void advance() {
    boolean wasIdle = current == null;
    try {
      while (!backlog.isEmpty() && (current == null || !current.body().isComplete())) {
        take(backlog.remove());
      }
      if (wasIdle && current != null) {
        startWorker(current);
      }
    } catch (HttpException e) {
      dropInput();
      if (wasIdle) {
        send(ResponseStream.refusal(channel, e), false, false);
      } else {
        current.body().fail(e);
      }
    }
    channel
        .config()
        .setAutoRead(
            closing || (backlog.isEmpty() && (current == null || !current.body().isPaused())));
  }

  private void take(HttpObject message) throws HttpException {
    try {
      if (message.decoderResult().cause() instanceof TooLongFrameException) {
        throw new HttpException(
            431,
            "TOO_LARGE",
            "the URL or the headers are longer than " + WebLimits.HEADER_BYTES_MAX + " bytes");
      }
      if (message.decoderResult().isFailure()) {
        throw HttpException.badRequest("the request is not valid HTTP/1.1");
      }
      if (message instanceof HttpRequest request) {
        current =
            new WebExchange(
                this,
                request,
                new MemoryLease(memory, limits.memoryBytes()),
                limits.transferTimeout());
      }
      if (message instanceof HttpContent part) {
        current.body().add(part.content(), part instanceof LastHttpContent);
      }
    } finally {
      ReferenceCountUtil.release(message);
    }
  }

  private void startWorker(WebExchange exchange) throws HttpException {
    cancelTimeout();
    try {
      workers.execute(() -> dispatcher.serve(exchange));
    } catch (RejectedExecutionException e) {
      throw HttpException.unavailable("the web port is overloaded or closing");
    }
  }

  /** Resumes reading from the socket when a handler asks for the request body. */
  void readBody(boolean clientAwaitsContinue) {
    if (clientAwaitsContinue) {
      channel.writeAndFlush(
          new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }
    onEventLoop(this::advance);
  }

  /**
   * Sends the last part of an HTTP response. If {@code keepAlive} is set, the connection then
   * handles its next request.
   */
  void endResponse(HttpObject last, boolean keepAlive, boolean loggedIn) {
    onEventLoop(() -> send(last, keepAlive, loggedIn));
  }

  private void onEventLoop(Runnable task) {
    try {
      channel.eventLoop().execute(task);
    } catch (RejectedExecutionException e) {
      LOG.debug("the web port was closed during a request", e);
    }
  }

  private void send(HttpObject last, boolean keepAlive, boolean loggedIn) {
    ChannelFuture write = channel.writeAndFlush(last);
    if (!write.isDone()) {
      closeAfter(limits.transferTimeout());
    }
    write.addListener(done -> {
      if (done.isSuccess() && keepAlive) {
        current = null;
        closeAfter(loggedIn ? KEEP_ALIVE : limits.headerTimeout());
        advance();
      } else if (!done.isSuccess() || (current != null && current.body().isComplete())) {
        channel.close();
      } else {
        // Drain the request first: closing with unread input causes a TCP reset, and the client
        // would lose the response.
        dropInput();
        channel.config().setAutoRead(true);
        lingering = true;
        closeAfter(limits.transferTimeout());
      }
    });
  }

  private void dropInput() {
    closing = true;
    backlog.forEach(ReferenceCountUtil::release);
    backlog.clear();
  }

  private void closeAfter(Duration delay) {
    cancelTimeout();
    if (channel.isActive()) {
      timeout =
          channel
              .eventLoop()
              .schedule(() -> channel.close(), delay.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private void cancelTimeout() {
    if (timeout != null) {
      timeout.cancel(false);
      timeout = null;
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    cancelTimeout();
    dropInput();
    if (current == null) {
      return;
    }
    current.body().fail(HttpException.badRequest("the client has disconnected"));
    Runnable listener = current.disconnectListener();
    if (listener != null) {
      try {
        workers.execute(listener);
      } catch (RejectedExecutionException e) {
        LOG.debug("an abandoned request of {} runs to its end", peerAddress, e);
      }
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.debug("closing the HTTP connection of {}", peerAddress, cause);
    channel.close();
  }
}
