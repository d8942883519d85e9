package dev.lockstep.web.server;

import com.fasterxml.jackson.core.JsonGenerator;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One request and its response. The public methods are for the thread of the request's handler. */
public final class WebExchange {
  /** The maximum body size of an unauthenticated request. */
  private static final int PUBLIC_BODY_BYTES_MAX = 16 << 10;

  private final HttpConnection connection;
  private final HttpRequest request;
  private final DatabasePath path;
  private final boolean belowDatabases;
  private final Map<String, List<String>> parameters;
  private final Duration transferTimeout;
  private final MemoryLease memory;
  private final RequestBody body;
  private final ResponseStream response;
  private volatile Runnable disconnectListener;
  private Account account;
  private Authenticator authenticator;
  private JsonObject json;

  WebExchange(
      HttpConnection connection, HttpRequest request, MemoryLease memory, Duration transferTimeout)
      throws HttpException {
    try {
      QueryStringDecoder target = new QueryStringDecoder(request.uri());
      this.path = DatabasePath.of(target.path());
      this.belowDatabases = target.path().startsWith("/db/");
      this.parameters = target.parameters();
    } catch (IllegalArgumentException e) {
      throw HttpException.badRequest("the URL has a malformed percent escape");
    }
    this.connection = connection;
    this.request = request;
    this.transferTimeout = transferTimeout;
    this.memory = memory;
    this.body = new RequestBody(memory);
    this.response = new ResponseStream(connection.channel(), transferTimeout, isHttp11());
  }

  /** The decoded path, without a leading {@code /db/NAME} and without the query. */
  public String path() {
    return path.route();
  }

  /** The database that the path names; empty if it names none. */
  String database() {
    return path.database();
  }

  /** Returns the error for a path without a route. */
  HttpException notFound() {
    return belowDatabases
        ? new HttpException(
            404,
            "NOT_FOUND",
            "there is nothing at this path; the URL of a database ends with a slash: /db/NAME/")
        : HttpException.notFound();
  }

  /** A parameter of the URL's query. */
  public Optional<String> parameter(String name) {
    return parameters.getOrDefault(name, List.of()).stream().findFirst();
  }

  /** A header of the request. The values of a repeated header are joined by commas. */
  public Optional<String> header(String name) {
    List<String> values = request.headers().getAll(name);
    return values.isEmpty() ? Optional.empty() : Optional.of(String.join(",", values));
  }

  /** Waits for the body and parses it, whatever its content type is. */
  public JsonObject json() throws HttpException {
    if (json == null) {
      body.admit(
          HttpUtil.getContentLength(request, 0L),
          account == null ? PUBLIC_BODY_BYTES_MAX : WebLimits.MESSAGE_BYTES_MAX);
      if (!body.isComplete()) {
        connection.readBody(HttpUtil.is100ContinueExpected(request));
      }
      json = Json.parse(body.take(transferTimeout), memory);
    }
    return json;
  }

  /** Returns the authenticated caller's account, or null on a route that needs no login. */
  public Account account() {
    return account;
  }

  /**
   * Checks again that the request's credentials are valid. Long-lived responses, such as event
   * streams, call this method regularly so that they end after a password change or a logout.
   */
  public void checkLoginAgain() throws HttpException {
    authenticator.byToken(this);
  }

  /**
   * Returns the request's share of the memory budget, which is released when the handler returns.
   */
  public MemoryLease memory() {
    return memory;
  }

  /** Whether the client can still get the response. */
  public boolean isConnected() {
    return connection.channel().isActive();
  }

  /**
   * Registers a listener to be called on another thread if the client disconnects after this call.
   */
  public void onDisconnect(Runnable listener) {
    disconnectListener = listener;
  }

  /** Sets a header of the response, before its body is written. */
  public void setHeader(String name, String value) {
    response.headers().set(name, value);
  }

  public void respond(int status, String contentType, byte[] content) throws IOException {
    response.begin(status, contentType);
    response.write(content);
  }

  /** Responds with status 200. */
  public void respondJson(JsonContent content) throws IOException {
    try (JsonGenerator generator = Json.generator(stream(Json.CONTENT_TYPE))) {
      content.writeTo(generator);
    }
  }

  /**
   * Starts a response with status 200, and returns the stream for its body. The body can have any
   * length, and ends when the request handler returns. Writing to the stream blocks while the
   * client is not reading fast enough.
   */
  public OutputStream stream(String contentType) {
    response.begin(HttpResponseStatus.OK.code(), contentType);
    return response;
  }

  /** Sends what has been written to the {@link #stream} so far. */
  public void flush() throws IOException {
    response.sendChunk();
  }

  HttpMethod method() {
    return request.method();
  }

  HttpConnection connection() {
    return connection;
  }

  RequestBody body() {
    return body;
  }

  Runnable disconnectListener() {
    return disconnectListener;
  }

  void logIn(Authenticator tokens) throws HttpException {
    setAccount(tokens.byToken(this));
    authenticator = tokens;
  }

  void setAccount(Account caller) {
    account = caller;
    caller.retain();
  }

  void fail(HttpException error) {
    if (error.status() == HttpResponseStatus.SERVICE_UNAVAILABLE.code() && isFromEventSource()) {
      response.replaceByEvent(error, header("Last-Event-ID").orElse(""));
    } else {
      response.replaceBy(error);
    }
  }

  private boolean isFromEventSource() {
    return method().equals(HttpMethod.GET)
        && header("Accept").orElse("").contains(ResponseStream.EVENT_STREAM);
  }

  /** Releases what the request holds, and sends the rest of the response. */
  void finish() {
    body.discard();
    json = null;
    disconnectListener = null;
    memory.close();
    if (account != null) {
      account.release();
    }
    boolean keepAlive = body.isComplete() && isHttp11() && HttpUtil.isKeepAlive(request);
    connection.endResponse(response.end(keepAlive), keepAlive, account != null);
  }

  private boolean isHttp11() {
    return request.protocolVersion().equals(HttpVersion.HTTP_1_1);
  }
}
