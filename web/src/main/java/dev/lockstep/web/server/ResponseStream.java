package dev.lockstep.web.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;

/**
 * An HTTP response, written by the request's thread. A short response is sent whole after the
 * handler returns. A long response is sent in chunks, blocking if the client reads slowly.
 */
final class ResponseStream extends OutputStream {
  static final String EVENT_STREAM = "text/event-stream";

  private static final int CHUNK_BYTES = 32 << 10;

  private final Channel channel;
  private final Duration timeout;
  private final boolean chunksAllowed;
  private final HttpResponse head =
      new DefaultHttpResponse(
          HttpVersion.HTTP_1_1, HttpResponseStatus.NO_CONTENT, securityHeaders());
  private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();

  /** The write of the previous chunk; null while nothing was sent. */
  private ChannelFuture lastWrite;

  ResponseStream(Channel channel, Duration timeout, boolean chunksAllowed) {
    this.channel = channel;
    this.timeout = timeout;
    this.chunksAllowed = chunksAllowed;
  }

  private static HttpHeaders securityHeaders() {
    return new DefaultHttpHeaders()
        .set(
            HttpHeaderNames.CONTENT_SECURITY_POLICY,
            "default-src 'self'; img-src 'self' data:; base-uri 'none'; frame-ancestors 'none'")
        .set("x-content-type-options", "nosniff")
        .set(HttpHeaderNames.CACHE_CONTROL, "no-store");
  }

  /** Builds a complete error response for a request that is rejected before reaching a handler. */
  static HttpObject refusal(Channel channel, HttpException reason) {
    ResponseStream response = new ResponseStream(channel, Duration.ZERO, false);
    response.replaceBy(reason);
    return response.end(false);
  }

  HttpHeaders headers() {
    return head.headers();
  }

  void begin(int status, String contentType) {
    head.setStatus(HttpResponseStatus.valueOf(status));
    headers().set(HttpHeaderNames.CONTENT_TYPE, contentType);
    buffer.reset();
  }

  /**
   * Discards the response written so far and writes an error response instead. If part of the
   * response has already been sent, it is too late for that, and the socket is closed.
   */
  void replaceBy(HttpException error) {
    if (lastWrite != null) {
      channel.close();
      return;
    }
    begin(error.status(), Json.CONTENT_TYPE);
    headers()
        .remove(HttpHeaderNames.CONTENT_DISPOSITION)
        .set(HttpHeaderNames.CACHE_CONTROL, "no-store");
    if (error.status() == HttpResponseStatus.UNAUTHORIZED.code()) {
      headers().set(HttpHeaderNames.WWW_AUTHENTICATE, "Bearer");
    }
    buffer.writeBytes(error.body());
  }

  /**
   * Like {@link #replaceBy}, but sends the error as a server-sent event with status 200. After any
   * other status, an EventSource never reconnects.
   *
   * @param lastEventId the client's position, which the event repeats so that it is not reset
   */
  void replaceByEvent(HttpException error, String lastEventId) {
    if (lastWrite != null) {
      channel.close();
      return;
    }
    begin(HttpResponseStatus.OK.code(), EVENT_STREAM);
    buffer.writeBytes(("event: error\nid: " + lastEventId + "\ndata: ").getBytes(UTF_8));
    buffer.writeBytes(error.body());
    buffer.writeBytes("\n\n".getBytes(UTF_8));
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      if (buffer.size() == CHUNK_BYTES) {
        sendChunk();
      }
      int part = Math.min(length - done, CHUNK_BYTES - buffer.size());
      buffer.write(bytes, offset + done, part);
      done += part;
    }
  }

  void sendChunk() throws IOException {
    if (lastWrite == null) {
      HttpUtil.setTransferEncodingChunked(head, chunksAllowed);
      HttpUtil.setKeepAlive(head, chunksAllowed);
      channel.write(head);
    } else if (!lastWrite.awaitUninterruptibly(timeout.toMillis()) || !lastWrite.isSuccess()) {
      channel.close();
      throw new IOException("the client does not read the response", lastWrite.cause());
    }
    lastWrite = channel.writeAndFlush(new DefaultHttpContent(takeBuffer()));
  }

  /**
   * Ends the response, and returns the message that the caller must still send: the last chunk, or
   * the whole response if nothing has been sent yet.
   */
  HttpObject end(boolean keepAlive) {
    if (lastWrite != null) {
      return new DefaultLastHttpContent(takeBuffer());
    }
    HttpUtil.setKeepAlive(head, keepAlive);
    HttpUtil.setContentLength(head, buffer.size());
    return new DefaultFullHttpResponse(
        head.protocolVersion(), head.status(), takeBuffer(), headers(), EmptyHttpHeaders.INSTANCE);
  }

  private ByteBuf takeBuffer() {
    ByteBuf content = Unpooled.wrappedBuffer(buffer.toByteArray());
    buffer.reset();
    return content;
  }
}
