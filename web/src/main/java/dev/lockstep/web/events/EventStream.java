package dev.lockstep.web.events;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.Json;
import dev.lockstep.web.server.MemoryLease;
import dev.lockstep.web.server.WebExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams server-sent events to one client in a long-lived HTTP response. The request's thread
 * calls {@link #serve}, and any thread may call {@link #stop}.
 */
final class EventStream {
  private static final Logger LOG = LoggerFactory.getLogger(EventStream.class);

  /**
   * How long the stream may be idle before a heartbeat is sent. Proxies commonly close a response
   * that is idle for a minute.
   */
  private static final Duration HEARTBEAT = Duration.ofSeconds(15);

  private final WebExchange exchange;
  private final Connection connection;
  private volatile boolean stopped;

  /**
   * The stream for the response body. Null until the response has been started; until then, an
   * error can still be reported as an HTTP status.
   */
  private OutputStream body;

  EventStream(WebExchange exchange, Connection connection) {
    this.exchange = exchange;
    this.connection = connection;
  }

  /** Sends events until the client leaves or an error occurs. */
  void serve(Subscription.Opener opener) throws HttpException, IOException {
    exchange.onDisconnect(this::stop);
    try {
      connection.setReadOnly(true);
      Subscription subscription = opener.open(connection);
      for (Duration wait = Duration.ZERO; exchange.isConnected(); wait = HEARTBEAT) {
        try (MemoryLease memory = exchange.memory().newLease()) {
          List<ServerSentEvent> events = subscription.next(wait, memory);
          exchange.checkLoginAgain();
          send(events);
        }
      }
    } catch (SQLException e) {
      fail(
          stopped
              ? HttpException.unavailable("the web port is closing")
              : HttpException.ofSqlState(e.getSQLState(), e.getMessage()));
    } catch (HttpException e) {
      fail(e);
    }
  }

  private void fail(HttpException error) throws HttpException, IOException {
    if (body == null) {
      throw error;
    }
    send(List.of(new ServerSentEvent("error", null, error)));
  }

  /** Sends the events, or a comment as a heartbeat if there are none. */
  private void send(List<ServerSentEvent> events) throws IOException {
    if (body == null) {
      // Without this header, nginx holds events back until its buffer is full.
      exchange.setHeader("X-Accel-Buffering", "no");
      body = exchange.stream("text/event-stream");
    }
    try (JsonGenerator out = Json.generator(body)) {
      if (events.isEmpty()) {
        out.writeRaw(":\n\n");
      }
      for (ServerSentEvent event : events) {
        event.writeTo(out);
      }
    }
    exchange.flush();
  }

  /**
   * Ends the stream. Aborts the database connection, so that {@link #serve} returns even if it is
   * blocked in a query.
   */
  void stop() {
    stopped = true;
    try {
      connection.abort(Runnable::run);
    } catch (SQLException e) {
      LOG.debug("the connection of an event stream was not closed cleanly", e);
    }
  }
}
